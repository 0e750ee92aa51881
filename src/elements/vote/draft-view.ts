// The form for starting a vote: the question, the options, the voters and any practice traitors.

import { html, nothing, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { Translator } from '../../locales/translator.ts'
import type { RoomPeer } from '../../network/room/room.ts'

export type NamedMember = Pick<RoomPeer, 'id' | 'name'>

export interface DraftView {
  readonly t: Translator
  /** Set by the element's attribute. */
  readonly hasQuestion: boolean
  /** This page comes first. */
  readonly members: readonly NamedMember[]
  readonly excludedVoters: ReadonlySet<string>
  readonly traitorsMax: number
  readonly isStarting: boolean
  readonly toggleVoter: (event: Event) => void
  readonly start: (event: SubmitEvent) => void
}

export function renderDraft(view: DraftView): TemplateResult {
  const { t, members, isStarting } = view
  const others = members.slice(1)
  return html`<form @submit=${view.start}>
    ${
      view.hasQuestion
        ? nothing
        : html`<div class="fields">
            <label>${t('Question')}<input name="question" required maxlength="120" autocomplete="off" /></label>
            <label>${t('Options')}<input name="options" maxlength="300" autocomplete="off" aria-describedby="options-hint" />
              <small id="options-hint">${t('Separated by commas. Without any: yes or no.')}</small></label>
          </div>`
    }
    <div><label class="check"><input type="checkbox" name="secret" aria-describedby="secret-hint" /> ${t('Keep the ballots closed until all have voted')}</label>
      <p id="secret-hint" class="quiet small">${t('Until then, nobody can see a choice. Then all ballots are opened, with names: everybody can see who chose what.')}</p></div>
    ${
      others.length === 0
        ? html`<p>${t('You are alone. Open this page on other laptops, in the same room.')}</p>`
        : html`<fieldset @change=${view.toggleVoter}><legend>${t('Who votes with you')}</legend>
            ${renderMembers('voter', others, id => !view.excludedVoters.has(id))}
            <p class="quiet small">${t('{liars, plural, =0 {With fewer than four laptops, a single one that lies can spoil the vote.} one {One laptop may lie or fail, and the result still holds.} other {{liars} laptops may lie or fail, and the result still holds.}}', { liars: view.traitorsMax })}</p></fieldset>
          <details><summary>${t('Practice with traitors')}</summary><fieldset aria-label=${t('Practice with traitors')} aria-describedby="practice-hint">
            <p id="practice-hint" class="quiet small">${t('These laptops vote twice: half of the others hear of one ballot, and half of the other. Can they change the result?')}</p>
            ${renderMembers('traitor', members, () => false)}</fieldset></details>`
    }
    <button class="primary" part="button" ?disabled=${isStarting || others.length === 0}>
      ${isStarting ? t('Waiting for the others…') : t('Start the vote')}</button>
  </form>`
}

function renderMembers(
  field: string,
  members: readonly NamedMember[],
  isChecked: (id: string) => boolean,
): TemplateResult {
  return html`<div class="row">${repeat(
    members,
    ({ id }) => id,
    ({ id, name }) =>
      html`<label class="check"><input type="checkbox" name=${field} value=${id} ?checked=${isChecked(id)} /> ${name}</label>`,
  )}</div>`
}
