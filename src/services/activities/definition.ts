// An activity declares its settings, actions and events once. Its element's attributes, methods and events, the keys of a
// lesson step, the instructor's controls, the Embed dialog and the reference tables are all derived from that declaration.

import { accepts } from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { type Fields, type Infer, type RecordOf, type Schema, textOf } from '../../engine/core/schema.ts'
import { msg, type Text } from '../../engine/core/text.ts'
import { english } from '../../locales/translator.ts'

/** An activity runs among a page's peers, or among the students of a class. */
export type Venue = 'page' | 'class'

export interface Setting<Value = any> {
  readonly schema: Schema<Value>
  readonly default: Value
  readonly classDefault?: Value
  /** For the reference, in English. */
  readonly description: string
  /** The setting means nothing in the other venue, where it always has its default. */
  readonly only?: Venue
  /** It can change while the activity runs. Changing any other setting starts the activity again. */
  readonly isLive?: true
  /** Gives the setting a control. A choice also needs `choiceLabels`. */
  readonly label?: Text
  readonly choiceLabels?: Readonly<Record<string, Text>>
  /** For a value that `parseValue` cannot read. It throws a `SettingError`. */
  readonly parse?: (name: string, text: string) => Value
}

/** An element has a method for each action, and a button can name it in its `command` attribute. */
export interface Action {
  readonly description: string
  /** A button's `value` is the first of these. */
  readonly parameters: Fields
  /** Makes parameters optional. */
  readonly defaults?: Readonly<Record<string, unknown>>
  /** What the method's promise resolves to. */
  readonly result?: Fields
}

/** What an instructor has done to a run of an activity, apart from injecting faults. @public */
export interface ClassState {
  /** The student whose turn it is. */
  readonly starter: PeerId | null
}

/** Something that only an instructor can do, with a button or with `NAME: yes` in a lesson step. */
interface ClassAction {
  readonly description: string
  readonly label: Text
  /** `pickOther` chooses a random student whose node is up, if there is another one. */
  effect(state: ClassState, pickOther: (student: PeerId | null) => PeerId | undefined): Partial<ClassState>
}

interface ActivityEvent {
  readonly description: string
  readonly detail: Fields
}

export interface ActivityDefinition {
  /** Identifies the activity to other members and in lessons. Its element is `swarm-KIND`. */
  readonly kind: string
  readonly title: Text
  /** The lab that explains its protocol. */
  readonly lab: string
  /** How the names of its protocol's channels start. The Network view treats other channels as background traffic. */
  readonly channelPrefixes: readonly string[]
  /** IDs of the glossary terms that its captions explain. */
  readonly terms: readonly string[]
  /** Whether students write text that their classmates see. */
  readonly hasFreeText: boolean
  readonly settings: Readonly<Record<string, Setting>>
  /** One peer performs each of these. */
  readonly actions: Readonly<Record<string, Action>>
  /** Words that an author can use in place of a peer's name, each with its description. */
  readonly roles?: Readonly<Record<string, string>>
  readonly classActions: Readonly<Record<string, ClassAction>>
  /** The element dispatches each one as `swarm-NAME`. */
  readonly events: Readonly<Record<string, ActivityEvent>>
}

export const defineActivity = <const Definition extends ActivityDefinition>(definition: Definition): Definition =>
  definition

export type SettingsOf<Definition extends ActivityDefinition> = {
  readonly [Name in keyof Definition['settings']]: Infer<Definition['settings'][Name]['schema']>
}

export type ParametersOf<Definition extends ActivityDefinition, Name extends keyof Definition['actions']> = RecordOf<
  Definition['actions'][Name]['parameters']
>

export type ResultOf<
  Definition extends ActivityDefinition,
  Name extends keyof Definition['actions'],
> = Definition['actions'][Name] extends { readonly result: infer Result extends Fields } ? RecordOf<Result> : unknown

export type EventsOf<Definition extends ActivityDefinition> = {
  readonly [Name in keyof Definition['events']]: RecordOf<Definition['events'][Name]['detail']>
}

/** Actions and events refer to peers by the names that people see. */
export const peerName = textOf(256)

