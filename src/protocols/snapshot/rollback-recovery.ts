// This file recovers from uncoordinated checkpoints, or copies (Randell, "System Structure for Software Fault
// Tolerance", 1975).

import type { Durable, PeerId } from '../../protocol.ts'
import { balanceMax, type Channel, type Copy, type Snapshot } from './schemas.ts'

type Copies = ReadonlyMap<PeerId, readonly Copy[]>

/** A checkpoint number for each node, where 0 is the initial state. */
type RecoveryLine = ReadonlyMap<PeerId, number>

export function copyOf({ coins, channels }: Durable<Snapshot>, latestReceived: (channel: Channel) => number): Copy {
  const perChannel = (numberOf: (channel: Channel) => number) =>
    new Map([...channels].map(([peer, channel]) => [peer, numberOf(channel)]))
  return {
    coins,
    sent: perChannel(({ sentCount }) => sentCount),
    received: perChannel(latestReceived),
    paidCoins: perChannel(({ paidCoins }) => paidCoins),
    gotCoins: perChannel(({ gotCoins }) => gotCoins),
  }
}

/** Finds the latest checkpoints with no orphan messages. Each step back can force another: the domino effect. */
export function recoveryLine(copies: Copies, isOrphan: (received: number, sent: number) => boolean): RecoveryLine {
  const line = new Map([...copies].map(([peer, { length }]) => [peer, length]))
  const numberIn = numbersAt(line, copies)
  const hasOrphan = (peer: PeerId): boolean =>
    [...copies.keys()].some(other => isOrphan(numberIn(peer, 'received', other), numberIn(other, 'sent', peer)))
  for (;;) {
    const orphaned = [...line.keys()].find(peer => line.get(peer)! > 0 && hasOrphan(peer))
    if (orphaned === undefined) return line
    line.set(orphaned, line.get(orphaned)! - 1)
  }
}

/** Each node's checkpointed balance, plus the payments then in transit to it, which will not be resent. */
export function balancesAt(
  line: RecoveryLine,
  copies: Copies,
  initialCoinsOf: (peer: PeerId) => number,
): ReadonlyMap<PeerId, number> {
  const numberIn = numbersAt(line, copies)
  return new Map(
    [...line].map(([peer, number]) => {
      let coins = copies.get(peer)![number - 1]?.coins ?? initialCoinsOf(peer)
      for (const other of line.keys()) coins += numberIn(other, 'paidCoins', peer) - numberIn(peer, 'gotCoins', other)
      return [peer, Math.max(0, Math.min(coins, balanceMax))] // Checkpoints come from untrusted peers.
    }),
  )
}

const numbersAt =
  (line: RecoveryLine, copies: Copies) =>
  (peer: PeerId, field: Exclude<keyof Copy, 'coins'>, other: PeerId): number =>
    copies.get(peer)![line.get(peer)! - 1]?.[field].get(other) ?? 0
