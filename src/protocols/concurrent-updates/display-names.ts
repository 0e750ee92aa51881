// Display names of the identifiers of concurrent updates.

import type { DisplayNames } from '../../lab/localized-formatter.ts'

export const displayNames: DisplayNames = {
  // Messages and timers
  write: ['write', 'escribir', 'escrever'],
  merge: ['merge', 'fusionar', 'mesclar'],
  readReply: ['counter', 'contador', 'contador'],
  writeReply: ['written', 'escrito', 'escrito'],
  mergeReply: ['noted', 'anotado', 'anotado'],
  readCounter: ['as read', 'como se leyó', 'como foi lido'],
  isLockedByOther: ['locked by another door', 'bloqueado por otra puerta', 'bloqueado por outra porta'],
  tryAgain: ['try again', 'reintentar', 'tentar de novo'],
  lockExpiry: ['lock expires', 'caduca el bloqueo', 'o bloqueio expira'],
  // Requests and events
  enter: ['enter', 'entrar', 'entrar'],
  conflict: ['conflict', 'conflicto', 'conflito'],
  'reason.too many are waiting': ['too many are waiting', 'esperan demasiados', 'há gente demais esperando'],
  // State of a node
  saved: ['saved', 'guardado', 'salvo'],
  server: ['server', 'servidor', 'servidor'],
  door: ['door', 'puerta', 'porta'],
  'role.server': ['server', 'servidor', 'servidor'],
  'role.door': ['door', 'puerta', 'porta'],
  visit: ['visit', 'visita', 'visita'],
  visits: ['visits', 'visitas', 'visitas'],
  visitsByDoor: ['visits by door', 'visitas por puerta', 'visitas por porta'],
  lockHolder: ['has the lock', 'tiene el bloqueo', 'tem o bloqueio'],
  isCounting: ['is counting', 'está contando', 'está contando'],
  visitor: ['visitor at the door', 'visitante en la puerta', 'visitante na porta'],
  queue: ['queue', 'cola', 'fila'],
  // Options
  method: ['method', 'método', 'método'],
  'method.readThenWrite': ['read, then write', 'leer y escribir', 'ler e escrever'],
  'method.lock': ['lock', 'bloqueo', 'bloqueio'],
  'method.compareAndSet': ['compare and set', 'comparar y escribir', 'comparar e escrever'],
  'method.versionNumber': ['version number', 'número de versión', 'número de versão'],
  'method.crdtCounter': [
    'a counter at each door (CRDT)',
    'un contador en cada puerta (CRDT)',
    'um contador em cada porta (CRDT)',
  ],
  lockMs: ['lock expires after (ms)', 'el bloqueo caduca tras (ms)', 'o bloqueio expira após (ms)'],
}
