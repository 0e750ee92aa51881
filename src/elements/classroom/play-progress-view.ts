// Shows how "Play the node" is going in a class: when the next timer fires, who has a question, and who made a mistake.

import { html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../engine/core/ids.ts'
import { displayNamesOf } from '../../lab/display-names.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { LocalizedFormatter } from '../../lab/localized-formatter.ts'
import type { LabTexts } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import type { ClassCluster } from '../../services/classroom/class-cluster.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'
import { isHandedBack } from '../../services/classroom/lesson.ts'
import { awaitedNodesOf, isBeforeFirstQuestion } from '../../services/classroom/node-player.ts'
import type { PlayProgress } from '../../services/classroom/play-progress.ts'
import { nodeNamesOf } from '../lab/node-owners.ts'

/** For a student's seat, or their row in a group's card. */
export function renderProgress(progress: PlayProgress | null, t: Translator): TemplateResult | typeof nothing {
  if (progress === null) return nothing
  const { isWaiting, answerCount: count, wrongCount } = progress
  const score =
    wrongCount > 0
      ? html`<span class="progress wrong">${t('{wrong} of {count} incorrect', { wrong: wrongCount, count })}</span>`
      : html`<span class="progress">${t('{right} of {count} correct', { right: count, count })}</span>`
  return html`${isWaiting ? html`<span class="progress asked">${t('question waiting')}</span>` : nothing} ${count > 0 ? score : nothing}`
}

/** Counts down to the earliest timer of these nodes. Returns null if none is running. */
export function nextTimerText(
  session: LabSession,
  nodes: readonly PeerId[],
  ignoredTimers: readonly string[],
  formatter: LocalizedFormatter,
  t: Translator,
): string | null {
  const running = nodes.map(node => session.replayedNode(node)).filter(({ status }) => status === 'up')
  const [next] = running
    .flatMap(({ timers }) => timers)
    .filter(({ timer }) => !ignoredTimers.includes(timer.type))
    .sort((left, right) => left.dueAtMs - right.dueAtMs)
  if (next === undefined) return null
  const seconds = Math.max(0, Math.ceil((next.dueAtMs - session.atMs) / 1000))
  return t('Next timer: {timer} in {seconds} s.', { timer: formatter.name(next.timer.type), seconds })
}

export function renderPlayStatus(
  run: ClassCluster | null,
  {
    session,
    labTexts,
    t,
  }: { readonly session: ClassSession; readonly labTexts: LabTexts | null; readonly t: Translator },
): TemplateResult | typeof nothing {
  if (run === null || labTexts === null || !run.attributes.isPlayed) return nothing
  const names = nodeNamesOf(run, run.cluster.members, t)
  const awaited = awaitedNodesOf(run, session).map(node => names.get(node) ?? node)
  const countdown = () => {
    const formatter = new LocalizedFormatter(displayNamesOf(run.lab), labTexts.t)
    return run.session && nextTimerText(run.session, run.session.members, run.uneventfulTimers, formatter, t)
  }
  const status = isBeforeFirstQuestion(run, session)
    ? html`<p class="news" role="timer">${t('No student has had a question yet.')} ${countdown()}</p>`
    : html`<p class="news" role="status">${awaited.length === 0 ? t('No node is waiting for an answer.') : t('Waiting for an answer from {nodes}.', { nodes: new Intl.ListFormat(t.language).format(awaited) })}</p>`
  const choices = run.cluster.nodes
    .filter(({ isBot, peer }) => !isBot && !session.lesson.instructors.includes(peer))
    .map(
      ({
        id,
        peer,
      }) => html`<label class="check"><input type="checkbox" .checked=${isHandedBack(session.lesson, run.runId, peer)}
        @change=${(event: Event) => session.handBack(peer, (event.target as HTMLInputElement).checked)} /> ${names.get(id)}</label>`,
    )
  return html`<div class="play-status">${status}
    ${session.isLeading ? html`<details class="small"><summary>${t('Let the protocol decide for…')}</summary><div class="row">${choices}</div></details>` : nothing}</div>`
}
