// Pages that vote in rooms with in-memory links.

import { afterEach, vi } from 'vitest'
import * as ed25519 from '../../../../src/algorithms/crypto/ed25519.ts'
import { toHex } from '../../../../src/engine/core/bytes.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import type { Room } from '../../../../src/network/room/room.ts'
import type { VoteDraft } from '../../../../src/services/voting/roll-call.ts'
import { VoteSession } from '../../../../src/services/voting/vote-session.ts'
import { memoryStorage } from '../../../../src/storage/memory.ts'
import type { KeyValueStorage } from '../../../../src/storage/storage.ts'
import { eventually } from '../../network/eventually.ts'
import { join, leaveRooms } from '../../network/room/in-memory-rooms.ts'

export interface VotingPage {
  readonly room: Room
  readonly session: VoteSession
}

const sessions: VoteSession[] = []

/** Closes the pages after each test. Every test file must call this, because files share a worker and load this module once. */
export function useVotingPages(): void {
  afterEach(async () => {
    for (const session of sessions.splice(0)) session.close()
    await leaveRooms()
  })
}

const { verifySignature } = ed25519

/** Verifies each signature once for all pages, which saves half of the time of a vote. Not for tests that measure the work of a page. */
export function shareVerifications(): void {
  const verdicts = new Map<string, boolean>()
  vi.spyOn(ed25519, 'verifySignature').mockImplementation(claim => {
    const key = [claim.publicKey, claim.message, claim.signature].map(toHex).join()
    if (!verdicts.has(key)) verdicts.set(key, verifySignature(claim))
    return verdicts.get(key)!
  })
}

export function openPage(network: InMemoryNetwork, name: string, store: KeyValueStorage = memoryStorage()): VotingPage {
  const room = join(network, peerId(name), { name, storage: store })
  const session = new VoteSession(room, { question: '', changed: () => {} })
  sessions.push(session)
  return { room, session }
}

export async function openPages(
  ...names: readonly string[]
): Promise<{ network: InMemoryNetwork; pages: VotingPage[] }> {
  const network = new InMemoryNetwork()
  const pages = names.map(name => openPage(network, name))
  await eventually(() => pages.map(({ room }) => room.peers.size)).toEqual(pages.map(() => names.length - 1))
  return { network, pages }
}

export const zooOrSea: VoteDraft = { question: 'Zoo or sea?', options: ['Zoo', 'Sea'], isSecret: false, traitors: [] }

export const phaseOn = ({ session }: VotingPage): string | undefined => session.vote?.phase
export const countsOn = ({ session }: VotingPage): readonly number[] | undefined => session.vote?.result.counts
