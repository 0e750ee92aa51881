// The Byzantine vote in a class. Until the instructor reveals the traitors, the projector numbers the replicas instead of naming them.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { GroupVote } from '../../../services/classroom/activities/group-vote.ts'
import type { ClassVoteSession } from '../../../services/classroom/activities/vote.ts'
import { toleranceOf } from '../../../services/voting/tolerance.ts'
import type { Content } from '../../activities/frame/content.ts'
import { renderOverview } from '../../activities/vote/overview.ts'
import { outcomeText } from '../../activities/vote/result-view.ts'
import { voteStyles } from '../../activities/vote/styles.ts'
import type { ActivityViews, StudentContext } from './activity-views.ts'

const styles = css`
  .faces { margin: 0; padding: 0; border: 0; }
  .faces legend { padding: 0 0 var(--space-2); }
  .faces select { flex: none; inline-size: 50%; }
`

export const views: ActivityViews<ClassVoteSession> = {
  styles: [voteStyles, styles],
  renderCard({ groupVote: model }, context) {
    if (model === null) return { main: nothing, details: nothing }
    const { t, peers, activity } = context
    const { vote, isTraitor, secondsLeft: seconds } = model
    const { n, f } = toleranceOf(vote?.committee.length ?? peers.members.length)
    // Students compare their screens after the vote, which must not give the traitor away.
    const isDisguised = vote?.phase === 'closed' && !activity.isRevealed
    const action = isTraitor && !isDisguised ? renderTreason(model, context) : renderBallot(model, context)
    return {
      main: html`<p id="question" class="long">${model.question.question}</p>${action}
        <div class="stack" role="status">${renderStatus(model, context)}
          ${activity.isRevealed ? renderRevelation(context) : nothing}</div>
        ${seconds > 0 ? html`<p class="quiet small" role="timer">${vote === null ? t('At most {seconds} s until the vote starts', { seconds }) : t('At most {seconds} s until voting ends', { seconds })}</p>` : nothing}`,
      details: html`<p>${t('Your device is a PBFT replica. With n = {n} replicas, the vote tolerates f = {f} traitors.', { n, f })}</p>
        ${vote?.phase === 'closed' ? html`<p>${t('Check code: {code}', { code: vote.checkCode })}</p>` : nothing}`,
    }
  },
  renderOverview,
}

function renderBallot(model: GroupVote, { activity }: StudentContext): TemplateResult {
  const isOpen = model.decision === null && !activity.hasVotingEnded && (model.vote?.phase ?? 'voting') === 'voting'
  return html`<div class="choices" role="group" aria-labelledby="question">${model.question.options.map(
    (option, choice) =>
      html`<button type="button" class="choice ${isOpen ? 'primary' : ''}" aria-pressed=${choice === model.decision?.choice}
        aria-disabled=${!isOpen} @click=${() => isOpen && model.decide({ choice, faces: [] })}>${option}</button>`,
  )}</div>`
}

function renderTreason(model: GroupVote, { t, peers, activity }: StudentContext): TemplateResult {
  const { traitors, isRevealed } = activity
  const honest = peers.members.map(({ id }) => id).filter(id => !traitors.includes(id))
  const options = [...model.question.options, t('Nothing', {}, 'ballot')]
  const role = html`<p class="result bad"><b>${t('You are a traitor.')}</b> ${isRevealed ? nothing : t('Your group does not know.')}</p>`
  if (model.decision !== null) {
    if (model.mustBeHonest)
      return html`${role}<p>${t('With classmates away, your group cannot tolerate a traitor, so your device follows the protocol.')}</p>`
    const sent = model.decision.faces.map(({ voter, face }) => `${peers.nameOf(voter)}: ${options[face ?? 2]}`)
    return html`${role}<p>${sent.length === 0 ? t('Time ran out, so each half of your group got a different ballot from you.') : sent.join(' · ')}</p>`
  }
  const send = (event: SubmitEvent) => {
    event.preventDefault()
    const fields = new FormData(event.target as HTMLFormElement)
    const faceOf = (voter: PeerId) => [0, 1, null][Number(fields.get(voter))] ?? null
    model.decide({ choice: 0, faces: honest.map(voter => ({ voter, face: faceOf(voter) })) })
  }
  const renderRow = (id: PeerId, row: number) => html`<label class="row"><span class="grow">${peers.nameOf(id)}</span>
    <select name=${id}>${options.map((option, index) => html`<option value=${index} ?selected=${index === row % 2}>${option}</option>`)}</select></label>`
  return html`${role}<form class="stack" @submit=${send}>
    <fieldset class="faces stack"><legend>${t('Which ballot does each peer get from you?')}</legend>${honest.map(renderRow)}</fieldset>
    <button class="primary">${t('Send')}</button>
  </form>`
}

function renderStatus({ vote, decision, hasQuorum }: GroupVote, { t }: StudentContext): Content {
  const box = (style: string, title: string, text: string) =>
    html`<p class="result ${style}"><b>${title}</b><br>${text}</p>`
  const stalled = t('Too few of your group are connected. The vote continues when they return.')
  if (vote === null)
    return decision === null
      ? nothing
      : html`<p class="quiet">${hasQuorum ? t('The vote starts when your group has chosen.') : stalled}</p>`
  const { choices } = vote.result
  const count = choices.filter(({ choice }) => choice !== 'none').length
  const progress = t('Ballots committed: {count} of {all}.', { count, all: choices.length })
  if (vote.provenTraitors.length > 0)
    return box('bad', t('Do not trust this vote'), t('Too many traitors got two conflicting results signed.'))
  if (vote.phase === 'closed')
    return box(
      '',
      outcomeText(vote.election, vote.result, t),
      `${count < choices.length ? `${progress} ` : ''}${t('Compare screens. Does your whole group have this result?')}`,
    )
  return box('neutral', t('Voting…'), hasQuorum ? progress : `${progress} ${stalled}`)
}

function renderRevelation({ t, peers, activity }: StudentContext): TemplateResult {
  const traitors = peers.members.map(({ id }) => id).filter(id => activity.traitors.includes(id))
  const values = { count: traitors.length, names: peers.listOf(traitors) }
  return html`<p class="revelation"><b>${t('{count, plural, =0 {Your group had no traitor.} one {The traitor was {names}.} other {The traitors were {names}.}}', values)}</b></p>`
}
