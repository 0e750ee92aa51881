// The form for starting a vote on the user's own question, with its options and voters.

import { html, nothing, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { Translator } from '../../../locales/translator.ts'
import type { RoomPeer } from '../../../network/room/room.ts'

export interface DraftView {
  readonly t: Translator
  /** Whether the element's attribute fixes the question. */
  readonly hasQuestion: boolean
  readonly others: readonly Pick<RoomPeer, 'id' | 'name'>[]
  readonly excludedVoters: ReadonlySet<string>
  readonly isDisabled: boolean
  readonly toggleVoter: (event: Event) => void
  readonly start: (event: SubmitEvent) => void
}

export function renderDraft(view: DraftView): TemplateResult {
  const { t, others, hasQuestion } = view
  return html`<details class="draft"><summary>${hasQuestion ? t('Vote settings') : t('Ask your own question')}</summary>
    <form @submit=${view.start}>
      ${
        hasQuestion
          ? nothing
          : html`<div class="fields">
              <label>${t('Question')}<input name="question" required maxlength="120" autocomplete="off" /></label>
              <label>${t('Options')}<input name="options" maxlength="300" autocomplete="off" aria-describedby="options-hint" />
                <small id="options-hint">${t('Separate them with commas. The default is yes or no.')}</small></label>
            </div>`
      }
      <div><label class="check"><input type="checkbox" name="secret" aria-describedby="secret-hint" /> ${t('Secret ballot')}</label>
        <p id="secret-hint" class="quiet small">${t('Choices stay hidden until voting ends. After that, everyone can see who voted for what.')}</p></div>
      <fieldset @change=${view.toggleVoter} ?hidden=${others.length === 0}><legend>${t('Other voters')}</legend>
        <div class="row">${repeat(
          others,
          ({ id }) => id,
          ({ id, name }) =>
            html`<label class="check"><input type="checkbox" value=${id} ?checked=${!view.excludedVoters.has(id)} /> ${name}</label>`,
        )}</div></fieldset>
      <button class="primary" part="button" ?disabled=${view.isDisabled}>${t('Start the vote')}</button>
    </form>
  </details>`
}
