// Spanish texts of <swarm-vote>.

import type { VoteTexts } from './texts.ts'

export const es: VoteTexts = {
  title: 'Votación',
  hint: 'Los portátiles se ponen de acuerdo sobre cada voto antes de contarlo.',
  noRoom: 'Entra en una sala para votar.',
  yourName: 'Tu nombre',
  takePart: 'Participar',
  joining: 'Entrando…',
  failed: reason => `No se pudo entrar: ${reason}`,
  question: 'Pregunta',
  options: 'Opciones',
  optionsHint: 'Separadas por comas. Sin ninguna: sí o no.',
  yes: 'Sí',
  no: 'No',
  isSecret: 'Mantener los votos cerrados hasta que todos hayan votado',
  secretHint:
    'Hasta entonces nadie puede ver una elección. Después se abren todos los votos, con nombres: todos pueden ver quién eligió qué.',
  practice: 'Practicar con traidores',
  practiceHint:
    'Estos portátiles votan dos veces: la mitad de los demás oye un voto, y la otra mitad el otro. ¿Pueden cambiar el resultado?',
  traitors: names => `Solo para practicar. Traidores: ${names}`,
  traitorsFailed:
    'Un traidor envía dos papeletas distintas. Los portátiles honestos acordaron contar como mucho una: compara sus códigos.',
  voters: 'Quién vota contigo',
  alone: 'No hay nadie más. Abre esta página en otros portátiles, en la misma sala.',
  tolerance: liars =>
    liars === 0
      ? 'Con menos de cuatro portátiles, uno solo que mienta puede estropear la votación.'
      : liars === 1
        ? 'Un portátil puede mentir o fallar, y el resultado sigue siendo válido.'
        : `${liars} portátiles pueden mentir o fallar, y el resultado sigue siendo válido.`,
  start: 'Empezar la votación',
  starting: 'Esperando a los demás…',
  notStarted: 'La votación no empezó. Otra persona está empezando una, o todavía vota. Inténtalo de nuevo.',
  tooManyOptions: max => `Una votación puede tener ${max} opciones como máximo.`,
  optionTooLong: option => `Acorta esta opción: «${option}»`,
  duplicate: 'Esta página ya muestra esta votación en otro lugar.',
  busy: names =>
    `La votación no empezó. En otra votación, o con demasiadas invitaciones: ${names}. Inténtalo de nuevo en un minuto, o desmarca esos nombres para empezar sin ellos.`,
  vote: 'Votar',
  sending: 'Los demás están anotando tu voto.',
  unconfirmed: 'Tu voto no se ha confirmado. Vota de nuevo: solo cuenta el primero que llegue.',
  yourChoice: option => `Elegiste ${option}.`,
  voted: (count, all) => `Han votado ${count} de ${all}.`,
  missing: names => `Faltan: ${names}`,
  opening:
    'La votación ha terminado. Se están abriendo los votos. Los portátiles esperan cerca de medio minuto a los que faltan.',
  stalled: (present, needed) =>
    `La votación espera: hacen falta ${needed} de los portátiles que cuentan, y hay ${present}. Seguirá cuando vuelvan a abrir esta página.`,
  countWithout: 'Contar sin los que faltan',
  countWithoutHint: chair =>
    `${chair} empezó la votación y puede terminarla. Sin ${chair}, puede hacerlo más de la mitad de vosotros.`,
  startedBefore: 'Esta votación empezó antes de que llegaras.',
  askToVote: 'Pedir votar',
  asked: chair => `${chair} empezó la votación y puede admitirte.`,
  chairIsAway: chair => `Solo ${chair} puede admitirte, y ahora no está aquí.`,
  admit: name => `Dejar votar a ${name}`,
  wins: (option, votes, all) => `${option}, con ${votes} de ${all} votos`,
  tie: options => `Empate entre ${options}`,
  nothingCounted: 'No se contó ningún voto',
  unopenedCount: (count, ballots) => `Votos que no se abrieron a tiempo y no cuentan: ${count} de ${ballots}.`,
  endedEarly: (missing, voters) =>
    `La votación se terminó antes de tiempo. Votantes sin voto registrado: ${missing} de ${voters}.`,
  whoChoseWhat: 'Quién eligió qué',
  noBallot: 'sin voto registrado',
  unopened: 'voto no abierto a tiempo',
  impersonated:
    'Estás en la lista de votantes, pero esta página no tiene tu clave. O se perdió, o alguien más puede votar en tu nombre. Avisa a los demás.',
  contradiction: names =>
    `Hay dos versiones contradictorias de esta votación, y ambas están firmadas. ${names} firmó las dos: mienten demasiados portátiles. No confíes en esta votación.`,
  save: 'Guardar el resultado',
  fileName: 'votacion',
  checkCode: code => `Código de control: ${code}`,
  checkCodeHint: 'Todos los que votan ven el mismo código. También está en el archivo guardado.',
  another: 'Otra votación',
  leave: 'Salir de esta votación',
  checkFile: 'Comprobar un resultado guardado',
  checkFileHint: 'El archivo contiene todos los votos y las firmas. Esto funciona sin red, y también años después.',
  chooseFile: 'Elegir un archivo',
  genuine: 'Este resultado es auténtico. Si alguien duda de quién votó, comparad el código de control.',
  rejected: 'No confíes en este archivo.',
  problems: {
    unreadable: 'No es una votación guardada, o le falta una parte.',
    roll: 'La lista de votantes no tiene las firmas de todos ellos.',
    committee: 'Los portátiles que contaron no han firmado este contenido.',
    unfinished: 'Se guardó antes de que terminara la votación.',
    forged: name => `${name} no ha firmado lo que dice de ${name}.`,
    changed: field => `Alguien ha cambiado la parte «${field}».`,
  },
}
