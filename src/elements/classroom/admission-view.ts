// The instructor's controls for who may join the class, and under which names.

import { html, nothing, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import type { Admission } from '../../network/room/roster/roster-state.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'
import { studentNameOf } from '../../services/classroom/student-names.ts'
import { animalsIn } from '../shared/animal-names.ts'

const admissionMessages: Record<Admission, ReturnType<typeof msg>> = {
  open: msg('Admit automatically'),
  ask: msg('Ask me first'),
  locked: msg('Lock the class'),
}

export function renderAdmission(session: ClassSession, t: Translator): TemplateResult {
  const { roster, lesson } = session
  const choose = (event: Event) => session.setAdmission((event.target as HTMLSelectElement).value as Admission)
  const options = Object.entries(admissionMessages).map(
    ([admission, message]) =>
      html`<option value=${admission} .selected=${admission === roster.admission}>${t(message)}</option>`,
  )
  const waiting = repeat(
    roster.waiting.map(({ id, name }) => ({ id, name: studentNameOf(lesson, id, name) })),
    ({ id }) => id,
    ({ id, name }) => html`<div class="row" role="group" aria-label=${name}><span>${name}</span>
      <button type="button" @click=${() => session.admit(id)}>${t('Admit')}</button>
      <button type="button" @click=${() => roster.remove(id)}>${t('Deny')}</button></div>`,
  )
  const admitAll = () => {
    for (const { id } of roster.waiting) session.admit(id)
  }
  const chooseNaming = (event: Event) =>
    session.change({ generatedNameStems: (event.target as HTMLInputElement).checked ? animalsIn(t) : [] })
  return html`<label>${t('New students')}<select name="admission" @change=${choose}>${options}</select></label>
    <div aria-live="polite">${roster.waiting.length === 0 ? nothing : html`<div class="waiting">${waiting}</div>`}</div>
    ${roster.waiting.length < 2 ? nothing : html`<p><button type="button" @click=${admitAll}>${t('Admit all')}</button></p>`}
    <label class="check"><input type="checkbox" .checked=${lesson.generatedNameStems.length > 0} @change=${chooseNaming} />
      ${t('Use generated names only')}</label>`
}
