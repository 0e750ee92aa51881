// What a joined class needs from its page: translated words, and the labs' code. None of it needs an element.

import type { Translator } from '../../locales/translator.ts'
import type { ClassPorts } from '../../services/classroom/joined-class.ts'
import { classWordsIn } from './class-words.ts'

/** The language may change during a class, so `t` returns the current translator. */
export const classPortsIn = (t: () => Translator): ClassPorts => ({
  words: () => classWordsIn(t()),
  textsOf: (challenge, given) => challenge.textsIn?.(t(), given) ?? [],
  loadLabTools: async () => (await import('./lab-tools.ts')).labToolsIn(t),
})
