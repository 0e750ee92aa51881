// A field for the text that a student sends to the class. It becomes a list of presets if the instructor allows no typing.

import { html, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { Lesson } from '../../../services/classroom/lesson.ts'

export const renderTextField = ({ mayType }: Lesson, presets: readonly string[], suggested: string): unknown =>
  mayType
    ? html`<input name="text" required maxlength="60" autocomplete="off" value=${suggested}>`
    : keyed(
        suggested,
        html`<select name="text">${presets.map((text): TemplateResult => html`<option ?selected=${text === suggested}>${text}</option>`)}</select>`,
      )

/** Returns a form's submit listener, which passes on the value of its field. */
export const onSubmit =
  (name: string, send: (value: string) => unknown) =>
  (event: SubmitEvent): void => {
    event.preventDefault()
    const form = event.target as HTMLFormElement
    send(String(new FormData(form).get(name)))
  }
