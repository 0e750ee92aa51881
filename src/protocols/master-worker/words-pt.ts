// O laboratório de mestre e trabalhadores, em português do Brasil.

import type { LabTexts } from '../../lab/texts.ts'

export const words: LabTexts = {
  title: 'Mestre e trabalhadores: um fractal em linhas',
  says: 'Se quem está livre pega a próxima peça, ninguém precisa saber quem é rápido.',
  rules: {
    R1: 'Cada linha é a que um só notebook desenharia, e a uma imagem completa não falta nenhuma.',
    R2: 'Quem quer uma imagem acaba recebendo, embora notebooks falhem.',
    R3: 'Uma linha chega tarde demais, porque outro notebook a desenhou.',
    R4: 'Ninguém fica para sempre com uma linha pronta: cada notebook presente pede a próxima.',
    R5: 'Uma linha só é dada a outro notebook se o primeiro teve o seu tempo, ou foi embora.',
    R6: 'Nenhum notebook espera enquanto há uma linha para ele, e uma linha desenhada continua assim. Partes iguais diferem em no máximo uma linha.',
  },
  scenarioTitles: {
    'equal-shares': 'Partes iguais',
    'who-is-free': 'Quem estiver livre',
    'one-lid-closes': 'Uma tampa se fecha',
    'next-picture': 'A próxima imagem',
    'many-pictures': 'Muitas imagens',
  },
  scenarios: {
    'equal-shares': 'Quatro notebooks desenham uma imagem, e cada um recebe as mesmas linhas. Um deles é lento.',
    'who-is-free': 'A mesma imagem. Mas quem está livre pega a próxima linha.',
    'one-lid-closes': 'Um notebook vai para casa com uma linha.',
    'next-picture': 'Um notebook dorme com uma linha, e acorda quando a próxima imagem já está sendo desenhada.',
    'many-pictures': 'Quatro notebooks rápidos desenham uma imagem após a outra.',
  },
  mutants: {
    takesAnyRow: 'Põe uma linha atrasada na próxima imagem.',
    waitsForever: 'Espera cada linha, demore quanto demorar.',
    countsFromOne: 'Depois de uma queda, recomeça com a imagem número 1.',
    looksAtTheLastRow: 'Toma uma imagem por completa quando sua última linha está desenhada.',
    deliversOnce: 'Entrega uma linha uma só vez, ouça ou não o mestre.',
    hasNoPatience: 'Dá a outro cada linha que ainda não voltou.',
    leavesTheRestToTheLast: 'Arredonda as partes para baixo, e dá as outras linhas ao último notebook.',
  },
  events: {
    drew: '{worker} desenhou a linha {row}.',
    tooLate: '{worker} traz a linha {row}, que outro já desenhou.',
    givenToAnother: '{worker} demora demais, então outro recebe a linha {row}.',
    completed: 'A imagem está completa.',
  },
  keyMoments: {
    'first-rows': {
      title: 'Uma linha cada um',
      caption:
        '{n1} dividiu as linhas de uma imagem entre quatro notebooks. Uma cor é um notebook, e cada um calcula suas linhas.',
    },
    'three-sit-and-wait': {
      title: 'Três esperam',
      caption: 'Três fizeram sua parte, e esperam. {n4} é cinco vezes mais lento, e suas linhas ainda estão em branco.',
    },
    'slowest-is-done': {
      title: 'Até que enfim',
      caption: 'A imagem fica completa quando o mais lento termina, por mais rápidos que sejam os outros.',
    },
    'fast-ones-take-more': {
      title: 'Quem estiver livre',
      caption:
        'Ninguém foi avisado de que {n4} é lento. Ele desenhou duas linhas, os outros pegaram o resto, e todos terminam muito antes.',
    },
    'row-is-missing': {
      title: 'Falta uma linha',
      caption: '{n3} foi para casa com uma linha. {n1} esperou oito segundos, e a dá a outro.',
    },
    'complete-without-it': {
      title: 'Completa',
      caption: 'A imagem está completa. Ninguém vê que um notebook a menos a desenhou.',
    },
    'wakes-up-with-an-old-row': {
      title: 'Uma linha velha',
      caption: '{n3} acorda, e entrega uma linha da imagem anterior. {n1} olha o número, e a joga fora.',
    },
  },
  evidence: {
    'two pictures have number {id}': 'duas imagens têm o número {id}',
    'row {row} belongs to another picture': 'a linha {row} é de outra imagem',
    'row {missing} is missing': 'falta a linha {missing}',
    '{stuck} still has a row': '{stuck} ainda tem uma linha',
    'somebody does not get a picture': 'alguém não recebe a sua imagem',
    '{peer} does not ask for rows any more': '{peer} não pede mais linhas',
    '{worker} has had too little time for row {row}': '{worker} teve pouco tempo para a linha {row}',
    'row {row} is drawn once more': 'a linha {row} é desenhada de novo',
    '{worker} waits, and there is a row for it': '{worker} espera, e há uma linha para ele',
    'the shares are not equal': 'as partes não são iguais',
  },
}
