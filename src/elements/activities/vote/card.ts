// One voter's card: the question and its options, what has become of the ballot, and whether the voter is a traitor.

import { html, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { live } from 'lit/directives/live.js'
import { repeat } from 'lit/directives/repeat.js'
import type { CardContext } from '../../../services/activities/scene.ts'
import type { Question, VoteModel } from '../../../services/activities/vote/vote-model.ts'
import type { CurrentVote } from '../../../services/voting/current-vote.ts'
import { optionsMax } from '../../../services/voting/limits.ts'
import type { Card, Content } from '../frame/content.ts'
import { outcomeText } from './result-view.ts'

export interface VoteCardContext extends CardContext {
  /** Whether a click on an option may start a vote if none is open. */
  readonly canStart: boolean
  readonly firstQuestion: Question
  /** Further controls, such as a button that opens a panel. */
  readonly extras?: Content
}

export function renderCard(model: VoteModel, context: VoteCardContext): Card {
  const { t } = context
  const { vote } = model.session
  const question = model.nextQuestion(context.firstQuestion)
  const toggle = ({ target }: Event) => model.setTraitor((target as HTMLInputElement).checked)
  return {
    main: renderBallot(model, question, context.canStart),
    details: html`${renderProblem(model, context)}
      <div class="ballot-status stack" role="status">${vote === null ? nothing : renderStatus(model, vote, context)}</div>
      <label class="check"><input type="checkbox" .checked=${live(model.isTraitor())} @change=${toggle}>${t('Be a traitor')}</label>
      ${renderPreset(model, question, context)}
      ${context.extras ?? nothing}
      ${vote === null ? nothing : renderLatecomers(model, vote, context)}`,
  }
}

/** The buttons keep the focus while they are disabled, but lose it if another vote replaces the question under the user's fingers. */
function renderBallot(model: VoteModel, asked: Question, canStart: boolean): TemplateResult {
  const { question, options } = asked
  const isEnabled = model.canCast || (canStart && model.isFree && !model.isStarting && model.others.length > 0)
  const choose = async (choice: number) => {
    if (model.presetChoice !== null) model.setPresetChoice(choice)
    if (model.canCast || (await model.start(asked))) await model.cast(choice)
  }
  const renderOption = (option: string, choice: number) =>
    html`<button type="button" class="choice ${isEnabled ? 'primary' : ''}" aria-pressed=${choice === model.session.vote?.ownChoice}
      aria-disabled=${!isEnabled} @click=${() => isEnabled && choose(choice)}>${option}</button>`
  return html`<p id="question" class=${question.length > 20 ? 'long' : ''}>${question}</p>
    <div class="choices" role="group" aria-labelledby="question">${keyed(JSON.stringify([question, options]), options.map(renderOption))}</div>`
}

function renderPreset(model: VoteModel, { options }: Question, { t }: CardContext): Content {
  const { presetChoice } = model
  if (presetChoice === null) return nothing
  const select = ({ target }: Event) => model.setPresetChoice((target as HTMLSelectElement).selectedIndex)
  return html`<label class="row preset">${t('Next ballot')} <select class="grow" @change=${select}>
    ${options.map((option, index) => html`<option .selected=${live(index === presetChoice % options.length)}>${option}</option>`)}
  </select></label>`
}

/** Why this peer's vote did not start. */
export function renderProblem({ problem }: VoteModel, { t, peers }: CardContext): Content {
  if (problem === null) return nothing
  if (problem.type === 'tooManyOptions') return alert(t('A vote can have {max} options at most.', { max: optionsMax }))
  if (problem.type === 'longOption') return alert(t('Shorten this option: “{option}”', { option: problem.option }))
  return alert(
    problem.members.length === 0
      ? t('The vote did not start, because another one is starting or still open. Try again.')
      : t(
          'The vote did not start. These peers are in another vote or were invited too often: {names}. Try again in a minute, or start without them.',
          { names: peers.listOf(problem.members) },
        ),
  )
}

const alert = (text: string): TemplateResult => html`<p class="problem small" role="alert">${text}</p>`

function renderStatus(model: VoteModel, vote: CurrentVote, context: CardContext): TemplateResult {
  const { t } = context
  const impersonation = t(
    'You are on the electoral roll, but this page does not have your key. Either it was lost, or someone else can vote in your name. Tell the other voters.',
  )
  return html`${vote.isImpersonated(model.id) ? alert(impersonation) : nothing}${renderOutcome(model, vote, context)}`
}

function renderOutcome(model: VoteModel, vote: CurrentVote, { t, peers }: CardContext): Content {
  const { election, result, phase, ownChoice, provenTraitors, checkCode } = vote
  const box = (style: string, title: string, text: string) =>
    html`<div class="result ${style}"><b>${title}</b><br><span class="small">${text}</span></div>`
  if (provenTraitors.length > 0)
    return box(
      'bad',
      t('Do not trust this vote'),
      t('{names} signed conflicting results.', { names: peers.listOf(provenTraitors) }),
    )
  if (phase === 'closed') {
    const code = checkCode.slice(0, 9)
    const note =
      election.traitors.length > 0
        ? t('With traitors. Check code: {code}', { code })
        : t('Check code: {code}', { code })
    return box('', outcomeText(election, result, t), note)
  }
  const count = result.choices.filter(({ choice }) => choice !== 'none').length
  const progress = t('Ballots committed: {count} of {all}.', { count, all: result.choices.length })
  if (ownChoice !== null) {
    const isTraitor = election.traitors.includes(model.id)
    const note = isTraitor ? t('A traitor sends two conflicting ballots, and either can win.') : progress
    return box('neutral', t('Committed ballot: {option}.', { option: election.options[ownChoice]! }), note)
  }
  if (vote.hasSendingFailed)
    return alert(t('The ballot was not confirmed. Vote again: only the first one to arrive counts.'))
  if (vote.isVoter) return box('neutral', vote.isSending ? t('Ballot sent') : t('No ballot yet'), progress)
  const chair = peers.nameOf(election.chair)
  if (!model.canReach(election.chair))
    return html`<p class="small">${t('Joined after the vote started. Only {chair} can admit voters, and is not connected.', { chair })}</p>`
  const join = () => void model.session.join().catch(() => {}) // the chair has left
  return html`<p class="small">${t('Joined after the vote started. {chair} can admit more voters.', { chair })}</p>
    <button type="button" ?disabled=${vote.isLatecomer || phase !== 'voting'} @click=${join}>${t('Ask to vote')}</button>`
}

/** These come last, so that a button cannot appear where the chair is about to click. */
function renderLatecomers({ session }: VoteModel, vote: CurrentVote, { t }: CardContext): unknown {
  return repeat(
    vote.phase === 'voting' ? session.latecomers : [],
    ({ id, name }) => `${id} ${name}`, // a member can ask again with another name
    latecomer =>
      html`<button type="button" @click=${() => vote.admit(latecomer).catch(() => {})}>${t('Let {name} vote', { name: latecomer.name })}</button>`,
  )
}
