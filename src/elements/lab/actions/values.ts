// Checks the names and values that only the open lab can judge: its options, its requests and their fields.

import { accepts } from '../../../engine/core/codec.ts'
import type { Schema } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import { parseValue, SettingError } from '../../../services/activities/definition.ts'
import { parseTypedText } from '../../shared/schema-control.ts'

const shownLengthMax = 40

export const unknownNameError = (name: string, known: readonly string[]): SettingError =>
  new SettingError(
    msg('This lab has no “{name}”. Use one of these: {words}.', {
      name: name.slice(0, shownLengthMax),
      words: known.join(', '),
    }),
  )

/** A button gives every value as text. */
export function readValue(
  name: string,
  schema: Schema<unknown>,
  value: unknown,
  formatter: LocalizedFormatter,
): unknown {
  if (accepts(schema, value)) return value
  const text = typeof value === 'string' ? value : (JSON.stringify(value) ?? '')
  const type = schema.domain?.type
  if (type === 'choice' || type === 'boolean') return parseValue(name, schema, text)
  return parseTypedText(text, name, schema, { formatter, t: formatter.t })
}

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
