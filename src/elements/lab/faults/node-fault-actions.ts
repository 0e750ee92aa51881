// Lists the faults that can be injected into a node as labeled actions.

import type { PeerId } from '../../../engine/core/ids.ts'
import { msg } from '../../../engine/core/text.ts'
import type { ByzantineAction } from '../../../engine/faults/byzantine-action.ts'
import type { Fault } from '../../../engine/faults/fault.ts'
import type { Attacks } from '../../../lab/define-lab.ts'
import { protocolOptionsOf } from '../../../lab/experiment.ts'
import {
  type FaultInjection,
  isIsolated,
  isolationFaults,
  reconnectionFaults,
  traitorFaults,
} from '../../../lab/interactive/inject-faults.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import { mayInjectAll } from '../../../lab/permitted-faults.ts'
import type { Translator } from '../../../locales/translator.ts'

export interface NodeFaultAction extends FaultInjection {
  readonly label: string
  /** Shown at the top level of the node menu instead of under "More". */
  readonly isCommon?: true
}

const clockSkewMs = 1_000
/** The clock runs at half its speed. */
const slowClockPerMillion = -500_000
const slowdownMs = 50

/** The actions that apply to the node's current status and that the user is allowed to take. */
export const nodeFaultActions = (session: LabSession, node: PeerId, t: Translator): readonly NodeFaultAction[] =>
  permitted(session, actionsOn(session, node, t))

const permitted = ({ run }: LabSession, actions: readonly NodeFaultAction[]): readonly NodeFaultAction[] =>
  actions.filter(({ faults }) => mayInjectAll(run, faults))

function actionsOn(session: LabSession, node: PeerId, t: Translator): readonly NodeFaultAction[] {
  const { status, isHonest } = session.replayedNode(node)
  if (status === 'down')
    return [common(t('Restart node'), { type: 'restart', node }), ...removalActions(session, node, t)]
  const silent: ByzantineAction = { type: 'silent', message: null, to: null }
  return [
    common(t('Crash node'), { type: 'crash', node, disk: 'synced' }),
    status === 'paused'
      ? common(t('Resume node'), { type: 'resume', node })
      : common(t('Pause node'), { type: 'pause', node }),
    ...removalActions(session, node, t),
    isolationAction(session, node, t),
    common(t('Run clock at half speed'), { type: 'drift', node, perMillion: slowClockPerMillion }),
    ...traitorActions(session, node, t),
    rare(t('Crash and erase disk'), { type: 'crash', node, disk: 'lost' }),
    rare(t('Skew clock by +1 s'), { type: 'skew', node, byMs: clockSkewMs }),
    rare(t('Skew clock by −1 s'), { type: 'skew', node, byMs: -clockSkewMs }),
    rare(t('Slow down processing'), { type: 'slow', node, byMs: slowdownMs }),
    ...(isHonest ? [rare(t('Omit outgoing messages'), { type: 'byzantine', node, actions: [silent] })] : []),
  ]
}

const common = (label: string, ...faults: readonly Fault[]): NodeFaultAction => ({ label, faults, isCommon: true })
const rare = (label: string, ...faults: readonly Fault[]): NodeFaultAction => ({ label, faults })

/** A closed or silent tab's node stays a member, so a protocol that needs all members waits until it is removed. */
function removalActions(session: LabSession, node: PeerId, t: Translator): readonly NodeFaultAction[] {
  const belongsToParticipant = session.isLive && session.lab.onRealPeers?.hasNodePerParticipant === true
  const isAway = belongsToParticipant && session.replayedNode(node).status !== 'up'
  return isAway ? [common(t('Remove from cluster'), { type: 'leave', node })] : []
}

const isolationAction = (session: LabSession, node: PeerId, t: Translator): NodeFaultAction =>
  isIsolated(session, node)
    ? common(t('Reconnect node'), ...reconnectionFaults(session, node))
    : common(t('Isolate node'), ...isolationFaults(node))

/** Offered only in labs about Byzantine faults, even beyond the number that the protocol tolerates. */
function traitorActions(session: LabSession, node: PeerId, t: Translator): readonly NodeFaultAction[] {
  const { lab, members } = session
  if (!session.replayedNode(node).isHonest) return [common(t('Make honest'), { type: 'byzantine', node, actions: [] })]
  const attacks = lab.attacksOn?.(node, session.replayedNode(node).node)
  if (attacks !== undefined) return attackActions(attacks, members, t)
  const faults = traitorFaults(session, node)
  return faults.length === 0 ? [] : [{ ...common(t('Make Byzantine'), ...faults), isFromStart: true }]
}

/** The named Byzantine behaviors that the lab offers for this node. */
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

const attackLabels = {
  makeTraitor: msg('Make Byzantine'),
  surround: msg('Surround with Sybil nodes'),
}

const attackActions = (attacks: Attacks, members: readonly PeerId[], t: Translator): readonly NodeFaultAction[] =>
  (['makeTraitor', 'surround'] as const)
    .filter(
      name =>
        attacks[name].length > 0 && !attacks[name].some(fault => fault.type === 'join' && members.includes(fault.node)),
    )
    .map(name => common(t(attackLabels[name]), ...attacks[name]))
