// Invitations: their text, who may accept them, and forwarding between peers that connected by them.

import type { PrivateKey } from '@libp2p/interface'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { keyPairFromSeed, peerIdOfKey } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { wireVersion } from '../../../../../src/network/base/versions/greeting.ts'
import {
  formatCandidate,
  parseCandidates,
} from '../../../../../src/network/discovery/invitations/ice-candidate-format.ts'
import { InvitationError } from '../../../../../src/network/discovery/invitations/invitation-error.ts'
import {
  invitationLifetimeS,
  invitedConnectTimeoutMs,
  pendingInvitationsMax,
} from '../../../../../src/network/discovery/invitations/invited-connections.ts'
import { invitationAdapter } from '../../../../../src/network/discovery/invitations/network-adapter.ts'
import {
  clockSkewSMax,
  decodeInvitationOrAnswer,
  encodeInvitation,
  encodeInvitationAnswer,
  type Invitation,
  invitationCandidatesMax,
  invitationTextLengthMax,
  roomNameInInvitation,
} from '../../../../../src/network/discovery/invitations/text-format.ts'
import { eventually } from '../../eventually.ts'
import { InMemorySignaling, signalOf } from '../../in-memory-signaling.ts'

const keyOf = (seed: number): Promise<PrivateKey> => keyPairFromSeed(new Uint8Array(32).fill(seed))

const nowMs = 1_000_000_000_000
const closers: (() => void)[] = []
afterEach(() => {
  vi.useRealTimers()
  for (const close of closers.splice(0)) close()
})

async function open(calls: InMemorySignaling, seed: number, { room = 'cs101', now = (): number => nowMs } = {}) {
  const privateKey = await keyOf(seed)
  const self = peerIdOfKey(privateKey)
  const link = invitationAdapter({ self, privateKey, room, now, createConnection: () => calls.call() })
  const heard: string[] = []
  closers.push(link.open({ peersChanged: () => {}, receive: (from, bytes) => heard.push(`${from} ${bytes}`) }))
  return { self, link, heard }
}

const errorCodeOf = (promise: Promise<unknown>): Promise<string> =>
  promise.then(
    () => 'none',
    error => (error instanceof InvitationError ? error.code : `${error}`),
  )

