// The words from which names are generated.

import type { Translator } from '../../locales/translator.ts'

/** These are short enough to fit inside a node of a diagram. */
export const animalsIn = (t: Translator): string[] =>
  t('Elk, Fox, Owl, Yak, Bee, Lynx, Wolf, Seal, Wren, Frog, Ibis, Mole, Bear, Hare, Swan, Puma').split(/,\s*/)
