// Finds what a student's node has received and done, and the lab's actions that the student can perform on it.

import type { PeerId } from '../../engine/core/ids.ts'
import { mainActionsOf, type RequestAction } from '../../lab/interactive/perform-main-action.ts'
import { leadersOf } from '../../lab/interactive/send-request.ts'
import type { LabSession } from '../../lab/interactive/session.ts'

const messagesShownMax = 4
const eventsShownMax = 3
/** A message that repeats within this time keeps its place in the list, so that heartbeats do not reshuffle it. */
const repeatMs = 3000

export interface ReceivedMessage {
  /** Identifies the sender and the type. */
  readonly key: string
  readonly from: PeerId
  readonly message: { readonly type: string }
  readonly atMs: number
}

/** The latest message of each type from each sender, newest first, so that heartbeats cannot crowd out the rest. */
export function recentMessagesOf({ history, atMs: nowMs }: LabSession, node: PeerId): readonly ReceivedMessage[] {
  const latest = new Map<string, ReceivedMessage>()
  for (const event of history.events) {
    if (event.type !== 'step' || event.node !== node || event.input.type !== 'message') continue
    const [{ from, message }, { atMs }] = [event.input, event]
    const key = `${from} ${message.type}`
    if (atMs - (latest.get(key)?.atMs ?? atMs) > repeatMs) latest.delete(key)
    latest.set(key, { key, from, message, atMs })
  }
  const listed = [...latest.values()].reverse()
  // All recent messages rank equally, or a leader's many followers would keep displacing each other.
  const rank = ({ atMs }: ReceivedMessage) => Math.min(atMs, nowMs - repeatMs)
  const newest = listed.toSorted((left, right) => rank(right) - rank(left)).slice(0, messagesShownMax)
  return listed.filter(received => newest.includes(received))
}

/** What the node has announced most recently, newest first, as far as the lab has sentences for it. */
export function recentEventsOf({ history, lab }: LabSession, node: PeerId): readonly { readonly type: string }[] {
  const recent: { readonly type: string }[] = []
  for (let index = history.length - 1; index >= 0 && recent.length < eventsShownMax; index--) {
    const event = history.events[index]!
    if (event.type !== 'step' || event.node !== node) continue
    const emitted = event.effects.flatMap(effect => (effect.type === 'emit' ? [effect.event] : []))
    recent.push(...emitted.filter(({ type }) => lab.eventTexts?.[type] !== undefined).reverse())
  }
  return recent.slice(0, eventsShownMax)
}

/** A request that students send as clients has a form of its own. */
const nodeActionsOf = (session: LabSession): readonly RequestAction[] =>
  mainActionsOf(session).flatMap(action => ('request' in action && action.asClient === undefined ? [action] : []))

/** The main actions that send a request to a single node, restricted to the student's own. Faults are the instructor's. */
export const ownActionsOf = (session: LabSession): readonly RequestAction[] =>
  nodeActionsOf(session)
    .flatMap(action => (action.onOwnNode ?? [{}]).map(own => ({ ...action, ...own })))
    .flatMap(action => ((action.nodeCount ?? 1) === 1 ? [{ ...action, isPersonal: true as const }] : []))

/** A bot that becomes the leader has nobody to send it requests, so the student whose device runs it gets its actions. */
export function botActionsOf(session: LabSession): readonly { readonly bot: PeerId; readonly action: RequestAction }[] {
  const bots = leadersOf(session).filter(node => session.hostOf(node)?.isBot && session.hostOf(node)?.isYou)
  const actions = nodeActionsOf(session).filter(
    action => !action.isPersonal && session.lab.requestForms?.[action.request]?.leaderKnownTo,
  )
  return bots.flatMap(bot => actions.map(action => ({ bot, action: { ...action, target: (_, id) => id === bot } })))
}
