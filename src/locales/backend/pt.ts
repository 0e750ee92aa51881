// Brazilian Portuguese texts of <swarm-live-cluster>.

import type { BackendTexts } from './texts.ts'

export const pt: BackendTexts = {
  title: 'Executar em pares reais',
  introduction:
    'Entre nesta sala para executar o protocolo em vários navegadores. Os nós são distribuídos entre os participantes, e cada página mostra o cluster inteiro. Os participantes podem ver o endereço de rede uns dos outros.',
  joining: 'Entrando no cluster…',
  participantCount: participants =>
    participants === 1
      ? 'Não há outros participantes: esta página hospeda todos os nós'
      : `${participants} participantes`,
  you: 'você',
  unnamed: 'Convidado',
  notHosted: 'Sem hospedagem',
  hostsNothing: 'não hospeda nós',
  nodesByParticipant: 'Nós por participante',
  room: 'Sala e convite',
  liveHint:
    'Clique em reproduzir para acompanhar a execução ao vivo. Você pode ver eventos anteriores enquanto ela continua.',
  showLiveRun: 'Mostrar a execução ao vivo',
  showPreviousRun: 'Mostrar a execução anterior',
  restart: 'Reiniciar para todos…',
  restartHint:
    'Todos os nós iniciam de novo com discos vazios e a configuração atual deste laboratório. A gravação da execução atual continua em todas as páginas.',
  confirmRestart: participants =>
    participants === 1 ? 'Reiniciar' : `Reiniciar para os ${participants} participantes`,
  cancel: 'Cancelar',
  recordingFull: 'A gravação está cheia, e novos eventos não são mostrados. Reinicie para continuar.',
  left: 'Você saiu do cluster. A gravação continua aqui, e em “Compartilhar” você pode repeti-la no simulador.',
  runProblem:
    'Uma parte da execução falhou, então o que é mostrado pode estar incompleto. Os detalhes estão no console do navegador.',
  failed: {
    join: 'Não foi possível entrar no cluster. Recarregue a página, ou use outra sala se falhar de novo. Os detalhes estão no console do navegador.',
    restart:
      'Não foi possível reiniciar o cluster. Tente de novo ou recarregue a página. Os detalhes estão no console do navegador.',
  },
  tooManyNodes: {
    join: nodesMax =>
      `Não foi possível entrar no cluster: pares reais executam no máximo ${nodesMax} nós. Escolha menos nós, saia da sala e entre de novo.`,
    restart: nodesMax =>
      `Não foi possível reiniciar o cluster: pares reais executam no máximo ${nodesMax} nós. Escolha menos nós.`,
  },
  error: 'Ocorreu um erro',
}
