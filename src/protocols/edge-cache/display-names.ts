// Display names of the identifiers of edge caches.

import type { DisplayNames } from '../../lab/localized-formatter.ts'

export const displayNames: DisplayNames = {
  // Calls and timers
  fetch: ['the menu, please', 'el menú, por favor', 'o cardápio, por favor'],
  fetchReply: ['the menu', 'el menú', 'o cardápio'],
  latestVersion: ['what is the latest number?', '¿cuál es el último número?', 'qual é o último número?'],
  latestVersionReply: ['the latest number', 'el último número', 'o último número'],
  purge: ['delete the old menu', 'borra el menú antiguo', 'apague o cardápio antigo'],
  purgeReply: ['deleted', 'borrado', 'apagado'],
  expire: ['the copy expires', 'la copia caduca', 'a cópia expira'],
  // Requests and events
  publish: ['change a page', 'cambiar una página', 'mudar uma página'],
  read: ['read a page', 'leer una página', 'ler uma página'],
  page: ['page', 'página', 'página'],
  menu: ['menu', 'menú', 'cardápio'],
  text: ['text', 'texto', 'texto'],
  version: ['version', 'versión', 'versão'],
  found: ['page', 'página', 'página'],
  published: ['changed', 'cambiado', 'mudado'],
  served: ['shown', 'mostrado', 'mostrado'],
  isCached: ['from the copy', 'de la copia', 'da cópia'],
  // State
  role: ['role', 'papel', 'papel'],
  origin: ['kitchen', 'cocina', 'cozinha'],
  edge: ['canteen', 'comedor', 'refeitório'],
  saved: ['saved', 'guardado', 'salvo'],
  cache: ['copies', 'copias', 'cópias'],
  fetches: ['questions without an answer', 'preguntas sin respuesta', 'perguntas sem resposta'],
  fetchId: ['number of the question', 'número de la pregunta', 'número da pergunta'],
  nextFetchId: ['number of the next question', 'número de la próxima pregunta', 'número da próxima pergunta'],
  versionMin: ['at least version', 'al menos la versión', 'ao menos a versão'],
  readers: ['guests who wait', 'comensales que esperan', 'clientes que esperam'],
  reader: ['guest', 'comensal', 'cliente'],
  isExpired: ['took too long', 'tardó demasiado', 'demorou demais'],
  oldestValid: [
    'oldest version that is not replaced',
    'versión más antigua sin reemplazar',
    'versão mais antiga não substituída',
  ],
  'reason.there are too many pages': ['there are too many pages', 'hay demasiadas páginas', 'há páginas demais'],
  'reason.too many are waiting': ['too many are waiting', 'esperan demasiados', 'há gente demais esperando'],
  'reason.the origin does not answer': [
    'the kitchen does not answer',
    'la cocina no responde',
    'a cozinha não responde',
  ],
  // Options
  freshness: ['an old copy disappears', 'una copia antigua desaparece', 'uma cópia antiga some'],
  'freshness.expiry': ['after a time', 'pasado un tiempo', 'depois de um tempo'],
  'freshness.purge': ['when the kitchen says so', 'cuando lo dice la cocina', 'quando a cozinha avisa'],
  'freshness.versionedNames': [
    'as the new one has another name',
    'porque la nueva tiene otro nombre',
    'porque a nova tem outro nome',
  ],
  keepMs: ['a copy is kept for (ms)', 'una copia se guarda (ms)', 'uma cópia é guardada por (ms)'],
  hasSharedFetches: [
    'all guests wait for one answer',
    'todos esperan una sola respuesta',
    'todos esperam uma só resposta',
  ],
  timeoutMs: ['patience with answers (ms)', 'paciencia con las respuestas (ms)', 'paciência com as respostas (ms)'],
}
