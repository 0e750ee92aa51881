// What an inspector captures from real rooms, subrooms and clusters, and what it keeps from the reader.

import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { toHex } from '../../../../src/engine/core/bytes.ts'
import { memberIds, peerId } from '../../../../src/engine/core/ids.ts'
import { bytes, record, text, uint, variantOf } from '../../../../src/engine/core/schema.ts'
import { english } from '../../../../src/locales/translator.ts'
import { ActiveFaults } from '../../../../src/network/app/subroom/active-faults.ts'
import { Subroom } from '../../../../src/network/app/subroom/subroom.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import type { Room } from '../../../../src/network/room/room.ts'
import { newRoomKey } from '../../../../src/network/room/room-key.ts'
import { hiddenByte } from '../../../../src/services/inspector/dissect.ts'
import { Inspection } from '../../../../src/services/inspector/inspection.ts'
import { type LoggedMessage, messagesMax } from '../../../../src/services/inspector/message-log.ts'
import { sourceOfRoom } from '../../../../src/services/inspector/source.ts'
import { listFaults } from '../../../../src/services/page/injected-faults.ts'
import { SwarmFaults } from '../../../../src/services/page/swarm-faults.ts'
import { effectsProtocol } from '../../engine/host/effects-on-request-protocol.ts'
import { join, leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { settle } from '../activities/swarm-pages.ts'
import { InMemoryPages } from '../cluster/in-memory-pages.ts'

const password = 'correct horse'
const wait = (ms = 300) => vi.advanceTimersByTimeAsync(ms)
let network: InMemoryNetwork
let ann: Room
let bob: Room

beforeEach(async () => {
  vi.useFakeTimers()
  network = new InMemoryNetwork()
  ann = join(network, peerId('ann'), { address: { room: 'team', site: '', relays: [], password, hasPassword: true } })
  bob = join(network, peerId('bob'))
  await wait()
})
afterEach(leaveRooms)

function inspect(room: Room, others: readonly Room[] = [], faults: SwarmFaults | null = null): Inspection {
  const source = { ...sourceOfRoom(room), rooms: [room, ...others], faults }
  const inspection = new Inspection(source, { changed() {}, captured() {} })
  onTestFinished(() => inspection.close())
  return inspection
}

const lines = ({ messages }: Inspection) =>
  messages.map(({ from, to, name, droppedBy }) => `${from} → ${to} ${name} ${droppedBy ?? ''}`.trim())

/** Each field's value, and the bytes that the inspector highlights for it. */
const fieldsOf = ({ fields, bytes }: LoggedMessage) =>
  fields.map(({ path, text, start, end }) => [path, text, toHex(Uint8Array.from(bytes.subarray(start, end)))])

const protocolMessage = variantOf({ commit: {}, prePrepare: { proposal: record({ view: uint, digest: text }) } })
const envelope = variantOf({ agreement: { election: uint, message: protocolMessage } })
const commit = { type: 'agreement', election: 7, message: { type: 'commit' } } as const

describe('capturing', () => {
  it('treats the channels of other activities as upkeep', async () => {
    const source = { ...sourceOfRoom(ann), channelPrefixes: ['vote '] }
    const inspection = new Inspection(source, { changed() {}, captured() {} })
    onTestFinished(() => inspection.close())
    const channels = ['vote 1', 'chain'].map(name => ann.channel(name, { message: envelope }))
    const sendOnBoth = () => Promise.all([...channels.map(channel => channel.send(bob.self, commit)), wait()])
    const commits = () => inspection.messages.filter(({ name }) => name === 'COMMIT').map(({ channel }) => channel)
    await sendOnBoth()
    expect(commits()).toEqual(['vote 1'])
    inspection.showsUpkeep = true
    await sendOnBoth()
    expect(commits()).toEqual(['vote 1', 'vote 1', 'chain'])
  })

  it('names the innermost message, and locates each of its fields', async () => {
    const inspection = inspect(ann)
    ann.channel('vote', { message: envelope })
    const message = { type: 'prePrepare', proposal: { view: 300, digest: 'ab' } } as const
    await bob.channel('vote', { message: envelope }).send(ann.self, { ...commit, message })
    await wait()
    expect(lines(inspection)).toEqual(['bob → ann PRE-PREPARE'])
    expect(inspection.messages.map(fieldsOf)).toEqual([
      [
        ['proposal.view', '300', 'ac02'],
        ['proposal.digest', 'ab', '026162'],
        ['election', '7', '07'],
      ],
    ])
  })

  it('locates the fields of an app’s JSON, in requests and responses', async () => {
    const inspection = inspect(ann)
    bob.channel('moves').onRequest(() => 5)
    await settle(ann.channel('moves').request(bob.self, { type: 'move', to: ['é', 2] }))
    expect(lines(inspection)).toEqual(['ann → bob move', 'bob → ann moves response'])
    expect(inspection.messages.map(fieldsOf)).toEqual([
      [
        ['type', 'move', '226d6f766522'],
        ['to.0', 'é', '22c3a922'],
        ['to.1', '2', '32'],
      ],
      [['value', '5', '35']],
    ])
  })

  it('decodes the DHT’s calls', async () => {
    const cyd = join(network, peerId('cyd'))
    await wait()
    const inspection = inspect(cyd)
    await settle(cyd.dht.put('key', new Uint8Array(1)))
    expect(lines(inspection)).toEqual(expect.arrayContaining(['cyd → ann FIND_VALUE', 'ann → cyd STORE_REPLY']))
  })

  it('decodes a cluster’s messages, including those that its faults drop', async () => {
    const pages = new InMemoryPages()
    onTestFinished(() => pages.close())
    const [first] = await settle(pages.start(['dan', 'eve', 'fay'], { protocol: effectsProtocol }))
    const [n1 = null, , n3 = null] = memberIds(3)
    if (first === undefined || n1 === null) return expect.unreachable()
    first.cluster.injectFault({ type: 'cut', from: n1, to: n3 })
    await wait()
    const inspection = inspect(first.room)
    await settle(first.cluster.request(n1, { type: 'keep', amount: 1 }))
    await wait()
    expect(lines(inspection).sort()).toEqual(['dan → eve TOLD', 'dan → fay TOLD cut'])
  })

  it('lists a message between two of the page’s peers once, and marks it if a fault drops it', async () => {
    const inspection = inspect(ann, [bob])
    const subrooms = [ann, bob].map(room => new Subroom(room, 'test'))
    const [channel] = subrooms.map(room => room.channel('vote', { message: envelope, isTransient: () => true }))
    const link = { from: ann.self, to: bob.self }
    for (const faults of [[], [{ type: 'loss', perMille: 1000, ...link }], [{ type: 'cut', ...link }]] as const) {
      for (const subroom of subrooms) subroom.update({ faults: new ActiveFaults(faults) })
      await channel?.send(bob.self, commit)
      await wait()
    }
    expect(lines(inspection)).toEqual(['ann → bob COMMIT', 'ann → bob COMMIT loss', 'ann → bob COMMIT cut'])
  })

  it('captures upkeep only on request', async () => {
    const inspection = inspect(ann)
    ann.records('score', uint).publish(1)
    await wait()
    inspection.showsUpkeep = true
    expect(lines(inspection)).toEqual([])
    ann.records('score', uint).publish(2)
    await wait()
    expect(lines(inspection)).toEqual(['ann → bob RECORD'])
  })

  it('keeps only the latest messages, and holds the list still while it is paused', async () => {
    const inspection = inspect(ann)
    await ann.send(bob.self, 'first')
    inspection.setPaused(true)
    for (let number = 1; number <= messagesMax; number++) await ann.send(bob.self, number)
    const values = () => inspection.messages.map(({ fields }) => fields[0]?.text)
    expect(values()).toEqual(['first'])
    inspection.setPaused(false)
    expect(values()).toEqual(Array.from({ length: messagesMax }, (_, index) => `${index + 1}`))
  })

  it('watches the room only while it is open', () => {
    expect(ann.tap.report).toBeNull()
    const inspection = inspect(ann)
    expect(ann.tap.report).not.toBeNull()
    inspection.close()
    expect(ann.tap.report).toBeNull()
  })
})

describe('secrets', () => {
  const secret = 'QZQZQZQZQZQZQZQZQZQZ'
  const encoded = (value: string) => new TextEncoder().encode(value)
  const login = record({ user: text, secretKey: bytes })
  const chat = (line: string) => () => ann.channel('tabswarm chat', { message: text }).broadcast(line)

  it.each<[string, () => unknown, string?]>([
    ['the room’s password in a chat', chat(`It is ${password}.`), password],
    ['a note’s edit link in a chat', chat(`https://example.org/notes/#room=a&grant=1&secret=${secret}`)],
    ['a private room’s link in a chat', chat(`https://example.org/#room=${secret}`)],
    ['an invitation in a chat', chat(`swarm1.${secret}`)],
    [
      'a link inside opaque bytes, such as a document’s update',
      () => ann.send(bob.self, encoded(`\x01#room=${secret}`)),
    ],
    ['a write permit in an app’s JSON', () => ann.send(bob.self, { permit: { secretKey: secret, grant: secret } })],
    ['a recovery code in an app’s JSON', () => ann.send(bob.self, [{ recoveryCode: secret }])],
    ['a numeric passcode', () => ann.send(bob.self, { passcode: 98765 }), '98765'],
    [
      'a key in a schema’s field',
      () => ann.channel('login', { message: login }).send(bob.self, { user: 'ann', secretKey: encoded(secret) }),
    ],
    ['a message without a schema here', () => bob.channel('unknown', { message: text }).send(ann.self, secret)],
    ['a message that is too large to decode', () => ann.send(bob.self, secret.repeat(10_000))],
    ['a token in a presence', () => ann.setPresence({ accessToken: secret })],
    ['a record’s value', () => ann.records('backup', text).publish(secret)],
    [
      'a stream’s contents',
      () => {
        bob.on('stream', () => {})
        void ann
          .stream(bob.self, { name: 'file' })
          .getWriter()
          .write(encoded(secret))
          .catch(() => {})
      },
    ],
    [
      'forwarded signaling',
      () =>
        ann.channel('signals', { message: bytes, inspection: { secretFields: 'all' } }).send(bob.self, encoded(secret)),
    ],
  ])('hides %s', async (_, send, hidden = secret) => {
    const inspection = inspect(ann)
    inspection.showsUpkeep = true
    await send()
    await wait()
    const { messages } = inspection
    expect(messages.some(({ bytes }) => bytes.includes(hiddenByte))).toBe(true)
    const shown = messages
      .map(({ name, fields, bytes }) => JSON.stringify([name, fields, String.fromCharCode(...bytes)]))
      .join()
    expect(shown).not.toContain(hidden.slice(0, 5))
    expect(shown).not.toContain(toHex(encoded(hidden.slice(0, 5))))
  })

  it('hides the room’s key', async () => {
    const key = newRoomKey()
    const cyd = join(network, peerId('cyd'), {
      address: { room: 'team', site: '', relays: [], key, hasPassword: false },
    })
    await wait()
    const inspection = inspect(cyd)
    await cyd.send(bob.self, { pasted: `It is ${key}.`, user: 'cyd' })
    expect(inspection.messages[0]?.fields.map(({ text }) => text)).toEqual([null, 'cyd'])
  })

  it('shows the rest of the message, and a protocol’s own tokens', async () => {
    const inspection = inspect(ann)
    await ann.send(bob.self, { password: secret, token: 33, user: 'ann' })
    expect(inspection.messages[0]?.fields.map(({ text }) => text)).toEqual([null, '33', 'ann'])
  })
})

describe('injecting faults', () => {
  const members = ['ann', 'bob', 'cyd'].map(peerId)
  const listed = (faults: SwarmFaults) => listFaults(faults.injected, members, id => id, english)

  it('lists a link’s two directions as one fault, and removes each fault by itself', () => {
    const faults = new SwarmFaults(true)
    faults.add(ann)
    const inspection = inspect(ann, [], faults)
    inspection.injectOnLink(ann.self, bob.self, link => ({ type: 'cut', ...link }))
    inspection.injectOnLink(ann.self, bob.self, link => ({ type: 'delay', lowMs: 200, highMs: 200, ...link }))
    inspection.injectOnLink(ann.self, bob.self, link => ({ type: 'loss', perMille: 100, ...link }))
    inspection.partition(members.slice(2), members)
    faults.setOnline(bob.self, false)
    const labels = [
      'ann ↔ bob cut',
      'ann ↔ bob delayed by 200 ms',
      'ann ↔ bob loses 10%',
      'Partition: ann, bob | cyd',
      'bob is offline',
    ]
    expect(listed(faults).map(({ label }) => label)).toEqual(labels)
    for (const [index, { undo }] of listed(faults).entries()) {
      inspection.inject(undo)
      expect(listed(faults).map(({ label }) => label)).toEqual(labels.slice(index + 1))
    }
    expect(faults.active.isCut(ann.self, bob.self)).toBe(false)
  })

  it('partitions the page’s own peer off in a public swarm, whichever side was chosen', () => {
    const faults = new SwarmFaults(false)
    faults.add(ann)
    inspect(ann, [], faults).partition([bob.self], [ann.self, bob.self])
    expect(faults.active.isCut(ann.self, bob.self)).toBe(true)
  })
})
