// Display names of the identifiers of clocks.

import type { DisplayNames } from '../../lab/localized-formatter.ts'

export const displayNames: DisplayNames = {
  // Messages and timers
  notes: ['notes', 'notas', 'notas'],
  publish: ['show the note', 'mostrar la nota', 'mostrar a nota'],
  repeat: ['send again', 'volver a enviar', 'enviar de novo'],
  synchronize: ['compare the clocks', 'comparar los relojes', 'comparar os relógios'],
  sentMs: ['sent at (ms)', 'enviado en (ms)', 'enviado em (ms)'],
  clockMs: ['clock (ms)', 'reloj (ms)', 'relógio (ms)'],
  byMs: ['by (ms)', 'en (ms)', 'em (ms)'],
  comparedClocks: ['compares clocks', 'compara relojes', 'compara relógios'],
  setClock: ['has set its clock', 'ha ajustado su reloj', 'acertou seu relógio'],
  errorMaxMs: ['off by at most (ms)', 'error máximo (ms)', 'erro máximo (ms)'],
  correctionMs: ['clock set by (ms)', 'reloj ajustado en (ms)', 'relógio acertado em (ms)'],
  lastSet: ['last set', 'último ajuste', 'último acerto'],
  askedMs: ['asked at (ms)', 'preguntó en (ms)', 'perguntou em (ms)'],
  offsets: ['how far others are ahead', 'cuánto adelantan los demás', 'quanto os outros estão adiantados'],
  number: ['number of the event', 'número del suceso', 'número do evento'],
  text: ['text', 'texto', 'texto'],
  author: ['author', 'autor', 'autor'],
  // Requests and events
  write: ['write', 'escribir', 'escrever'],
  work: ['do something else', 'hacer otra cosa', 'fazer outra coisa'],
  wrote: ['has written', 'ha escrito', 'escreveu'],
  published: ['has shown', 'ha mostrado', 'mostrou'],
  heard: ['has heard', 'ha oído', 'ouviu'],
  worked: ['has done something else', 'ha hecho otra cosa', 'fez outra coisa'],
  refusedTime: ['does not believe the time', 'no cree la hora', 'não acredita na hora'],
  // State of a node
  saved: ['saved', 'guardado', 'salvo'],
  unpublished: ['not shown yet', 'aún sin mostrar', 'ainda não mostradas'],
  note: ['note', 'nota', 'nota'],
  timestamp: ['timestamp', 'marca de tiempo', 'marca de tempo'],
  time: ['time', 'tiempo', 'tempo'],
  vector: ['vector clock', 'reloj vectorial', 'relógio vetorial'],
  'reason.too many are waiting': ['too many are waiting', 'esperan demasiados', 'há gente demais esperando'],
  // Options
  clock: ['clock', 'reloj', 'relógio'],
  'clock.physical': ['the clock of each node', 'el reloj de cada nodo', 'o relógio de cada nó'],
  'clock.lamport': ['Lamport’s clock', 'reloj de Lamport', 'relógio de Lamport'],
  'clock.vector': ['vector clock', 'reloj vectorial', 'relógio vetorial'],
  'clock.hybrid': ['hybrid logical clock', 'reloj lógico híbrido', 'relógio lógico híbrido'],
  'clock.interval': ['interval (TrueTime)', 'intervalo (TrueTime)', 'intervalo (TrueTime)'],
  offsetMaxMs: [
    'how far ahead another clock may be (ms)',
    'cuánto puede adelantar otro reloj (ms)',
    'quanto outro relógio pode estar adiantado (ms)',
  ],
  uncertaintyMs: [
    'how far off a clock may be (ms)',
    'cuánto puede errar un reloj (ms)',
    'quanto um relógio pode errar (ms)',
  ],
  assumedDriftPerMillion: [
    'how fast a clock may drift (per million)',
    'cuánto puede derivar un reloj (por millón)',
    'quanto um relógio pode derivar (por milhão)',
  ],
  countMax: ['highest count', 'cuenta más alta', 'contagem mais alta'],
  setBy: ['who sets the clocks', 'quién ajusta los relojes', 'quem acerta os relógios'],
  'setBy.nobody': ['nobody', 'nadie', 'ninguém'],
  'setBy.server': [
    'a time server (Cristian, NTP)',
    'un servidor de hora (Cristian, NTP)',
    'um servidor de hora (Cristian, NTP)',
  ],
  'setBy.average': ['the average of all (Berkeley)', 'el promedio de todos (Berkeley)', 'a média de todos (Berkeley)'],
  'setBy.majority': [
    'the time on which most agree (NTP)',
    'la hora en que coinciden más (NTP)',
    'a hora em que mais concordam (NTP)',
  ],
  synchronizeMs: [
    'time until clocks are compared again (ms)',
    'tiempo hasta volver a comparar relojes (ms)',
    'tempo até comparar relógios de novo (ms)',
  ],
  repeatMs: ['time until it sends again (ms)', 'tiempo hasta volver a enviar (ms)', 'tempo até enviar de novo (ms)'],
}
