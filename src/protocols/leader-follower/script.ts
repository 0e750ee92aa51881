// The nodes, network and requests that the scenarios of both topologies share.

import { networkLatency, peerId, type ScriptLine } from '../../protocol.ts'
import type { LeaderFollower } from './schemas.ts'

export const [n1, n2, n3] = [peerId('n1'), peerId('n2'), peerId('n3')]
/** Saves are instant here. Otherwise a caption could report an acknowledgment that a crash would still cancel. */
export const baseScenario = { nodeCount: 3, network: networkLatency(20, 20) } as const

export const writeAt = (atMs: number, author: string, node = n1): ScriptLine<LeaderFollower> => ({
  atMs,
  node,
  request: { type: 'write', author, isImportant: true },
})
export const readAt = (atMs: number, reader: string, atLeast: number, node = n2): ScriptLine<LeaderFollower> => ({
  atMs,
  node,
  request: { type: 'read', reader, atLeast },
})
export const earlier = [writeAt(100, 'Ana'), writeAt(300, 'Ben')]
