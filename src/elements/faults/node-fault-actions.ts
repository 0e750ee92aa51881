// Faults that can be injected into a node, as labelled actions.

import type { PeerId } from '../../engine/core/ids.ts'
import { msg } from '../../engine/core/text.ts'
import type { ByzantineAction } from '../../engine/faults/byzantine-action.ts'
import type { Fault } from '../../engine/faults/fault.ts'
import { isLinkCut, linkKey } from '../../engine/faults/network-conditions.ts'
import type { Attacks } from '../../lab/define-lab.ts'
import { protocolOptionsOf } from '../../lab/experiment.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import type { LocalizedFormatter } from '../../lab/localized-formatter.ts'
import { mayInjectAll } from '../../lab/permitted-faults.ts'
import type { Translator } from '../../locales/translator.ts'

export interface NodeFaultAction {
  readonly label: string
  readonly faults: readonly Fault[]
  /** One of the few that most readers want. */
  readonly isCommon?: true
  /** It takes effect at the beginning of the run, because later everything may have been said. */
  readonly isFromStart?: true
}

const clockSkewMs = 1_000
/** The clock runs at half its speed. */
const slowClockPerMillion = -500_000
const slowdownMs = 50

/** The actions that apply to the node's current status, and that the reader may take. */
export const nodeFaultActions = (session: LabSession, node: PeerId, t: Translator): readonly NodeFaultAction[] =>
  permitted(session, actionsOn(session, node, t))

const permitted = ({ run }: LabSession, actions: readonly NodeFaultAction[]): readonly NodeFaultAction[] =>
  actions.filter(({ faults }) => mayInjectAll(run, faults))

function actionsOn(session: LabSession, node: PeerId, t: Translator): readonly NodeFaultAction[] {
  const { status, isHonest } = session.replayedNode(node)
  if (status === 'down')
    return [common(t('Start it again'), { type: 'restart', node }), ...removalActions(session, node, t)]
  const silent: ByzantineAction = { type: 'silent', message: null, to: null }
  return [
    common(t('Crash it'), { type: 'crash', node, disk: 'synced' }),
    status === 'paused'
      ? common(t('Wake it up'), { type: 'resume', node })
      : common(t('Put it to sleep'), { type: 'pause', node }),
    ...removalActions(session, node, t),
    isolationAction(session, node, t),
    common(t('Give it a slow clock'), { type: 'drift', node, perMillion: slowClockPerMillion }),
    ...traitorActions(session, node, t),
    rare(t('Crash it and lose its disk'), { type: 'crash', node, disk: 'lost' }),
    rare(t('Set its clock forward by a second'), { type: 'skew', node, byMs: clockSkewMs }),
    rare(t('Set its clock back by a second'), { type: 'skew', node, byMs: -clockSkewMs }),
    rare(t('Slow it down'), { type: 'slow', node, byMs: slowdownMs }),
    ...(isHonest ? [rare(t('Keep it from sending'), { type: 'byzantine', node, actions: [silent] })] : []),
  ]
}

const common = (label: string, ...faults: readonly Fault[]): NodeFaultAction => ({ label, faults, isCommon: true })
const rare = (label: string, ...faults: readonly Fault[]): NodeFaultAction => ({ label, faults })

/** A closed or silent tab's node stays a member, so a protocol that needs all members waits until it is removed. */
function removalActions(session: LabSession, node: PeerId, t: Translator): readonly NodeFaultAction[] {
  const belongsToParticipant = session.isLive && session.lab.onRealPeers?.hasNodePerParticipant === true
  const isAway = belongsToParticipant && session.replayedNode(node).status !== 'up'
  return isAway ? [common(t('Go on without it'), { type: 'leave', node })] : []
}

/** A node that a partition isolates returns with the whole network. */
function isolationAction({ history, position, members }: LabSession, node: PeerId, t: Translator): NodeFaultAction {
  const conditions = history.networkConditionsAt(position)
  const links = [
    { from: node, to: null },
    { from: null, to: node },
  ]
  const isIsolated = members.every(
    other => other === node || (isLinkCut(conditions, node, other) && isLinkCut(conditions, other, node)),
  )
  if (!isIsolated || members.length === 1)
    return common(t('Cut it off'), ...links.map(link => ({ type: 'cut', ...link }) as const))
  const { cuts, groups } = conditions
  return groups === null && links.every(({ from, to }) => cuts.has(linkKey(from, to)))
    ? common(t('Connect it again'), ...links.map(link => ({ type: 'mend', ...link }) as const))
    : common(t('Connect it again'), { type: 'heal' })
}

/** Only where the protocol is about traitors, even if there are too many for it. One tells each of the others something else. */
function traitorActions(session: LabSession, node: PeerId, t: Translator): readonly NodeFaultAction[] {
  const { lab, members } = session
  if (!session.replayedNode(node).isHonest)
    return [common(t('Make it honest again'), { type: 'byzantine', node, actions: [] })]
  const attacks = lab.attacksOn?.(node, session.replayedNode(node).node)
  if (attacks !== undefined) return attackActions(attacks, members, t)
  const faults = traitorFaults(session, node)
  return faults.length === 0 ? [] : [{ ...common(t('Make it a traitor'), ...faults), isFromStart: true }]
}

/** The kinds of traitors that a node can become. */
export function adversaryActions(
  session: LabSession,
  node: PeerId,
  formatter: LocalizedFormatter,
): readonly NodeFaultAction[] {
  const { lab, members, run, history } = session
  const { status, isHonest } = session.replayedNode(node)
  if (lab.adversaries === undefined || status === 'down' || !isHonest) return []
  const options = protocolOptionsOf(lab, run.header)
  const latencyMs = history.networkConditionsAt(0).everywhere.highMs
  const actions = Object.entries(lab.adversaries({ node, members, options, latencyMs })).map(
    ([name, faults]): NodeFaultAction => ({
      label: formatter.name(`adversary.${name}`),
      faults,
      isFromStart: true,
    }),
  )
  return permitted(session, actions)
}

/** They make a node lie; none where the protocol is not about traitors. */
export function traitorFaults(session: LabSession, node: PeerId): readonly Fault[] {
  const { lab, members } = session
  const attacks = lab.attacksOn?.(node, session.replayedNode(node).node)
  if (attacks !== undefined) return attacks.makeTraitor
  const lies = lab.explorationBounds?.byzantineActions?.(node) ?? []
  if (lies.length === 0) return []
  const others = members.filter(member => member !== node)
  const actions = others.flatMap((to, index) => lies[index % lies.length]!.map(lie => ({ ...lie, to })))
  return [{ type: 'byzantine', node, actions }]
}

const attackLabels = {
  makeTraitor: msg('Make it a traitor'),
  surround: msg('Surround it with false nodes'),
}

const attackActions = (attacks: Attacks, members: readonly PeerId[], t: Translator): readonly NodeFaultAction[] =>
  (['makeTraitor', 'surround'] as const)
    .filter(
      name =>
        attacks[name].length > 0 && !attacks[name].some(fault => fault.type === 'join' && members.includes(fault.node)),
    )
    .map(name => common(t(attackLabels[name]), ...attacks[name]))

/** False if one of the faults is not possible any more. */
export function injectFaults(
  session: LabSession,
  { faults, isFromStart }: Pick<NodeFaultAction, 'faults' | 'isFromStart'>,
): boolean {
  const { atMs } = session
  if (isFromStart) session.goTo(0)
  const isDone = faults.every(fault => session.perform({ type: 'fault', fault }))
  if (isFromStart) session.play(atMs)
  return isDone
}
