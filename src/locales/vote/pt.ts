// Brazilian Portuguese texts of <swarm-vote>.

import type { VoteTexts } from './texts.ts'

export const pt: VoteTexts = {
  title: 'Votação',
  hint: 'Os notebooks entram em acordo sobre cada voto antes de contá-lo.',
  noRoom: 'Entre em uma sala para votar.',
  yourName: 'Seu nome',
  takePart: 'Participar',
  joining: 'Entrando…',
  failed: reason => `Não foi possível entrar: ${reason}`,
  question: 'Pergunta',
  options: 'Opções',
  optionsHint: 'Separadas por vírgulas. Sem nenhuma: sim ou não.',
  yes: 'Sim',
  no: 'Não',
  isSecret: 'Manter os votos fechados até que todos tenham votado',
  secretHint:
    'Até lá, ninguém consegue ver uma escolha. Depois todos os votos são abertos, com nomes: todos podem ver quem escolheu o quê.',
  practice: 'Praticar com traidores',
  practiceHint:
    'Estes notebooks votam duas vezes: metade dos outros ouve um voto, e a outra metade ouve o outro. Será que conseguem mudar o resultado?',
  traitors: names => `Só para praticar. Traidores: ${names}`,
  traitorsFailed:
    'Um traidor envia duas cédulas diferentes. Os laptops honestos concordaram em contar no máximo uma: compare os códigos deles.',
  voters: 'Quem vota com você',
  alone: 'Não há mais ninguém. Abra esta página em outros notebooks, na mesma sala.',
  tolerance: liars =>
    liars === 0
      ? 'Com menos de quatro notebooks, um só que minta pode estragar a votação.'
      : liars === 1
        ? 'Um notebook pode mentir ou falhar, e o resultado continua válido.'
        : `${liars} notebooks podem mentir ou falhar, e o resultado continua válido.`,
  start: 'Começar a votação',
  starting: 'Esperando os outros…',
  notStarted: 'A votação não começou. Outra pessoa está começando uma, ou ainda vota. Tente de novo.',
  tooManyOptions: max => `Uma votação pode ter no máximo ${max} opções.`,
  optionTooLong: option => `Encurte esta opção: “${option}”`,
  duplicate: 'Esta página já mostra esta votação em outro lugar.',
  busy: names =>
    `A votação não começou. Em outra votação, ou com convites demais: ${names}. Tente de novo em um minuto, ou desmarque esses nomes para começar sem eles.`,
  vote: 'Votar',
  sending: 'Os outros estão anotando o seu voto.',
  unconfirmed: 'Seu voto não foi confirmado. Vote de novo: só conta o primeiro que chegar.',
  yourChoice: option => `Você escolheu ${option}.`,
  voted: (count, all) => `${count} de ${all} já votaram.`,
  missing: names => `Faltam: ${names}`,
  opening:
    'A votação terminou. Os votos estão sendo abertos. Os notebooks esperam cerca de meio minuto pelos que faltam.',
  stalled: (present, needed) =>
    `A votação espera: são necessários ${needed} dos notebooks que contam, e há ${present}. Ela continua quando eles abrirem esta página de novo.`,
  countWithout: 'Contar sem os que faltam',
  countWithoutHint: chair =>
    `${chair} começou a votação e pode encerrá-la. Sem ${chair}, mais da metade de vocês pode.`,
  startedBefore: 'Esta votação começou antes de você chegar.',
  askToVote: 'Pedir para votar',
  asked: chair => `${chair} começou a votação e pode admitir você.`,
  chairIsAway: chair => `Só ${chair} pode admitir você, e não está aqui agora.`,
  admit: name => `Deixar ${name} votar`,
  wins: (option, votes, all) => `${option}, com ${votes} de ${all} votos`,
  tie: options => `Empate entre ${options}`,
  nothingCounted: 'Nenhum voto foi contado',
  unopenedCount: (count, ballots) => `Votos que não foram abertos a tempo e não contam: ${count} de ${ballots}.`,
  endedEarly: (missing, voters) =>
    `A votação foi encerrada antes da hora. Votantes sem voto registrado: ${missing} de ${voters}.`,
  whoChoseWhat: 'Quem escolheu o quê',
  noBallot: 'sem voto registrado',
  unopened: 'voto não aberto a tempo',
  impersonated:
    'Você está na lista de votantes, mas esta página não tem a sua chave. Ou ela se perdeu, ou outra pessoa pode votar em seu nome. Avise os outros.',
  contradiction: names =>
    `Há duas versões contraditórias desta votação, e ambas estão assinadas. ${names} assinou as duas: notebooks demais mentem. Não confie nesta votação.`,
  save: 'Salvar o resultado',
  fileName: 'votacao',
  checkCode: code => `Código de verificação: ${code}`,
  checkCodeHint: 'Todos os que votam veem o mesmo código. Ele também está no arquivo salvo.',
  another: 'Outra votação',
  leave: 'Sair desta votação',
  checkFile: 'Verificar um resultado salvo',
  checkFileHint: 'O arquivo contém todos os votos e as assinaturas. Isto funciona sem rede, e também anos depois.',
  chooseFile: 'Escolher um arquivo',
  genuine: 'Este resultado é autêntico. Se alguém duvidar de quem votou, comparem o código de verificação.',
  rejected: 'Não confie neste arquivo.',
  problems: {
    unreadable: 'Não é uma votação salva, ou falta uma parte dela.',
    roll: 'A lista de votantes não tem as assinaturas de todos eles.',
    committee: 'Os notebooks que contaram não assinaram este conteúdo.',
    unfinished: 'Ele foi salvo antes de a votação terminar.',
    forged: name => `${name} não assinou o que se diz de ${name}.`,
    changed: field => `Alguém mudou a parte “${field}”.`,
  },
}
