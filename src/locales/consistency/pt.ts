// Portuguese texts of <swarm-consistency> and <swarm-transactions>.

import type { ConsistencyTexts } from './texts.ts'

export const pt: ConsistencyTexts = {
  title: 'O que quem lê pode ver?',
  introduction:
    'Três pessoas escrevem e leem dois números, x e y, que começam em 0. Cada barra dura da pergunta até a resposta. Quanto mais forte a promessa, menos histórias assim ela permite.',
  operations: 'Operações no tempo',
  keys: 'O tempo corre da esquerda para a direita. Arraste uma barra, ou mova com as setas; com Shift elas mudam a duração. Um clique em uma leitura muda o que ela devolve.',
  write: values => `escreve ${values}`,
  read: values => `lê ${values}`,
  allowed: 'permite isso',
  forbidden: 'proíbe isso',
  allowedCount: (allowed, all) => `${allowed} de ${all} modelos permitem isso.`,
  whyForbidden: {
    linearizable: 'A escrita de Ana terminou antes de Ben perguntar, e mesmo assim ele lê 0.',
    sequential: 'Para Ana o 2 veio depois do 1, e para Ben o 1 depois do 2. Nenhuma ordem serve para os dois.',
    causal: 'Ben escreve 2 e depois lê 1, então na ordem dele o 1 é mais novo. Assim o 2 não pode voltar.',
    readYourWrites: 'Ana escreveu 1, e lê 0.',
    monotonicReads: 'Ben viu o 1, e depois lê o 0, que é mais antigo.',
    monotonicWrites: 'Ana escreveu x antes de y. Ben vê o y dela, mas não o x.',
    writesFollowReads: 'Ben escreveu y depois de ler x = 1. Cleo vê o y dele, mas não esse x.',
  },
  showExample: 'O que proíbe',
  showExampleOf: model => `O que proíbe: ${model}`,
  comparison: {
    choices: ['Primeiro modelo', 'Segundo modelo'],
    show: 'Mostrar a menor diferença',
    result: (allowing, forbidding) =>
      `“${allowing}” permite isso, e “${forbidding}” proíbe. Nenhuma história com menos operações os distingue.`,
  },
  models: {
    linearizable: {
      title: 'Linearizável',
      says: 'Como se houvesse uma só cópia: quem pergunta depois vê o que foi escrito antes.',
    },
    sequential: { title: 'Sequencial', says: 'Uma só ordem para todos, mas pode estar atrás do relógio.' },
    causal: {
      title: 'Causal',
      says: 'Cada pessoa vê uma ordem, em que a causa vem antes do efeito. O resto pode variar entre pessoas.',
    },
    readYourWrites: { title: 'Ler o que escreveu', says: 'Você vê o que escreveu.' },
    monotonicReads: { title: 'Leituras monotônicas', says: 'O que você viu não desaparece.' },
    monotonicWrites: { title: 'Escritas monotônicas', says: 'Os outros veem o que você escreve na sua ordem.' },
    writesFollowReads: {
      title: 'Escritas seguem leituras',
      says: 'Quem vê sua resposta pode ver a que você respondeu.',
    },
  },
  eventual: {
    title: 'Eventual',
    says: 'Se ninguém escreve mais, um dia todos concordam. Isso pode ser depois do fim de qualquer história.',
  },
  transactions: {
    title: 'Serializável ou linearizável?',
    introduction:
      'Cada barra é uma transação sobre dois números, x e y, que começam em 0. Linearizável olha um número de cada vez, e o relógio. Serializável olha os dois números juntos, e nenhum relógio.',
    regionsTitle: 'O campo marcado diz o que é isto. Escolha outro para ver seu menor exemplo.',
    regions: {
      neither: 'nenhuma das duas',
      linearizable: 'só linearizável',
      serializable: 'só serializável',
      both: 'ambas, mas não estritamente',
      strictlySerializable: 'estritamente serializável',
    },
    models: {
      linearizable: { title: 'Linearizável', says: 'Cada número tem uma ordem que combina com o relógio.' },
      serializable: {
        title: 'Serializável',
        says: 'Os dois números têm uma ordem em comum, não importa o que diz o relógio.',
      },
      strictlySerializable: {
        title: 'Estritamente serializável',
        says: 'Os dois números têm uma ordem em comum, e ela combina com o relógio.',
      },
    },
    isSeen: (first, second, value) => `${second} vê ${value}, então ${first} vem antes.`,
    doesNotSee: (first, second, value) => `${first} não vê ${value}, então ${second} vem depois.`,
    hadEnded: (first, second) => `${first} já tinha terminado quando ${second} começou.`,
  },
}
