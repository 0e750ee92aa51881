// A calculator's inputs: how each is read from an attribute, and written back for the Embed dialog.

import { intBetween } from '../../engine/core/schema.ts'
import type { Text } from '../../engine/core/text.ts'
import { formatSetting, parseValue, SettingError } from '../../services/activities/definition.ts'

export interface Input<Value = any> {
  readonly default: Value
  /** Throws a `SettingError` that says what is allowed. */
  parse(name: string, text: string): Value
  format(value: Value): string
}

export type Inputs = Readonly<Record<string, Input>>
export type ValuesOf<Its extends Inputs> = { readonly [Name in keyof Its]: Its[Name]['default'] }

export const numberInput = (low: number, high: number, initial: number): Input<number> => ({
  default: initial,
  parse: (name, text) => parseValue(name, intBetween(low, high), text.trim()),
  format: formatSetting,
})

/** An input that is missing or invalid has its default. */
export function readInputs<Its extends Inputs>(
  inputs: Its,
  givenFor: (name: string) => unknown,
): { readonly values: ValuesOf<Its>; readonly problems: readonly Text[] } {
  const problems: Text[] = []
  const read = (name: string, input: Input): unknown => {
    const given = givenFor(name) ?? null
    try {
      return given === null ? input.default : input.parse(name, `${given}`)
    } catch (error) {
      if (!(error instanceof SettingError)) throw error
      problems.push(error.text)
      return input.default
    }
  }
  const values = Object.fromEntries(Object.entries(inputs).map(([name, input]) => [name, read(name, input)]))
  return { values: values as ValuesOf<Its>, problems }
}

/** Leaves out the inputs that have their default. */
export function attributesOfInputs<Its extends Inputs>(inputs: Its, values: ValuesOf<Its>): Record<string, string> {
  const changed = Object.entries(inputs).filter(
    ([name, input]) => input.format(values[name]) !== input.format(input.default),
  )
  return Object.fromEntries(changed.map(([name, input]) => [name, input.format(values[name])]))
}
