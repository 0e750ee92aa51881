// Renders a running vote: this page's ballot, who has voted, and finally the result.

import { html, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Translator } from '../../locales/translator.ts'
import type { CurrentVote } from '../../services/voting/current-vote.ts'
import type { Voter } from '../../services/voting/election.ts'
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
  /** Starts over with another question. */
  readonly repeat: () => void
  readonly leave: () => void
}

export function renderCurrentVote(options: CurrentVoteViewOptions): TemplateResult {
  const { vote, t, language } = options
  const { election, phase } = vote
  const names = (ids: readonly PeerId[]) => namesOf(vote, ids, language)
  return html`<h2 id="title">${election.question}</h2>
    ${renderPracticeNote(election, { t, language })}
    ${renderContradiction(options)}
    ${options.isImpersonated ? html`<p class="warning" role="alert">${t('You are on the list of voters, but this page does not have your key. Either it was lost, or somebody else can vote in your name. Tell the others.')}</p>` : nothing}
    ${phase === 'closed' ? renderClosed(options) : renderOpen(options, names)}`
}

/** The result before the current vote. */
export function renderPreviousVote({
  vote,
  t,
  language,
  save,
}: Pick<CurrentVoteViewOptions, 'vote' | 't' | 'language' | 'save'>): TemplateResult {
  const { election, result, checkCode } = vote
  return html`<details class="previous" part="previous" ?open=${vote.provenTraitors.length > 0}><summary>${election.question}</summary>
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
  return html`<p class="warning" role="alert">${t('There are two conflicting versions of this vote, and both are signed. {names} signed both: too many laptops lie. Do not trust this vote.', { names: namesOf(vote, vote.provenTraitors, language) })}</p>`
}

const namesOf = (vote: CurrentVote, ids: readonly PeerId[], language: string): string =>
  new Intl.ListFormat(language).format(ids.map(id => nameOf(vote, id)))

const nameOf = ({ voters }: CurrentVote, id: PeerId): string => voters.find(voter => voter.id === id)?.name ?? id

function renderClosed({ vote, t, language, save, repeat, leave }: CurrentVoteViewOptions): TemplateResult {
  const { election, result, checkCode, traitorsMax } = vote
  const hasToleratedTraitors = election.traitors.length > 0 && election.traitors.length <= traitorsMax
  return html`${renderResult({ election, result, t, language })}
    ${hasToleratedTraitors ? html`<p>${t('A traitor sends two different ballots. The honest laptops have agreed to count at most one of them: compare their check codes.')}</p>` : nothing}
    <p class="small">${t('Check code: {code}', { code: checkCode })}<br /><span class="quiet">${t('All who vote see the same code. It is also in the saved file.')}</span></p>
    <div class="row">
      <button type="button" class="primary" part="button" @click=${save}>${t('Save the result')}</button>
      <button type="button" part="button" @click=${repeat}>${t('Another vote')}</button>
      <button type="button" part="button" @click=${leave}>${t('Leave this vote')}</button>
    </div>`
}

/**
 * Users can always leave, because any member can start a vote and never end it. Latecomers are listed last, so that an
 * Admit button cannot appear where the chair is about to click.
 */
function renderOpen(options: CurrentVoteViewOptions, names: (ids: readonly PeerId[]) => string): TemplateResult {
  const { vote, t, isPresent, leave, latecomers } = options
  const { result, committee, quorum, phase } = vote
  const missing = result.choices.filter(({ choice }) => choice === (phase === 'voting' ? 'none' : 'unopened'))
  const presentCount = committee.filter(isPresent).length
  return html`${phase === 'opening' ? html`<p>${t('The voting is over. The ballots are being opened. The laptops wait about half a minute for missing ones.')}</p>` : renderBallot(options)}
    <div role="status">
      <p>${t('{count} of {all} have voted.', { count: result.choices.filter(({ choice }) => choice !== 'none').length, all: result.choices.length })}
        ${missing.length === 0 ? nothing : html`<span class="quiet">${t('Missing: {names}', { names: names(missing.map(({ voter }) => voter.id)) })}</span>`}</p>
      ${presentCount < quorum ? html`<p class="warning">${t('The vote waits: {needed} of the laptops that count must be here, and {present} {present, plural, one {is} other {are}}. It goes on when they open this page again.', { present: presentCount, needed: quorum })}</p>` : nothing}
    </div>
    ${vote.isVoter && vote.ownChoice !== null ? renderEnding(options) : nothing}
    <div><button type="button" part="button" @click=${leave}>${t('Leave this vote')}</button></div>
    ${repeat(
      latecomers,
      ({ id, name }) => `${id} ${name}`, // a member can ask again with another name
      latecomer =>
        html`<div><button type="button" part="button" @click=${() => vote.admit(latecomer)}>${t('Let {name} vote', { name: latecomer.name })}</button></div>`,
    )}`
}

function renderBallot({ vote, t, isPresent, join }: CurrentVoteViewOptions): TemplateResult {
  const { election, ownChoice, isVoter, isLatecomer, isSending } = vote
  const chair = nameOf(vote, election.chair)
  if (!isVoter && !isPresent(election.chair))
    return html`<p>${t('This vote began before you came.')} ${t('Only {chair} can admit you, and is not here now.', { chair })}</p>`
  if (!isVoter)
    return html`<p>${t('This vote began before you came.')} ${t('{chair} started the vote, and can admit you.', { chair })}</p>
      <button type="button" class="primary" part="button" ?disabled=${isLatecomer} @click=${join}>${t('Ask to vote')}</button>`
  if (ownChoice !== null) return html`<p>${t('You chose {option}.', { option: election.options[ownChoice]! })}</p>`
  const send = (event: SubmitEvent) => {
    event.preventDefault()
    const choice = Number(new FormData(event.target as HTMLFormElement).get('choice'))
    vote.vote(choice).catch(() => {}) // the form says so
  }
  const choices = election.options.map(
    (option, index) =>
      html`<label class="choice"><input type="radio" name="choice" value=${index} required /> ${option}</label>`,
  )
  // The chair can replace the vote: a selection must not carry over to the next one.
  return html`<form @submit=${send}>
    <fieldset ?disabled=${isSending} aria-labelledby="title">${keyed(vote.id, choices)}</fieldset>
    ${election.isSecret ? html`<p class="quiet small">${t('Until then, nobody can see a choice. Then all ballots are opened, with names: everybody can see who chose what.')}</p>` : nothing}
    <button class="primary" part="button" ?disabled=${isSending}>${t('Vote', {}, 'verb')}</button>
    ${isSending ? html`<p role="status">${t('The others are writing down your ballot.')}</p>` : nothing}
    ${vote.hasSendingFailed ? html`<p class="warning" role="alert">${t('Your ballot was not confirmed. Vote again: only the first one that arrives counts.')}</p>` : nothing}
  </form>`
}

/** Other voters need this button only when the chair is away. It stays after a click, or a double click would hit “Leave”. */
function renderEnding({ vote, t, isPresent }: CurrentVoteViewOptions): TemplateResult | typeof nothing {
  const { chair } = vote.election
  if (!vote.isChair && isPresent(chair)) return nothing
  return html`<div>
    <button type="button" part="button" ?disabled=${vote.phase !== 'voting'} @click=${() => vote.end()}>${t('Count without the missing')}</button>
    ${vote.isChair || vote.phase !== 'voting' ? nothing : html`<p class="quiet small">${t('{chair} started the vote and can end it. Without {chair}, more than half of you can.', { chair: nameOf(vote, chair) })}</p>`}
  </div>`
}
