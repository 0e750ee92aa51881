// The rumors that the tour spreads and that a card suggests.

import type { Translator } from '../../../locales/translator.ts'
import type { GossipModel } from './gossip-model.ts'

export const presetRumors = (t: Translator): readonly string[] => [
  t('The exam is on Friday'),
  t('Free pizza at noon'),
  t('The lab has moved'),
  t('No homework this week'),
]

/** With the same text every time, a peer that missed a rumor would look as if it had heard it. */
export function suggestedRumor({ rumors }: GossipModel, t: Translator): string {
  const texts = presetRumors(t)
  return texts[(texts.indexOf(rumors.at(-1)?.text ?? '') + 1) % texts.length]!
}