describe('an invitation', () => {
  it('connects two peers when its answer is accepted', async () => {
    const calls = new InMemorySignaling()
    const [ann, bob] = [await open(calls, 1), await open(calls, 2)]
    const answer = await bob.link.accept(await ann.link.invite())
    expect(await ann.link.accept(answer!)).toBeNull()
    await eventually(() => [ann.link.peers(), bob.link.peers()]).toEqual([[bob.self], [ann.self]])
    ann.link.send(bob.self, Uint8Array.of(7))
    await eventually(() => bob.heard).toEqual([`${ann.self} 7`])
  })
  it('can be created and accepted once the network is up, despite earlier failures', async () => {
    const calls = new InMemorySignaling()
    const [ann, bob] = [await open(calls, 1), await open(calls, 2)]
    const invitation = await ann.link.invite()
    calls.isOffline = true
    expect(await errorCodeOf(bob.link.accept(invitation))).toBe('unreachable')
    for (let count = 0; count < pendingInvitationsMax; count++)
      expect(await errorCodeOf(ann.link.invite())).toBe('unreachable')
    calls.isOffline = false
    expect([await errorCodeOf(bob.link.accept(invitation)), await errorCodeOf(ann.link.invite())]).toEqual([
      'none',
      'none',
    ])
  })
  it('is shorter than 300 characters, with two candidates and a room name of ten letters', async () => {
    const side = signalOf('abcd')
    const hidden = { kind: 'name', address: new Uint8Array(16), port: 50_000, isServerReflexive: false } as const
    const two = {
      description: { ...side.description, icePassword: 'x'.repeat(24) },
      candidates: [hidden, side.candidates[0]!],
    }
    const terms = { session: 2 ** 32 - 1, room: 'algorithms', expiresAtS: 2_000_000_000 }
    const text = await encodeInvitation(await keyOf(1), terms, two)
    expect(text).toMatch(/^swarm\d+\.[\w-]+$/)
    expect(text.length).toBeLessThan(300)
    console.log(`an invitation: ${text.length} characters`)
  })
  it('is found in a URL, a message and wrapped lines, and contains the name of its room', async () => {
    const ann = await open(new InMemorySignaling(), 1)
    const text = await ann.link.invite()
    const lines = text.match(/.{1,60}/g)!.join('\n  ')
    for (const pasted of [`https://lab.example/?room=x#invitation=${text}`, `Come here: ${text}\n`, lines]) {
      expect(roomNameInInvitation(pasted)).toBe('cs101')
      expect(await decodeInvitationOrAnswer(pasted)).toMatchObject({ from: ann.self })
    }
  })
  it("is read from a link's fragment, since others can control its query", async () => {
    const signaling = new InMemorySignaling()
    const [ann, eve] = [await open(signaling, 1), await open(signaling, 2)]
    const link = `https://lab.example/?x=${await eve.link.invite()}#invitation=${await ann.link.invite()}`
    expect(await decodeInvitationOrAnswer(link)).toMatchObject({ from: ann.self })
  })
  it.each([' a', ' ok', ' see you', '\n\nAnna'])('is found before the words %j', async words => {
    const text = await (await open(new InMemorySignaling(), 1)).link.invite()
    expect(roomNameInInvitation(text + words)).toBe(roomNameInInvitation(text))
  })
  it('can be used once: neither its answer nor the invitation itself is accepted twice', async () => {
    const calls = new InMemorySignaling()
    const [ann, bob, eve] = [await open(calls, 1), await open(calls, 2), await open(calls, 3)]
    const invitation = await ann.link.invite()
    const [answer, late] = [await bob.link.accept(invitation), await eve.link.accept(invitation)]
    expect(await errorCodeOf(bob.link.accept(invitation))).toBe('used')
    await ann.link.accept(answer!)
    expect(await errorCodeOf(ann.link.accept(answer!))).toBe('used')
    expect(await errorCodeOf(ann.link.accept(late!))).toBe('used')
  })
  it('that a page has answered cannot then be answered by its own author', async () => {
    const bob = await open(new InMemorySignaling(), 2)
    const [eve, terms] = [await keyOf(3), { session: 1, room: 'cs101', expiresAtS: nowMs / 1000 }]
    await bob.link.accept(await encodeInvitation(eve, terms, signalOf('abcd')))
    const answer = await encodeInvitationAnswer(
      eve,
      { from: bob.self, terms, endpoint: signalOf('abcd') },
      signalOf('efgh'),
    )
    expect(await errorCodeOf(bob.link.accept(answer))).toBe('used')
  })
  it("expires by the inviter's clock, with a tolerance for other clocks", async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    const calls = new InMemorySignaling()
    let laterMs = 0
    const [ann, bob] = [await open(calls, 1), await open(calls, 2, { now: () => nowMs + laterMs })]
    const invitation = await ann.link.invite()
    const answer = await bob.link.accept(invitation)
    vi.advanceTimersByTime(invitationLifetimeS * 1000)
    expect(await errorCodeOf(ann.link.accept(answer!))).toBe('not-asked')
    laterMs = (invitationLifetimeS + clockSkewSMax) * 1000
    expect(await errorCodeOf(bob.link.accept(invitation))).not.toBe('expired')
    laterMs += 1000
    expect(await errorCodeOf(bob.link.accept(invitation))).toBe('expired')
  })
  it('is refused by its own page, in another room, as an unsolicited answer, and when too many are pending', async () => {
    const calls = new InMemorySignaling()
    const [ann, bob] = [await open(calls, 1), await open(calls, 2)]
    const [elsewhere, carol] = [await open(calls, 3, { room: 'cs102' }), await open(calls, 4)]
    const invitation = await ann.link.invite()
    expect(await errorCodeOf(ann.link.accept(invitation))).toBe('own')
    expect(await errorCodeOf(elsewhere.link.accept(invitation))).toBe('other-room')
    const answer = await bob.link.accept(invitation)
    expect(await errorCodeOf(carol.link.accept(answer!))).toBe('not-asked')
    for (let number = 1; number < pendingInvitationsMax; number++) await ann.link.invite()
    expect(await errorCodeOf(ann.link.invite())).toBe('too-many')
  })
  it('is rejected when any character was changed', async () => {
    const calls = new InMemorySignaling()
    const [ann, bob] = [await open(calls, 1), await open(calls, 2)]
    const text = await ann.link.invite()
    const found = new Set<string>()
    for (let at = 0; at < text.length; at++) {
      const other = text[at] === 'A' ? 'B' : 'A'
      const changed = text.slice(0, at) + other + text.slice(at + 1)
      found.add(await errorCodeOf(decodeInvitationOrAnswer(changed)))
    }
    found.delete('none') // the unused bits of base64
    expect([...found].sort()).toEqual(['forged', 'invalid'])
    for (const garbage of [
      '',
      'hello',
      `swarm${wireVersion}.`,
      `swarm${wireVersion}.AAAA`,
      'x'.repeat(2 * invitationTextLengthMax),
      text.slice(0, -9),
    ])
      expect(await errorCodeOf(bob.link.accept(garbage))).toBe('invalid')
  })
  it('says which side must update if an invitation or answer is from another version', async () => {
    const calls = new InMemorySignaling()
    const [ann, bob] = [await open(calls, 1), await open(calls, 2)]
    const from = (version: number, text: string) => text.replace(`swarm${wireVersion}.`, `swarm${version}.`)
    const invitation = await ann.link.invite()
    expect(await errorCodeOf(bob.link.accept(from(wireVersion + 1, invitation)))).toBe('newer-version')
    const answer = await bob.link.accept(invitation)
    expect(await errorCodeOf(ann.link.accept(from(wireVersion - 1, answer!)))).toBe('older-version')
  })
  it('rejects an answer to another invitation', async () => {
    const calls = new InMemorySignaling()
    const [ann, bob] = [await open(calls, 1), await open(calls, 2)]
    const [first, second] = [await ann.link.invite(), await ann.link.invite()]
    const [one, two] = [await decodeInvitationOrAnswer(first), await decodeInvitationOrAnswer(second)]
    const answer = await bob.link.accept(first)
    const read = await decodeInvitationOrAnswer(answer!)
    if (!('isSignedFor' in read && 'terms' in one && 'terms' in two)) throw new Error('an answer to two invitations')
    expect([await read.isSignedFor(ann.self, one.terms), await read.isSignedFor(ann.self, two.terms)]).toEqual([
      true,
      false,
    ])
    expect(await read.isSignedFor(bob.self, one.terms)).toBe(false)
  })
  it('connects nobody if a third person signs it and its answer as their own (RFC 8844)', async () => {
    const calls = new InMemorySignaling()
    const [ann, bob, eveKey] = [await open(calls, 1), await open(calls, 2), await keyOf(3)]
    const invitation = (await decodeInvitationOrAnswer(await ann.link.invite())) as Invitation
    const answer = await bob.link.accept(await encodeInvitation(eveKey, invitation.terms, invitation.endpoint))
    const { endpoint } = await decodeInvitationOrAnswer(answer!)
    expect(await errorCodeOf(ann.link.accept(await encodeInvitationAnswer(eveKey, invitation, endpoint)))).toBe(
      'unreachable',
    )
    expect([ann.link.peers(), bob.link.peers()]).toEqual([[], []])
  })
  it('fails when no connection opens', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    const calls = new InMemorySignaling()
    const [ann, bob] = [await open(calls, 1), await open(calls, 2)]
    const answer = await bob.link.accept(await ann.link.invite())
    calls.isCut = true
    const taken = errorCodeOf(ann.link.accept(answer!))
    await vi.advanceTimersByTimeAsync(invitedConnectTimeoutMs)
    expect(await taken).toBe('unreachable')
  })
  it('fails when the room is left before its connection opens', async () => {
    const calls = new InMemorySignaling()
    const [ann, bob] = [await open(calls, 1), await open(calls, 2)]
    const answer = await bob.link.accept(await ann.link.invite())
    calls.isCut = true
    const attempts = [ann.link.accept(answer!), ann.link.accept(answer!)].map(errorCodeOf)
    expect(await Promise.race(attempts)).toBe('used') // so the other one waits for the connection
    closers[0]!()
    expect((await Promise.all(attempts)).sort()).toEqual(['expired', 'used'])
  })
})

