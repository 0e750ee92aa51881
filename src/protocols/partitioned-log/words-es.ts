// El laboratorio de la cola de mensajes, en español.

import type { LabTexts } from '../../lab/texts.ts'

export const words: LabTexts = {
  title: 'Colas de mensajes: Roma. ¡No, Oslo!',
  says: 'Solo las notas de una misma cola conservan su orden. Quien escribe dos veces debe acabar en una sola cola.',
  rules: {
    R1: 'Al final todas las notas quedan marcadas, y con «al menos una vez» y «exactamente una vez», hechas.',
    R2: 'Con «exactamente una vez» ninguna dirección se escribe dos veces. Con «como máximo una vez» ninguna nota se hace dos veces.',
    R3: 'Una dirección antigua nunca sustituye a una nueva, salvo que una nota se haga otra vez.',
    R4: 'Lo marcado sigue marcado, y quien ha perdido una cola no puede decir hasta dónde está hecha.',
    R5: 'Una nota se hace otra vez, porque su empleado se fue antes de poder decirlo.',
    R6: 'Una nota sigue en el lugar que se le dijo a su remitente. Solo con «como máximo una vez» puede saltarse, o marcarse antes de estar hecha.',
  },
  scenarioTitles: {
    'any-queue': 'Cualquier cola',
    'queue-by-name': 'Cola según el nombre',
    'one-goes-home': 'Uno se va a casa',
    'together-with-the-tick': 'Junto con la marca',
    'everybody-reads': 'Todos leen',
    'post-office': 'Oficina de correos',
    'ticked-off-first': 'Primero la marca',
  },
  scenarios: {
    'any-queue':
      'Tres empleados llevan una libreta de direcciones, y cada uno lee una cola. Una nota va a la cola que toque.',
    'queue-by-name': 'Las mismas notas, pero el nombre decide la cola.',
    'one-goes-home':
      'Cada empleado marca de vez en cuando lo que está hecho. Uno se va a casa con una nota sin marcar.',
    'together-with-the-tick': 'La dirección y su marca se escriben juntas, y el mismo empleado se va a casa.',
    'everybody-reads':
      'Esta vez no son direcciones: estas notas son noticias, y cada uno de los tres quiere leerlas todas.',
    'post-office': 'Cuatro personas se mudan una y otra vez, y cada vez envían una nota.',
    'ticked-off-first': 'Cada empleado marca una nota antes de empezarla. Uno se va a casa en mitad de una nota.',
  },
  mutants: {
    forgetsTicks: 'Cree lo último que oye de un empleado, aunque algo anterior llegue tarde.',
    beginsAtTheEnd: 'Un empleado nuevo empieza con las notas que lleguen a partir de ahora.',
    commitsTooEarly: 'Un empleado marca todas las notas que ha recogido.',
    waitsForever: 'Un empleado conserva sus colas por mucho que calle.',
    writesAgain: 'Una dirección se escribe sin mirar lo que ya está marcado.',
    believesOldReaders: 'También quien ha perdido una cola puede decir hasta dónde está hecha.',
    commitsOneTooMany: 'Un empleado marca también la nota que solo ha empezado.',
  },
  events: {
    did: '{node} ha hecho la nota {offset} de la cola {partition}.',
    wrote: '{reader} escribe la dirección de {name}: {address}.',
    rebalanced: 'Las colas se reparten entre {readerCount} empleados.',
  },
  keyMoments: {
    'read-by-each': {
      title: 'Para todos',
      caption:
        'Nada desaparece al leerlo. Cada lector guarda su propio sitio en la cola, y uno lento no frena a nadie (publicar y suscribirse).',
    },
    'rome-no-oslo': {
      title: 'Roma. ¡No, Oslo!',
      caption:
        'Cada fila es una cola con su empleado. Envíen mi paquete a Roma, escribe {Mia}. Y luego: ¡no, a Oslo! Cada nota va a la cola que toque.',
    },
    'quick-clerk': {
      title: 'El empleado rápido',
      caption:
        '{n4} es rápido, y ya tiene Oslo en la libreta. {n3} sigue ocupado con una carta larga. Lo que está antes de la línea gruesa está marcado.',
    },
    'rome-after-all': {
      title: 'Al final, Roma',
      caption:
        'Ahora {n3} llega a la primera nota de {Mia}, y escribe Roma sobre Oslo. Ha ganado la palabra más antigua.',
    },
    'in-her-order': {
      title: 'Un nombre, una cola',
      caption:
        'Todo lo que escribe {Mia} está en una cola, en su orden. Entre sus notas y las de Ben no hay orden, y nadie lo echa en falta.',
    },
    'lid-is-closed': {
      title: 'Uno se va a casa',
      caption:
        'La línea gruesa dice qué está marcado. {n4} ha hecho una nota más, y cierra la tapa. Nadie lee su cola.',
    },
    'once-more': {
      title: 'Otra vez',
      caption:
        '{n2} se queda con la cola, y empieza tras la línea gruesa. Nada se olvida, y una nota se hace dos veces.',
    },
    'nothing-twice': {
      title: 'Nada dos veces',
      caption:
        'La línea gruesa avanza con cada dirección. Quien se queda con la cola empieza justo detrás de la última.',
    },
    'never-done': {
      title: 'Nunca hecha',
      caption:
        'La nota de {Omar} ya estaba marcada cuando {n4} se fue con ella. Nada se hace dos veces, y esta nota, nunca.',
    },
  },
  evidence: {
    '{slow} has not read all notes': '{slow} no ha leído todas las notas',
    'nobody has done the note of {forgotten}': 'nadie ha hecho la nota de {forgotten}',
    '{peer} does a note once more': '{peer} hace una nota otra vez',
    '{reader} writes {address} over {current}': '{reader} escribe {address} sobre {current}',
    '{peer} believes {input}, which has lost the queue': '{peer} cree a {input}, que ha perdido la cola',
    'more is done than {peer} believes': 'hay más hecho de lo que cree {peer}',
    'nobody has ticked off the note of {name}': 'nadie ha marcado la nota de {name}',
    'two divisions of the queues have number {generation}': 'dos repartos de las colas tienen el número {generation}',
    'two clerks have the same queue': 'dos empleados tienen la misma cola',
    '{peer} skips a note': '{peer} se salta una nota',
    'the note of {name} is lost': 'la nota de {name} se ha perdido',
    'the note of {name} is ticked off, and not done': 'la nota de {name} está marcada, y no hecha',
  },
}
