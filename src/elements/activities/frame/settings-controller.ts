// Turns an element's properties into its activity's settings, and back into attributes for the Embed dialog.

import type { LitElement, PropertyDeclaration, ReactiveController } from 'lit'
import { deepEqual } from '../../../engine/core/state-value.ts'
import type { Text } from '../../../engine/core/text.ts'
import { english } from '../../../locales/translator.ts'
import {
  type ActivityDefinition,
  defaultSettingsOf,
  formatSetting,
  parseSetting,
  type Setting,
  SettingError,
  settingsIn,
} from '../../../services/activities/definition.ts'

type Settings = Readonly<Record<string, any>>

export function propertyFor({ schema: { domain } }: Setting): PropertyDeclaration {
  return { type: domain?.type === 'boolean' ? Boolean : domain?.type === 'integer' ? Number : String }
}

/** Leaves out the settings that have their default. */
export function attributesFor(definition: ActivityDefinition, settings: Settings): Record<string, string> {
  const changed = settingsIn(definition, 'page').filter(
    ([name, setting]) => !deepEqual(settings[name], setting.default),
  )
  return Object.fromEntries(
    changed.map(([name]) => [name, settings[name] === true ? '' : formatSetting(settings[name])]),
  )
}

export class SettingsController implements ReactiveController {
  /** An invalid property counts as its default. */
  values: Settings
  problems: readonly Text[] = []
  readonly #host: LitElement
  readonly #definition: ActivityDefinition
  readonly #changed: (changes: Settings) => void

  /** `changed` gets only the settings whose property has changed, because a visitor may have changed the others. */
  constructor(host: LitElement, definition: ActivityDefinition, changed: (changes: Settings) => void) {
    this.#host = host
    this.#definition = definition
    this.#changed = changed
    this.values = defaultSettingsOf(definition, 'page')
    host.addController(this)
  }

  /** Identifies the settings that take a new session. */
  get instance(): string {
    const fixed = settingsIn(this.#definition, 'page').filter(([, { isLive }]) => !isLive)
    return JSON.stringify(fixed.map(([name]) => this.values[name]))
  }

  /** The settings that the author has chosen, apart from `autoplay`, which is no part of the swarm's state. */
  get chosen(): [name: string, value: unknown][] {
    return settingsIn(this.#definition, 'page')
      .filter(([name, setting]) => this.#host.hasAttribute(name) || !deepEqual(this.values[name], setting.default))
      .filter(([name]) => name !== 'autoplay')
      .map(([name]) => [name, this.values[name]])
  }

  hostUpdate(): void {
    const reported = this.problems
    this.problems = []
    const changes = settingsIn(this.#definition, 'page')
      .map(([name, setting]) => [name, this.#read(name, setting)] as const)
      .filter(([name, value]) => !deepEqual(value, this.values[name]))
    for (const problem of this.problems.filter(one => !reported.some(other => deepEqual(one, other)))) {
      const detail = { message: english(problem) }
      this.#host.dispatchEvent(new CustomEvent('swarm-error', { detail, bubbles: true, composed: true }))
    }
    if (changes.length === 0) return
    this.values = { ...this.values, ...Object.fromEntries(changes) }
    this.#changed(Object.fromEntries(changes))
  }

  #read(name: string, setting: Setting): unknown {
    try {
      return parseSetting(name, setting, formatSetting(Reflect.get(this.#host, name) ?? setting.default))
    } catch (error) {
      if (!(error instanceof SettingError)) throw error
      this.problems = [...this.problems, error.text]
      return setting.default
    }
  }
}
