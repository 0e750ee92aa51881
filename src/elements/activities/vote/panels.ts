// The vote's panels: the form for a new question, the table of PBFT rounds, and the results that can be saved.

import { html, nothing, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { CardContext } from '../../../services/activities/scene.ts'
import { proposalText } from '../../../services/activities/vote/captions.ts'
import {
  agreementPhases,
  type Phase,
  type Round,
  type VoteSummary,
  viewChangePhases,
} from '../../../services/activities/vote/summary.ts'
import type { VoteModel } from '../../../services/activities/vote/vote-model.ts'
import type { CurrentVote } from '../../../services/voting/current-vote.ts'
import { downloadFile } from '../../shared/download-file.ts'
import { renderProblem } from './card.ts'
import { renderResult } from './result-view.ts'

export interface DraftContext extends CardContext {
  /** Whether the element's attribute fixes the question. */
  readonly hasQuestion: boolean
  readonly canStart: boolean
  start(fields: FormData): void
}

export function renderDraft(model: VoteModel, context: DraftContext): TemplateResult {
  const { t, peers, hasQuestion, canStart, start } = context
  const { others, invitees } = model
  const submit = (event: SubmitEvent) => {
    event.preventDefault()
    start(new FormData(event.target as HTMLFormElement))
  }
  const renderVoter = (id: PeerId) =>
    html`<label class="check"><input type="checkbox" .checked=${live(invitees.includes(id))}
      @change=${({ target }: Event) => model.setInvited(id, (target as HTMLInputElement).checked)}>${peers.nameOf(id)}</label>`
  return html`<form class="draft stack" @submit=${submit}>
    ${
      hasQuestion
        ? nothing
        : html`<label class="field">${t('Question')}<input name="question" required maxlength="120" autocomplete="off"></label>
          <label class="field">${t('Options')}<input name="options" maxlength="300" autocomplete="off" aria-describedby="options-hint"></label>
          <p id="options-hint" class="quiet small">${t('Separate them with commas. The default is yes or no.')}</p>`
    }
    <div><label class="check"><input type="checkbox" name="secret" aria-describedby="secret-hint">${t('Secret ballot')}</label>
      <p id="secret-hint" class="quiet small">${t('Choices stay hidden until voting ends. After that, everyone can see who voted for what.')}</p></div>
    ${others.length === 0 ? nothing : html`<fieldset><legend>${t('Other voters')}</legend>${repeat(others, id => id, renderVoter)}</fieldset>`}
    ${renderProblem(model, context)}
    <div><button class="primary" ?disabled=${!canStart || model.isStarting || others.length === 0}>${t('Start the vote')}</button></div>
  </form>`
}

export function renderRounds(
  summary: VoteSummary,
  context: CardContext,
  replay: (round: Round) => void,
): TemplateResult {
  const { t, peers } = context
  const renderRound = (round: Round) => {
    const { view, primary, sequenceNumber, messages, versions } = round
    const countOf = (phase: Phase) => messages.filter(message => message.phase === phase).length
    const proposals = versions.map(({ proposal }) => proposalText(proposal, summary.vote.options, context))
    const cells =
      sequenceNumber === 0
        ? html`<th scope="row">${view}</th><td>${peers.nameOf(primary)}</td><td>${t('View change')}</td>
          <td colspan="3">${viewChangePhases.map(phase => `${countOf(phase)} ${phase}`).join(', ')}</td>`
        : html`<th scope="row">${view}, ${sequenceNumber}</th><td>${peers.nameOf(primary)}</td>
          <td>${proposals.join(' / ')}${versions.length > 1 ? html` <strong class="equivocation">${t('Equivocation')}</strong>` : nothing}</td>
          ${agreementPhases.map(phase => html`<td class="number">${countOf(phase)}</td>`)}`
    return html`<tr>${cells}<td><button type="button" class="plain" @click=${() => replay(round)}>${t('Replay')}</button></td></tr>`
  }
  return html`<table class="rounds">
    <thead><tr>
      <th scope="col">${t('View, sequence number')}</th><th scope="col">${t('Primary')}</th><th scope="col">${t('Proposal')}</th>
      ${agreementPhases.map(phase => html`<th scope="col">${phase}</th>`)}<td></td>
    </tr></thead>
    <tbody>${summary.rounds.map(renderRound)}</tbody>
  </table>`
}

export function renderResults({ session: { vote, previousVote } }: VoteModel, t: Translator): TemplateResult {
  return html`${vote?.phase === 'closed' ? renderFinished(vote, t) : html`<p class="quiet">${t('The result appears here when a vote ends.')}</p>`}
    ${
      previousVote === null
        ? nothing
        : html`<details class="previous" part="previous" ?open=${previousVote.provenTraitors.length > 0}>
          <summary>${t('Previous vote: {question}', { question: previousVote.election.question })}</summary>
          ${renderFinished(previousVote, t)}
        </details>`
    }`
}

export function renderFinished(vote: CurrentVote, t: Translator): TemplateResult {
  const names = vote.voters.filter(({ id }) => vote.provenTraitors.includes(id)).map(({ name }) => name)
  return html`<div class="stack">
    ${names.length === 0 ? nothing : html`<p class="result bad">${t('Do not trust this vote. {names} signed two conflicting versions of it.', { names: new Intl.ListFormat(t.language).format(names) })}</p>`}
    ${renderResult(vote, t)}
    <p class="quiet small">${t('Peers and saved files with the same code have the same result.')}</p>
    <div><button type="button" @click=${() => save(vote, t)}>${t('Save the result')}</button></div>
  </div>`
}

async function save({ record, election }: CurrentVote, t: Translator): Promise<void> {
  const { resultFileText } = await import('../../../services/voting/vote-result.ts')
  const date = new Date(election.startedMs).toISOString().slice(0, 10)
  downloadFile(`${t('vote')}-${date}.json`, new Blob([resultFileText(record!)], { type: 'application/json' }))
}
