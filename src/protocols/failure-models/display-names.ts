// Display names of the identifiers of the siren.

import type { DisplayNames } from '../../lab/localized-formatter.ts'

export const displayNames: DisplayNames = {
  // Calls, requests and events
  tell: ['alarm', 'alarma', 'alarme'],
  tellReply: ['heard', 'oído', 'ouvido'],
  phase: ['step', 'paso', 'passo'],
  'phase.siren': ['siren', 'sirena', 'sirene'],
  'phase.echo': ['echo', 'eco', 'eco'],
  'phase.ready': ['ready', 'listo', 'pronto'],
  source: ['source', 'origen', 'origem'],
  number: ['number', 'número', 'número'],
  reason: ['reason', 'motivo', 'motivo'],
  sound: ['sound the alarm', 'dar la alarma', 'dar o alarme'],
  hears: ['hears', 'oye', 'ouve'],
  // State of a node
  saved: ['saved', 'guardado', 'salvo'],
  laterNumbers: [
    'later alarms that others speak of',
    'alarmas posteriores de las que hablan otros',
    'alarmes posteriores de que outros falam',
  ],
  alarms: ['alarms', 'alarmas', 'alarmes'],
  siren: ['siren', 'sirena', 'sirene'],
  echoes: ['what others have heard', 'lo que oyeron otros', 'o que outros ouviram'],
  ready: ['who is ready', 'quiénes están listos', 'quem está pronto'],
  heard: ['heard', 'oído', 'ouvido'],
  // Options
  method: ['the siren is', 'la sirena', 'a sirene'],
  'method.once': ['sounded once', 'suena una vez', 'toca uma vez'],
  'method.repeated': ['repeated', 'se repite', 'se repete'],
  'method.passedOnIfCrashed': [
    'passed on if its source is known to have crashed',
    'se transmite si se sabe que su origen ha caído',
    'é passada adiante se já se sabe que sua origem caiu',
  ],
  'method.passedOn': ['passed on by all', 'la transmiten todos', 'é passada adiante por todos'],
  'method.agreed': [
    'believed if others say the same',
    'se cree si otros dicen lo mismo',
    'só vale se outros disserem o mesmo',
  ],
  timeoutMs: ['patience with other nodes (ms)', 'paciencia con otros nodos (ms)', 'paciência com outros nós (ms)'],
}
