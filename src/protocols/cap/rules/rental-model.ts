// The sequential specification of a bike, for the linearizability checker: the first rider who asks for it has it.

import { illegal, type Model } from '../../../checkers/models/model.ts'

interface RentCall {
  readonly rider: string
  /** Who the rider was told has the bike; null without an answer. */
  readonly told: string | null
}

export const rentalModel: Model<string | null, RentCall> = {
  name: 'rental',
  initial: () => null,
  functions: {
    rent: ({ value, completion }) => ({
      rider: value as string,
      told: completion.type === 'ok' ? (completion.value as string) : null,
    }),
  },
  step(holder, { rider, told }) {
    const next = holder ?? rider
    return told === null || told === next ? next : illegal
  },
  describe: { call: ({ rider }) => `${rider} asks for the bike`, state: holder => `${holder ?? 'nobody'} has it` },
}
