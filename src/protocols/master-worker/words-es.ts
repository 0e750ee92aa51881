// El laboratorio de maestro y trabajadores, en español.

import type { LabTexts } from '../../lab/texts.ts'

export const words: LabTexts = {
  title: 'Maestro y trabajadores: un fractal por filas',
  says: 'Si quien está libre toma la siguiente pieza, nadie tiene que saber quién es rápido.',
  rules: {
    R1: 'Cada fila es la que dibujaría un solo portátil, y a una imagen completa no le falta ninguna.',
    R2: 'Quien quiere una imagen acaba recibiéndola, aunque fallen portátiles.',
    R3: 'Una fila llega demasiado tarde, porque otro portátil la ha dibujado.',
    R4: 'Nadie se queda para siempre con una fila hecha: cada portátil que está pide la siguiente.',
    R5: 'Una fila se da a otro portátil solo si el primero ha tenido su tiempo, o se ha ido.',
    R6: 'Ningún portátil espera mientras hay una fila para él, y una fila dibujada sigue estándolo. Las partes iguales difieren como mucho en una fila.',
  },
  scenarioTitles: {
    'equal-shares': 'Partes iguales',
    'who-is-free': 'Quien esté libre',
    'one-lid-closes': 'Se cierra una tapa',
    'next-picture': 'La siguiente imagen',
    'many-pictures': 'Muchas imágenes',
  },
  scenarios: {
    'equal-shares': 'Cuatro portátiles dibujan una imagen, y cada uno recibe las mismas filas. Uno de ellos es lento.',
    'who-is-free': 'La misma imagen. Pero quien está libre toma la fila siguiente.',
    'one-lid-closes': 'Un portátil se va a casa con una fila.',
    'next-picture': 'Un portátil se duerme con una fila, y despierta cuando ya se dibuja la siguiente imagen.',
    'many-pictures': 'Cuatro portátiles rápidos dibujan una imagen tras otra.',
  },
  mutants: {
    takesAnyRow: 'Pone una fila atrasada en la siguiente imagen.',
    waitsForever: 'Espera cada fila, tarde lo que tarde.',
    countsFromOne: 'Tras una caída, vuelve a empezar con la imagen número 1.',
    looksAtTheLastRow: 'Toma una imagen por completa cuando está dibujada su última fila.',
    deliversOnce: 'Entrega una fila una sola vez, la oiga o no el maestro.',
    hasNoPatience: 'Da a otro cada fila que aún no ha vuelto.',
    leavesTheRestToTheLast: 'Redondea las partes hacia abajo, y da las demás filas al último portátil.',
  },
  events: {
    drew: '{worker} ha dibujado la fila {row}.',
    tooLate: '{worker} trae la fila {row}, que otro ya ha dibujado.',
    givenToAnother: '{worker} tarda demasiado, así que otro recibe la fila {row}.',
    completed: 'La imagen está completa.',
  },
  keyMoments: {
    'first-rows': {
      title: 'Una fila cada uno',
      caption:
        '{n1} ha repartido las filas de una imagen entre cuatro portátiles. Un color es un portátil, y cada uno calcula sus filas.',
    },
    'three-sit-and-wait': {
      title: 'Tres esperan',
      caption: 'Tres han hecho su parte, y esperan. {n4} es cinco veces más lento, y sus filas siguen en blanco.',
    },
    'slowest-is-done': {
      title: 'Por fin',
      caption: 'La imagen está completa cuando acaba el más lento, por rápidos que sean los demás.',
    },
    'fast-ones-take-more': {
      title: 'Quien esté libre',
      caption:
        'A nadie se le dijo que {n4} es lento. Ha dibujado dos filas, los demás tomaron el resto, y todos acaban mucho antes.',
    },
    'row-is-missing': {
      title: 'Falta una fila',
      caption: '{n3} se fue a casa con una fila. {n1} ha esperado ocho segundos, y se la da a otro.',
    },
    'complete-without-it': {
      title: 'Completa',
      caption: 'La imagen está completa. Nadie ve que la ha dibujado un portátil menos.',
    },
    'wakes-up-with-an-old-row': {
      title: 'Una fila vieja',
      caption: '{n3} despierta, y entrega una fila de la imagen anterior. {n1} mira su número, y la tira.',
    },
  },
  evidence: {
    'two pictures have number {id}': 'dos imágenes tienen el número {id}',
    'row {row} belongs to another picture': 'la fila {row} es de otra imagen',
    'row {missing} is missing': 'falta la fila {missing}',
    '{stuck} still has a row': '{stuck} aún tiene una fila',
    'somebody does not get a picture': 'alguien no recibe su imagen',
    '{peer} does not ask for rows any more': '{peer} ya no pide filas',
    '{worker} has had too little time for row {row}': '{worker} ha tenido muy poco tiempo para la fila {row}',
    'row {row} is drawn once more': 'la fila {row} se dibuja otra vez',
    '{worker} waits, and there is a row for it': '{worker} espera, y hay una fila para él',
    'the shares are not equal': 'las partes no son iguales',
  },
}
