// Generates display names, so that nobody has to type one before joining.

import type { Translator } from '../../../locales/translator.ts'
import { randomElement, randomInteger } from '../../../network/identity/random-id.ts'

/** These are short enough to fit inside a node of a diagram. */
export const animalsIn = (t: Translator): string[] =>
  t('Elk, Fox, Owl, Yak, Bee, Lynx, Wolf, Seal, Wren, Frog, Ibis, Mole, Bear, Hare, Swan, Puma').split(/,\s*/)

/** Returns a different name for every index: "Elk", "Fox" and so on, and then "Elk 2". */
export function nthPeerName(index: number, t: Translator): string {
  const animals = animalsIn(t)
  const round = Math.floor(index / animals.length)
  return `${animals[index % animals.length]}${round === 0 ? '' : ` ${round + 1}`}`
}

/** Returns a name such as "Owl 42", for peers that cannot coordinate their choices. It avoids the animals in `taken`. */
export function randomPeerName(t: Translator, taken: readonly string[] = []): string {
  const animals = animalsIn(t)
  const unused = animals.filter(animal => !taken.some(name => name.startsWith(`${animal} `)))
  return `${randomElement(unused.length > 0 ? unused : animals)} ${10 + (randomInteger(16) % 90)}`
}
