// Reads the `activity: vote` steps of lessons that were written before the vote's challenge replaced that activity in classes.

import { accepts } from '../../engine/core/codec.ts'
import { bool, enumOf, intBetween, list, type Schema, textOf } from '../../engine/core/schema.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { msg } from '../../engine/core/text.ts'
import { parseValue, SettingError } from '../activities/definition.ts'
import { groupsSetting } from '../activities/groups-setting.ts'
import type { GameNumber } from '../challenges/challenge.ts'
import { optionBytesMax, questionBytesMax } from '../voting/limits.ts'

interface StepFields {
  /** Returns null if the step has no such line. */
  parse<Value>(name: string, parse: (text: string) => Value): Value | null
}

const defaults = {
  groups: groupsSetting.default as number,
  question: '',
  choices: [] as readonly string[],
  traitors: 1,
}

export class VoteSteps {
  #latest = { index: -Infinity, settings: defaults }

  /** The game that replaces the vote that this step starts. Null if the step only continues the previous step's vote. */
  read(fields: StepFields, index: number, isRestart: boolean): { game: GameNumber; texts: readonly string[] } | null {
    const read = <Value>(name: string, schema: Schema<Value>) =>
      fields.parse(name, text => parseValue(name, schema, text))
    const previous = !isRestart && this.#latest.index === index - 1 ? this.#latest.settings : null
    const inherited = previous ?? defaults
    const settings = {
      groups: read('groups', groupsSetting.schema) ?? inherited.groups,
      question: read('question', textOf(questionBytesMax)) ?? inherited.question,
      choices: fields.parse('choices', parseChoices) ?? inherited.choices,
      traitors: read('traitors', intBetween(0, 3)) ?? inherited.traitors,
    }
    // These are still accepted, but a challenge has no use for them.
    read('fault', enumOf('partition', 'crash'))
    read('reveal', bool)
    read('end-voting', bool)
    this.#latest = { index, settings }
    if (deepEqual(settings, previous)) return null
    return { game: settings.traitors < 2 ? 1 : 2, texts: [settings.question, ...settings.choices] }
  }
}

function parseChoices(typed: string): readonly string[] {
  const values = typed.split(',').map(value => value.trim())
  if (new Set(values).size === 2 && !values.includes('') && accepts(list(textOf(optionBytesMax), 2), values))
    return values
  throw new SettingError(
    msg('“{name}” needs two short, different values with a comma between them.', { name: 'choices' }),
  )
}
