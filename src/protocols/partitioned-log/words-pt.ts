// O laboratório da fila de mensagens, em português.

import type { LabTexts } from '../../lab/texts.ts'

export const words: LabTexts = {
  title: 'Filas de mensagens: Roma. Não, Oslo!',
  says: 'Só os bilhetes da mesma fila mantêm a ordem. Quem escreve duas vezes precisa cair em uma só fila.',
  rules: {
    R1: 'No fim todas as notas ficam marcadas, e com “ao menos uma vez” e “exatamente uma vez”, feitas.',
    R2: 'Com “exatamente uma vez” nenhum endereço é escrito duas vezes. Com “no máximo uma vez” nenhum bilhete é feito duas vezes.',
    R3: 'Um endereço antigo nunca substitui um novo, a não ser que um bilhete seja feito de novo.',
    R4: 'O que foi marcado continua marcado, e quem perdeu uma fila não pode dizer até onde ela está feita.',
    R5: 'Um bilhete é feito de novo, porque seu funcionário saiu antes de poder dizer isso.',
    R6: 'Uma nota fica no lugar informado ao remetente. Só com “no máximo uma vez” ela pode ser pulada, ou marcada antes de estar feita.',
  },
  scenarioTitles: {
    'any-queue': 'Qualquer fila',
    'queue-by-name': 'Fila pelo nome',
    'one-goes-home': 'Um vai para casa',
    'together-with-the-tick': 'Junto com a marca',
    'everybody-reads': 'Todos leem',
    'post-office': 'Agência dos correios',
    'ticked-off-first': 'Primeiro a marca',
  },
  scenarios: {
    'any-queue':
      'Três funcionários mantêm um livro de endereços, e cada um lê uma fila. Um bilhete vai para a fila da vez.',
    'queue-by-name': 'Os mesmos bilhetes, mas o nome decide a fila.',
    'one-goes-home':
      'Cada funcionário marca de vez em quando o que está feito. Um vai para casa com um bilhete sem marca.',
    'together-with-the-tick': 'O endereço e sua marca são escritos juntos, e o mesmo funcionário vai para casa.',
    'everybody-reads': 'Desta vez não são endereços: estas notas são notícias, e cada um dos três quer ler todas.',
    'post-office': 'Quatro pessoas se mudam sem parar, e a cada vez enviam um bilhete.',
    'ticked-off-first': 'Cada funcionário marca uma nota antes de começar. Um vai para casa no meio de uma nota.',
  },
  mutants: {
    forgetsTicks: 'Acredita no que ouve por último de um funcionário, mesmo que algo anterior chegue tarde.',
    beginsAtTheEnd: 'Um funcionário novo começa com os bilhetes que chegarem a partir de agora.',
    commitsTooEarly: 'Um funcionário marca todos os bilhetes que buscou.',
    waitsForever: 'Um funcionário mantém suas filas por mais que se cale.',
    writesAgain: 'Um endereço é escrito sem olhar o que já está marcado.',
    believesOldReaders: 'Também quem perdeu uma fila pode dizer até onde ela está feita.',
    commitsOneTooMany: 'Um funcionário marca também a nota que só começou.',
  },
  events: {
    did: '{node} fez o bilhete {offset} da fila {partition}.',
    wrote: '{reader} escreve o endereço de {name}: {address}.',
    rebalanced: 'As filas são divididas entre {readerCount} funcionários.',
  },
  keyMoments: {
    'read-by-each': {
      title: 'Para todos',
      caption:
        'Nada desaparece quando é lido. Cada leitor guarda seu próprio lugar na fila, e um lento não atrasa ninguém (publicar e assinar).',
    },
    'rome-no-oslo': {
      title: 'Roma. Não, Oslo!',
      caption:
        'Cada linha é uma fila com seu funcionário. Mandem meu pacote para Roma, escreve {Mia}. Depois: não, para Oslo! Cada bilhete vai para a fila da vez.',
    },
    'quick-clerk': {
      title: 'O funcionário rápido',
      caption:
        '{n4} é rápido, e já tem Oslo no livro. {n3} ainda está ocupado com uma carta longa. O que vem antes da linha grossa está marcado.',
    },
    'rome-after-all': {
      title: 'Roma, afinal',
      caption:
        'Agora {n3} chega ao primeiro bilhete de {Mia}, e escreve Roma sobre Oslo. A palavra mais antiga venceu.',
    },
    'in-her-order': {
      title: 'Um nome, uma fila',
      caption:
        'Tudo o que {Mia} escreve fica em uma fila, na ordem dela. Entre os bilhetes dela e os de Ben não há ordem, e ninguém sente falta.',
    },
    'lid-is-closed': {
      title: 'Um vai para casa',
      caption: 'A linha grossa diz o que está marcado. {n4} fez mais um bilhete, e fecha a tampa. Ninguém lê sua fila.',
    },
    'once-more': {
      title: 'De novo',
      caption:
        '{n2} assume a fila, e começa depois da linha grossa. Nada é esquecido, e um bilhete é feito duas vezes.',
    },
    'nothing-twice': {
      title: 'Nada duas vezes',
      caption: 'A linha grossa avança com cada endereço. Quem assume a fila começa logo depois do último.',
    },
    'never-done': {
      title: 'Nunca feita',
      caption:
        'A nota de {Omar} já estava marcada quando {n4} foi embora com ela. Nada é feito duas vezes, e esta nota, nunca.',
    },
  },
  evidence: {
    '{slow} has not read all notes': '{slow} não leu todas as notas',
    'nobody has done the note of {forgotten}': 'ninguém fez o bilhete de {forgotten}',
    '{peer} does a note once more': '{peer} faz um bilhete de novo',
    '{reader} writes {address} over {current}': '{reader} escreve {address} sobre {current}',
    '{peer} believes {input}, which has lost the queue': '{peer} acredita em {input}, que perdeu a fila',
    'more is done than {peer} believes': 'há mais feito do que {peer} acredita',
    'nobody has ticked off the note of {name}': 'ninguém marcou a nota de {name}',
    'two divisions of the queues have number {generation}': 'duas divisões das filas têm o número {generation}',
    'two clerks have the same queue': 'dois funcionários têm a mesma fila',
    '{peer} skips a note': '{peer} pula uma nota',
    'the note of {name} is lost': 'a nota de {name} se perdeu',
    'the note of {name} is ticked off, and not done': 'a nota de {name} está marcada, e não feita',
  },
}
