// Finds the key moment that an author refers to by its ID or by the title on the player's track.

import { type Lab, openingScenarioOf } from '../../../lab/define-lab.ts'
import type { KeyMoment } from '../../../lab/scenario.ts'
import type { LabTexts } from '../../../lab/texts.ts'

/** Authors need not match the case, spaces or hyphens of a name. */
export const isSameName = (left: string, right: string): boolean => simplified(left) === simplified(right)

const simplified = (name: string): string => name.toLowerCase().replace(/[\s-]/g, '')

/** The English title works in every language, so that a page does not depend on its reader's. */
export const isMomentCalled = ({ name, title }: KeyMoment, reference: string, { t }: LabTexts): boolean =>
  [name, title, t(title)].some(one => isSameName(one, reference))

/** An exact ID takes precedence over a title. If several scenarios have the moment, `preferredScenario` wins. */
export function findKeyMoment(
  lab: Lab,
  reference: string,
  preferredScenario: string | undefined,
  labTexts: LabTexts,
): { readonly scenario: string; readonly name: string } | undefined {
  const matches = lab.scenarios.flatMap(({ name: scenario, keyMoments = [] }) =>
    keyMoments.filter(moment => isMomentCalled(moment, reference, labTexts)).map(({ name }) => ({ scenario, name })),
  )
  const exact = matches.filter(({ name }) => name === reference)
  const candidates = exact.length > 0 ? exact : matches
  const within = (name: string | undefined) => candidates.find(({ scenario }) => scenario === name)
  // A title such as "Election" is common, and its author has most likely read it in the scenario that opens first.
  return within(preferredScenario) ?? exact[0] ?? within(openingScenarioOf(lab).name) ?? candidates[0]
}
