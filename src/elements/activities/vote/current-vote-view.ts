// Renders a vote: a peer's ballot, the ballots committed so far, and finally the result.

import { html, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { CurrentVote } from '../../../services/voting/current-vote.ts'
import type { Election, Voter } from '../../../services/voting/election.ts'
import { renderPracticeNote, renderResult } from './result-view.ts'

export interface CurrentVoteViewOptions {
  readonly vote: CurrentVote
  readonly latecomers: readonly Voter[]
  readonly isImpersonated: boolean
  readonly isPresent: (member: PeerId) => boolean
  readonly t: Translator
  readonly language: string
  readonly join: () => void
  readonly save: () => void
  readonly leave: () => void
}

export interface ChoicesView extends Pick<Election, 'question' | 'options'> {
  readonly chosen: number | null
  readonly isDisabled: boolean
  readonly choose: (choice: number) => void
}

/** The buttons keep the focus while they are disabled, but lose it if another vote replaces the question under the user's fingers. */
export function renderChoices({ question, options, chosen, isDisabled, choose }: ChoicesView): TemplateResult {
  const buttons = options.map(
    (option, choice) =>
      html`<button type="button" class="choice" part="button" aria-pressed=${choice === chosen} aria-disabled=${isDisabled} @click=${() => isDisabled || choose(choice)}>${option}</button>`,
  )
  return html`<div class="row ballot" role="group" aria-labelledby="question">
    <b id="question">${question}</b>${keyed(JSON.stringify([question, options]), buttons)}
  </div>`
}

/** What has become of one peer's ballot, or how a latecomer can get one. */
export function renderBallotStatus({
  vote,
  t,
  isPresent,
  join,
  isTraitor = false,
}: Pick<CurrentVoteViewOptions, 'vote' | 't' | 'isPresent' | 'join'> & { readonly isTraitor?: boolean }):
  | TemplateResult
  | typeof nothing {
  const { election, ownChoice, phase } = vote
  const chair = nameOf(vote, election.chair)
  if (ownChoice !== null) {
    const option = election.options[ownChoice]!
    return html`<p>${isTraitor ? t('Sent conflicting ballots, and sees {option} as committed.', { option }) : t('Committed ballot: {option}.', { option })}</p>`
  }
  if (phase !== 'voting') return nothing
  if (vote.isSending) return html`<p>${t('The ballot is waiting to be committed.')}</p>`
  if (vote.hasSendingFailed)
    return html`<p class="warning" role="alert">${t('The ballot was not confirmed. Vote again: only the first one to arrive counts.')}</p>`
  if (vote.isVoter) return nothing
  if (!isPresent(election.chair))
    return html`<p>${t('Joined after the vote started. Only {chair} can admit voters, and is not connected.', { chair })}</p>`
  return html`<p>${t('Joined after the vote started. {chair} can admit more voters.', { chair })}</p>
    <button type="button" part="button" ?disabled=${vote.isLatecomer} @click=${join}>${t('Ask to vote')}</button>`
}

export function renderCurrentVote(options: Omit<CurrentVoteViewOptions, 'join'>): TemplateResult {
  const { vote, t, language } = options
  return html`${renderPracticeNote(vote.election, { t, language })}
    ${renderContradiction(options)}
    ${options.isImpersonated ? html`<p class="warning" role="alert">${t('You are on the electoral roll, but this page does not have your key. Either it was lost, or someone else can vote in your name. Tell the other voters.')}</p>` : nothing}
    ${vote.phase === 'closed' ? renderClosed(options) : renderOpen(options)}`
}

/** The result before the current vote. */
export function renderPreviousVote({
  vote,
  t,
  language,
  save,
}: Pick<CurrentVoteViewOptions, 'vote' | 't' | 'language' | 'save'>): TemplateResult {
  const { election, result, checkCode } = vote
  return html`<details class="previous" part="previous" ?open=${vote.provenTraitors.length > 0}>
    <summary>${t('Previous vote: {question}', { question: election.question })}</summary>
    ${renderPracticeNote(election, { t, language })}
    ${renderContradiction({ vote, t, language })}
    ${renderResult({ election, result, t, language })}
    <p class="small">${t('Check code: {code}', { code: checkCode })}</p>
    <button type="button" part="button" @click=${save}>${t('Save the result')}</button>
  </details>`
}

function renderContradiction({
  vote,
  t,
  language,
}: Pick<CurrentVoteViewOptions, 'vote' | 't' | 'language'>): TemplateResult | typeof nothing {
  if (vote.provenTraitors.length === 0) return nothing
  return html`<p class="warning" role="alert">${t('Do not trust this vote. {names} signed two conflicting versions of it.', { names: namesOf(vote, vote.provenTraitors, language) })}</p>`
}

export const namesOf = (vote: CurrentVote, ids: readonly PeerId[], language: string): string =>
  new Intl.ListFormat(language).format(ids.map(id => nameOf(vote, id)))

export const nameOf = ({ voters }: CurrentVote, id: PeerId): string =>
  voters.find(voter => voter.id === id)?.name ?? id.slice(-4)

function renderClosed({ vote, t, language, save, leave }: Omit<CurrentVoteViewOptions, 'join'>): TemplateResult {
  const { election, result, checkCode } = vote
  return html`${renderResult({ election, result, t, language })}
    <p class="small"><span>${t('Check code: {code}', { code: checkCode })}</span><br /><span class="quiet">${t('Peers and saved files with the same code have the same result.')}</span></p>
    <div class="row">
      <button type="button" part="button" @click=${save}>${t('Save the result')}</button>
      <button type="button" part="button" @click=${leave}>${t('Leave this vote')}</button>
    </div>`
}

/**
 * Users can always leave, because any member can start a vote and never end it. Latecomers are listed last, so that an
 * Admit button cannot appear where the chair is about to click.
 */
function renderOpen(options: Omit<CurrentVoteViewOptions, 'join'>): TemplateResult {
  const { vote, t, language, leave, latecomers } = options
  const { result, phase, election } = vote
  const missing = result.choices
    .filter(({ choice }) => choice === (phase === 'voting' ? 'none' : 'unopened'))
    .map(({ voter }) => voter.id)
  const names = namesOf(vote, missing, language)
  return html`${phase === 'opening' ? html`<p>${t('Voting has ended, and the voters are opening their ballots. The replicas wait 30 seconds for missing ones.')}</p>` : nothing}
    ${phase === 'voting' && election.isSecret ? html`<p class="quiet small">${t('Choices stay hidden until voting ends. After that, everyone can see who voted for what.')}</p>` : nothing}
    <p role="status">${t('Ballots committed: {count} of {all}.', { count: result.choices.filter(({ choice }) => choice !== 'none').length, all: result.choices.length })}
      ${missing.length === 0 ? nothing : html`<span class="quiet">${phase === 'voting' ? t('Not cast or not committed yet: {names}', { names }) : t('Missing: {names}', { names })}</span>`}</p>
    ${vote.isVoter && vote.ownChoice !== null ? renderEnding(options) : nothing}
    <div><button type="button" part="button" @click=${leave}>${t('Leave this vote')}</button></div>
    ${repeat(
      latecomers,
      ({ id, name }) => `${id} ${name}`, // a member can ask again with another name
      latecomer =>
        html`<div><button type="button" part="button" @click=${() => vote.admit(latecomer)}>${t('Let {name} vote', { name: latecomer.name })}</button></div>`,
    )}`
}

/** Other voters need this button only when the chair is away. It stays after a click, or a double click would hit “Leave”. */
function renderEnding({
  vote,
  t,
  isPresent,
}: Pick<CurrentVoteViewOptions, 'vote' | 't' | 'isPresent'>): TemplateResult | typeof nothing {
  const { chair } = vote.election
  if (!vote.isChair && isPresent(chair)) return nothing
  return html`<div>
    <button type="button" part="button" ?disabled=${vote.phase !== 'voting'} @click=${() => vote.end().catch(() => {})}>${t('End voting now')}</button>
    ${vote.isChair || vote.phase !== 'voting' ? nothing : html`<p class="quiet small">${t('{chair} started the vote and has left, so ending it takes a majority of the voters.', { chair: nameOf(vote, chair) })}</p>`}
  </div>`
}
