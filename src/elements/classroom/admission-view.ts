// The instructor's controls for who may join the class.

import { html, nothing, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import type { Admission } from '../../network/roster/roster-state.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'

const admissionMessages: Record<Admission, ReturnType<typeof msg>> = {
  open: msg('Join right away'),
  ask: msg('Wait until I admit them'),
  locked: msg('Cannot join'),
}

export function renderAdmission(session: ClassSession, t: Translator): TemplateResult {
  const { roster } = session
  const choose = (event: Event) => session.setAdmission((event.target as HTMLSelectElement).value as Admission)
  const options = Object.entries(admissionMessages).map(
    ([admission, message]) =>
      html`<option value=${admission} .selected=${admission === roster.admission}>${t(message)}</option>`,
  )
  const waiting = repeat(
    roster.waiting,
    ({ id }) => id,
    ({ id, name }) => html`<div class="row" role="group" aria-label=${name}><span>${name}</span>
      <button type="button" @click=${() => session.admit(id)}>${t('Admit')}</button>
      <button type="button" @click=${() => roster.remove(id)}>${t('Turn away')}</button></div>`,
  )
  return html`<label>${t('New students')}<select name="admission" @change=${choose}>${options}</select></label>
    <div aria-live="polite">${roster.waiting.length === 0 ? nothing : html`<div class="waiting">${waiting}</div>`}</div>`
}
