// Spanish texts of <swarm-consistency> and <swarm-transactions>.

import type { ConsistencyTexts } from './texts.ts'

export const es: ConsistencyTexts = {
  title: '¿Qué puede ver quien lee?',
  introduction:
    'Tres personas escriben y leen dos números, x e y, que empiezan en 0. Cada barra dura desde la pregunta hasta la respuesta. Cuanto más fuerte es una promesa, menos historias así permite.',
  operations: 'Operaciones en el tiempo',
  keys: 'El tiempo va de izquierda a derecha. Arrastra una barra, o muévela con las flechas; con Mayús cambian su duración. Un clic en una lectura cambia lo que devuelve.',
  write: values => `escribe ${values}`,
  read: values => `lee ${values}`,
  allowed: 'lo permite',
  forbidden: 'lo prohíbe',
  allowedCount: (allowed, all) => `${allowed} de ${all} modelos lo permiten.`,
  whyForbidden: {
    linearizable: 'La escritura de Ana terminó antes de que Ben preguntara, y aun así él lee 0.',
    sequential: 'Para Ana el 2 vino después del 1, y para Ben el 1 después del 2. Ningún orden sirve para ambos.',
    causal: 'Ben escribe 2 y luego lee 1, así que en su orden el 1 es más nuevo. Entonces el 2 no puede volver.',
    readYourWrites: 'Ana ha escrito 1, y lee 0.',
    monotonicReads: 'Ben ha visto el 1, y luego lee el 0, que es anterior.',
    monotonicWrites: 'Ana escribió x antes que y. Ben ve su y, pero no su x.',
    writesFollowReads: 'Ben escribió y después de leer x = 1. Cleo ve su y, pero no esa x.',
  },
  showExample: 'Qué prohíbe',
  showExampleOf: model => `Qué prohíbe: ${model}`,
  comparison: {
    choices: ['Primer modelo', 'Segundo modelo'],
    show: 'Mostrar la menor diferencia',
    result: (allowing, forbidding) =>
      `«${allowing}» lo permite, y «${forbidding}» lo prohíbe. Ninguna historia con menos operaciones los distingue.`,
  },
  models: {
    linearizable: {
      title: 'Linealizable',
      says: 'Como si hubiera una sola copia: quien pregunta después ve lo que se escribió antes.',
    },
    sequential: { title: 'Secuencial', says: 'Un mismo orden para todos, pero puede ir por detrás del reloj.' },
    causal: {
      title: 'Causal',
      says: 'Cada persona ve un orden, en el que la causa precede al efecto. Lo demás puede variar entre personas.',
    },
    readYourWrites: { title: 'Leer lo propio', says: 'Ves lo que has escrito.' },
    monotonicReads: { title: 'Lecturas monótonas', says: 'Lo que has visto no desaparece.' },
    monotonicWrites: { title: 'Escrituras monótonas', says: 'Los demás ven lo que escribes en tu orden.' },
    writesFollowReads: { title: 'Escrituras tras lecturas', says: 'Quien ve tu respuesta puede ver a qué respondes.' },
  },
  eventual: {
    title: 'Eventual',
    says: 'Si nadie escribe más, algún día todos coinciden. Eso puede ser después del final de cualquier historia.',
  },
  transactions: {
    title: '¿Serializable o linealizable?',
    introduction:
      'Cada barra es una transacción sobre dos números, x e y, que empiezan en 0. Linealizable mira un número cada vez, y el reloj. Serializable mira los dos números juntos, y ningún reloj.',
    regionsTitle: 'El campo marcado dice qué es esto. Elige otro para ver su ejemplo más pequeño.',
    regions: {
      neither: 'ninguna de las dos',
      linearizable: 'solo linealizable',
      serializable: 'solo serializable',
      both: 'ambas, pero no estrictamente',
      strictlySerializable: 'estrictamente serializable',
    },
    models: {
      linearizable: { title: 'Linealizable', says: 'Cada número tiene un orden que concuerda con el reloj.' },
      serializable: {
        title: 'Serializable',
        says: 'Los dos números tienen un orden común, diga lo que diga el reloj.',
      },
      strictlySerializable: {
        title: 'Estrictamente serializable',
        says: 'Los dos números tienen un orden común, y concuerda con el reloj.',
      },
    },
    isSeen: (first, second, value) => `${second} ve ${value}, así que ${first} va antes.`,
    doesNotSee: (first, second, value) => `${first} no ve ${value}, así que ${second} va después.`,
    hadEnded: (first, second) => `${first} había terminado cuando empezó ${second}.`,
  },
}