describe('a peer with several invited connections', () => {
  it('forwards messages between its neighbors, who notice when it leaves', async () => {
    const calls = new InMemorySignaling()
    const [teacher, ann, bob] = [await open(calls, 1), await open(calls, 2), await open(calls, 3)]
    for (const student of [ann, bob]) {
      const answer = await student.link.accept(await teacher.link.invite())
      await teacher.link.accept(answer!)
    }
    await eventually(() => [ann.link.peers(), bob.link.peers()]).toEqual([
      [teacher.self, bob.self],
      [teacher.self, ann.self],
    ])
    ann.link.send(bob.self, Uint8Array.of(1))
    bob.link.send(ann.self, Uint8Array.of(2))
    await eventually(() => [ann.heard, bob.heard]).toEqual([[`${bob.self} 2`], [`${ann.self} 1`]])
    expect(teacher.heard).toEqual([])
    closers[0]!()
    await eventually(() => [ann.link.peers(), bob.link.peers()]).toEqual([[], []])
  })
})

describe('ICE candidates', () => {
  const sdp = [
    'a=candidate:1 1 udp 2122260223 192.168.1.7 50000 typ host generation 0',
    'a=candidate:2 1 tcp 1518280447 192.168.1.7 9 typ host tcptype active',
    'a=candidate:3 1 udp 2122194687 fd00::1:2 50001 typ host',
    'a=candidate:4 1 udp 2122194687 0f3d9a7e-1111-4222-8333-444455556666.local 50002 typ host',
    'a=candidate:5 1 udp 1686052607 203.0.113.9 50003 typ srflx raddr 0.0.0.0 rport 0',
    'a=candidate:6 1 udp 1 evil\u0000name 50003 typ host',
    'a=candidate:7 1 udp 1 1::2::3 50003 typ host',
  ].join('\r\n')
  it('round-trip with local ones first, dropping TCP and malformed ones', () => {
    expect(parseCandidates(sdp).map(formatCandidate)).toEqual([
      'candidate:1 1 udp 2130706431 192.168.1.7 50000 typ host',
      'candidate:1 1 udp 2130706431 0f3d9a7e-1111-4222-8333-444455556666.local 50002 typ host',
      'candidate:2 1 udp 1694498815 203.0.113.9 50003 typ srflx raddr 0.0.0.0 rport 0',
      'candidate:3 1 udp 2130706431 fd00:0000:0000:0000:0000:0000:0001:0002 50001 typ host',
    ])
  })
  it('are limited to six', () => {
    const many = Array.from({ length: 9 }, (_, at) => `a=candidate:1 1 udp 1 10.0.0.${at} 5000 typ host`).join('\r\n')
    expect(parseCandidates(many).length).toBe(invitationCandidatesMax)
  })
})
