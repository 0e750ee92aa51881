// Reads how many machines a component has and needs, such as `2 of 3`.

import { msg } from '../../../engine/core/text.ts'
import { SettingError } from '../../../services/activities/definition.ts'
import type { Input } from '../inputs.ts'

export const machinesMax = 7

export interface Machines {
  readonly needed: number
  readonly count: number
}

export const machinesInput = (initial: Machines): Input<Machines> => ({
  default: initial,
  parse(name, text) {
    const [needed = 0, count = 0] = /^(\d+) of (\d+)$/.exec(text.trim())?.slice(1).map(Number) ?? []
    if (needed >= 1 && needed <= count && count <= machinesMax) return { needed, count }
    throw new SettingError(
      msg('“{name}” must say how many machines are needed out of at most {max}, such as “{example}”.', {
        name,
        max: machinesMax,
        example: '2 of 3',
      }),
    )
  },
  format: ({ needed, count }) => `${needed} of ${count}`,
})