/** The settings that apply in the venue. */
export const settingsIn = ({ settings }: ActivityDefinition, venue: Venue): [name: string, setting: Setting][] =>
  Object.entries(settings).filter(([, { only = venue }]) => only === venue)

export const defaultOf = <Value>(setting: Setting<Value>, venue: Venue): Value =>
  (venue === 'class' ? setting.classDefault : undefined) ?? setting.default

export const defaultSettingsOf = <Definition extends ActivityDefinition>(definition: Definition, venue: Venue) =>
  Object.fromEntries(
    Object.entries(definition.settings).map(([name, setting]) => [name, defaultOf(setting, venue)]),
  ) as SettingsOf<Definition>

/** A setting or a parameter is invalid. */
export class SettingError extends Error {
  override readonly name: string = 'SettingError'
  /** The message, for translation. */
  readonly text: Text

  constructor(text: Text) {
    super(english(text))
    this.text = text
  }
}

/** An action is valid, but is impossible at the moment or has failed. A reader who pressed its button sees the text. */
export class ActionError extends SettingError {
  override readonly name = 'ActionError'
}

/** Validates an action's parameters, and fills in its defaults. Any of them may be given as text, as a button does. */
export function checkParameters(name: string, action: Action, given: unknown): Record<string, any> {
  const { parameters, defaults = {} } = action
  const names = Object.keys(parameters)
  const words = names.join(', ')
  if (typeof given !== 'object' || given === null || Array.isArray(given))
    throw new SettingError(
      msg('“{action}” takes one object, such as {example}.', { action: name, example: exampleOf(names) }),
    )
  const unknown = Object.keys(given).find(key => !names.includes(key))
  if (unknown !== undefined)
    throw new SettingError(
      names.length === 0
        ? msg('“{action}” takes no parameters.', { action: name })
        : msg('“{action}” has no parameter named “{name}”. It takes these: {words}.', {
            action: name,
            name: unknown.slice(0, 40),
            words,
          }),
    )
  const read = (key: string, schema: Schema<unknown>): unknown => {
    const value: unknown = Reflect.get(given, key)
    if (value !== undefined && value !== defaults[key])
      return accepts(schema, value) ? value : parseValue(key, schema, formatSetting(value))
    if (key in defaults) return defaults[key]
    throw new SettingError(msg('“{action}” needs the parameter “{name}”.', { action: name, name: key }))
  }
  return Object.fromEntries(Object.entries(parameters).map(([key, schema]) => [key, read(key, schema)]))
}

const exampleOf = ([first]: readonly string[]): string => (first === undefined ? '{}' : `{ ${first}: … }`)

/** Reads what an author wrote in an attribute or a lesson. Throws a `SettingError` that says what is allowed. */
export const parseSetting = <Value>(name: string, setting: Setting<Value>, text: string): Value =>
  setting.parse ? setting.parse(name, text) : parseValue(name, setting.schema, text)

/** The inverse of `parseSetting`. */
export function formatSetting(value: unknown): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no'
  const items = [value].flat()
  return items.some(item => typeof item === 'object' && item !== null) ? JSON.stringify(value) : items.join(', ')
}

export function parseValue<Value>(name: string, schema: Schema<Value>, text: string): Value {
  const check = (value: unknown, problem: Text): Value => {
    if (accepts(schema, value)) return value as Value
    throw new SettingError(problem)
  }
  const oneOf = (words: readonly string[]) =>
    msg('“{name}” must be one of these: {words}.', { name, words: words.join(', ') })
  const { domain } = schema
  switch (domain?.type) {
    case 'integer':
      return check(
        /^\d+$/.test(text) ? Number(text) : null,
        msg('“{name}” must be a whole number from {min} to {max}.', { name, min: domain.low, max: domain.high }),
      )
    case 'choice':
      return check(text, oneOf(domain.choices))
    case 'boolean':
      return check(/^(yes|true)$/.test(text) || (/^(no|false)$/.test(text) ? false : null), oneOf(['yes', 'no']))
    default:
      return check(text, msg('The value of “{name}” is too long.', { name }))
  }
}
