// Reads the payments of a practice chain from a JSON array.

import { msg } from '../../../engine/core/text.ts'
import { SettingError } from '../../../services/activities/definition.ts'
import type { Input } from '../inputs.ts'

const limits = { min: 2, max: 6, lengthMax: 64 }

const isPayment = (value: unknown): value is string => typeof value === 'string' && value.length <= limits.lengthMax

export const paymentsInput: Input<readonly string[]> = {
  default: ['Ana → Ben: 5', 'Ben → Cleo: 3', 'Cleo → Dan: 2', 'Dan → Ana: 1'],
  parse(name, text) {
    try {
      const value: unknown = JSON.parse(text)
      if (Array.isArray(value) && value.length >= limits.min && value.length <= limits.max && value.every(isPayment))
        return value
    } catch {} // The parser's own message would not say what is allowed.
    throw new SettingError(
      msg('“{name}” must be a JSON array of {min} to {max} strings, each of at most {lengthMax} characters.', {
        name,
        ...limits,
      }),
    )
  },
  format: payments => JSON.stringify(payments),
}
