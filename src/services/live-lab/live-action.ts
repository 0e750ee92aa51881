// Carries a main action through a live run. A tab that joins restarts the run, which would discard the action. So the action
// waits until the next run is ready for it, and is repeated there if such a restart interrupts it.

import type { PeerId } from '../../engine/core/ids.ts'
import {
  type ActionResult,
  appliesToRun,
  performMainAction,
  targetsOf,
  undoingFaultOf,
} from '../../lab/interactive/perform-main-action.ts'
import { type SentRequest, statusOf } from '../../lab/interactive/send-request.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import type { MainAction } from '../../lab/main-action.ts'
import { sleep } from '../../network/base/async/sleep.ts'
import type { ActionReport } from './action-feed.ts'
import type { LiveLabSession } from './live-lab-session.ts'

/** Enough for a tab to join or for a few elections. */
const waitMsMax = 15_000
const pollMs = 100

export interface ActionProgress {
  readonly session: LabSession
  readonly result: ActionResult | 'pending'
}

export interface LiveActionOptions {
  readonly user: string
  restart(traitor: PeerId | null): Promise<void>
  /** What to tell the reader. */
  onProgress(progress: ActionProgress): void
  /** What to tell the other participants. */
  onReport(report: ActionReport): void
}

export async function performLiveAction(
  live: LiveLabSession,
  action: MainAction,
  options: LiveActionOptions,
): Promise<void> {
  // The next run starts without faults, so there is no reason to hold back a repair.
  if (isUndoing(action, live.session) || ('fault' in action && action.fault === 'restart'))
    return await performAndReport(live, action, options)

  while (live.session.isLive && appliesToRun(action, live.session.run)) {
    const { session } = live
    const isReady = () =>
      !live.isRunEnding && live.isRunUnderWay && atEnd(session, () => targetsOf(action, session).length > 0)
    if (!isReady()) {
      options.onProgress({ session, result: 'pending' })
      await waitUntil(() => !session.isLive || isReady())
      if (!session.isLive) continue
    }
    // Another press has injected the same fault in the meantime, and this one must not undo it.
    if (isUndoing(action, session)) return options.onProgress({ session, result: true })
    await performAndReport(live, action, options)
    await waitUntil(() => !live.isRunEnding)
    // A restart resets every node, so repeating the action cannot apply it twice.
    if (live.session === session || !live.isAutomaticRun) return
  }
}

/** Resolves when the action has an outcome or its run has ended. */
async function performAndReport(
  live: LiveLabSession,
  action: MainAction,
  { user, restart, onProgress, onReport }: LiveActionOptions,
): Promise<void> {
  const { session } = live
  const step = atEnd(session, () => undoingFaultOf(action, session))?.type ?? 'perform'
  const report = (status: Pick<ActionReport, 'node' | 'outcome'>) =>
    onReport({ action: session.lab.mainActions!.indexOf(action), step, ...status })
  let traitor = null as PeerId | null
  const result = performMainAction(action, { session, user, restartLive: node => (traitor = node) })
  onProgress({ session, result })
  if (traitor !== null) {
    await restart(traitor)
    // A traitor's report belongs to the run that it starts.
    if (!session.isLive && !live.isAutomaticRun) report({ node: traitor, outcome: 'injected' })
  } else if (result === true) report({ node: nodeOfLatestFault(session) ?? session.members[0]!, outcome: 'injected' })
  else if (result !== false) {
    report(decisiveStatusOf(result, session))
    while (session.isLive && decisiveStatusOf(result, session).outcome === 'waiting') await sleep(pollMs)
    if (session.isLive) report(decisiveStatusOf(result, session))
  }
}

function decisiveStatusOf(requests: readonly SentRequest[], session: LabSession) {
  const statuses = requests.map(sent => ({
    node: sent.action.node,
    outcome: statusOf(sent, session)?.type ?? ('unknown' as const),
  }))
  return (
    statuses.find(({ outcome }) => outcome === 'waiting') ??
    statuses.find(({ outcome }) => outcome !== 'answered') ??
    statuses[0]!
  )
}

function nodeOfLatestFault({ run }: LabSession): PeerId | null {
  const latest = run.actions.at(-1)?.action
  if (latest?.type !== 'fault') return null
  const { fault } = latest
  return 'node' in fault ? fault.node : fault.type === 'cut' ? fault.from : null
}

const isUndoing = (action: MainAction, session: LabSession): boolean =>
  atEnd(session, () => undoingFaultOf(action, session)) !== null

/** Reads the run's latest state, and leaves a reader who is looking at its past where they are. */
function atEnd<T>(session: LabSession, read: () => T): T {
  if (session.isAtEnd) return read()
  const { position } = session
  session.goTo(session.history.length)
  const value = read()
  session.goTo(position)
  return value
}

async function waitUntil(isDone: () => boolean): Promise<void> {
  for (let waitedMs = 0; waitedMs < waitMsMax && !isDone(); waitedMs += pollMs) await sleep(pollMs)
}
