// The kinds of traitors among which a reader can choose, from the lies of one protocol.

import type { PeerId } from '../../core/ids.ts'
import { type ByzantineAction, byzantineDelayMsMax } from '../../faults/byzantine-action.ts'
import type { Fault } from '../../faults/fault.ts'
import type { Adversaries, AdversarySetting } from '../../lab/define-lab.ts'
import { delay, lieToClients, silence } from './scenarios.ts'

type Actions = readonly ByzantineAction[]

export interface ProtocolLies {
  /** Proposes another request, and votes for it. */
  readonly otherRequest: Actions
  /** The message of the leader, and how long it may hold that back without being replaced. */
  readonly slowLeader: { readonly message: string; readonly delayMs: number }
  readonly wrongDigests: Actions
  readonly replays: Actions
  /** With signatures that are not for it. */
  readonly forgedCertificates: Actions
  /** With genuine signatures, but too few. */
  readonly falseCertificates: Actions
}

export function replicaAdversaries({ node, members }: AdversarySetting, lies: ProtocolLies): Adversaries {
  const { otherRequest, slowLeader, wrongDigests, replays, forgedCertificates, falseCertificates } = lies
  const traitor = (actions: Actions, peer = node): Fault => ({ type: 'byzantine', node: peer, actions })
  const others = members.filter(member => member !== node)
  // So one of the two is the first leader.
  const pair = [node, ...others.slice(0, 1)]
  return {
    equivocation: [traitor(toEverySecond(others, otherRequest))],
    silence: [traitor([silence()])],
    selectiveSilence: [traitor(toEverySecond(others, [silence()]))],
    slowLeader: [traitor([delay(slowLeader.message, validDelayMs(slowLeader.delayMs))])],
    wrongDigests: [traitor(wrongDigests)],
    replays: [traitor(replays)],
    forgedCertificates: [traitor(forgedCertificates)],
    falseCertificates: [traitor(falseCertificates)],
    lyingReplies: [traitor([lieToClients])],
    collusion: pair.map(peer => traitor(toEverySecond(others.slice(1), otherRequest), peer)),
  }
}

const toEverySecond = (peers: readonly PeerId[], actions: Actions): Actions =>
  peers.filter((_, index) => index % 2 === 0).flatMap(to => actions.map(action => ({ ...action, to })))

/** A slow network may leave the leader no time at all. */
const validDelayMs = (delayMs: number): number => Math.min(Math.max(0, Math.floor(delayMs)), byzantineDelayMsMax)
