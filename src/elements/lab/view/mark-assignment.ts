// Assigns visual marks to message types and roles, and keeps them stable for as long as a run is shown.

import type { LabSession } from '../../../lab/interactive/session.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import {
  isKnownRole,
  type MessageTypeMark,
  messageTypeMarks,
  type RoleMark,
  roleMark,
} from './role-and-message-marks.ts'

export class MarkAssignment {
  #schema: unknown = null
  #formatter: LocalizedFormatter | null = null
  #messageTypeMarks: ReadonlyMap<string, MessageTypeMark> = new Map()
  readonly #roleMarks = new Map<string, RoleMark>()
  #unknownRoles: readonly string[] = []

  messageTypeMarksOf({ history }: LabSession, formatter: LocalizedFormatter): ReadonlyMap<string, MessageTypeMark> {
    const { schema } = history.protocol
    if (schema !== this.#schema || formatter !== this.#formatter) {
      this.#schema = schema
      this.#formatter = formatter
      this.#messageTypeMarks = messageTypeMarks(Object.keys(schema.messages), formatter.name)
      this.#roleMarks.clear()
      this.#unknownRoles = []
    }
    return this.#messageTypeMarks
  }

  roleMarkOf(name: string | null): RoleMark | null {
    if (name === null) return null
    const known = this.#roleMarks.get(name)
    if (known !== undefined) return known
    if (!isKnownRole(name)) this.#unknownRoles = [...this.#unknownRoles, name]
    const mark = roleMark(name, this.#unknownRoles, this.#formatter?.role)
    this.#roleMarks.set(name, mark)
    return mark
  }
}
