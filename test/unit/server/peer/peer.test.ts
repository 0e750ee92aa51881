// Runs the always-on peer, mostly as a child process, with a real relay on loopback and members in this process.

// @module-tag ci

import { execFileSync } from 'node:child_process'
import { cpSync, readdirSync } from 'node:fs'
import { expect, it, onTestFinished, vi } from 'vitest'
import WebSocket from 'ws'
import { type JoinOptions, joinRoom } from '../../../../src/network/app/join/join-room.ts'
import { roomLink } from '../../../../src/network/room/link.ts'
import { newRoomKey } from '../../../../src/network/room/room-key.ts'
import { ownerKey } from '../../../../src/network/room/roster/owner-key.ts'
import { startPeer } from '../../../../src/server/peer/peer.ts'
import { roomsOfLinks } from '../../../../src/server/peer/rooms-of-links.ts'
import { type RelayOptions, startRelay } from '../../../../src/server/server.ts'
import { type OpenDocumentOptions, openDocument } from '../../../../src/services/documents/open-document.ts'
import { newDocumentKeys } from '../../../../src/services/documents/write-permission.ts'
import {
  createReplicatedState,
  joinReplicatedState,
} from '../../../../src/services/replicated-state/replicated-state.ts'
import { PeerProcess } from '../../../support/peer-process.ts'
import { temporaryFolder } from '../../cli/run-command.ts'

vi.setConfig({ testTimeout: 180_000 })
const files = temporaryFolder()
const eventually = <T>(read: () => T) => expect.poll(read, { timeout: 60_000, interval: 10 })

async function relayOn(options: RelayOptions = {}) {
  const relay = await startRelay({ host: '127.0.0.1', port: 0, ...options })
  let stopped: Promise<void> | undefined
  const stop = () => (stopped ??= relay.stop())
  onTestFinished(stop)
  return { ...relay, stop, relays: [`ws://127.0.0.1:${relay.port}/relay`] }
}

function startCommand(links: string | string[], directory: string, password = ''): PeerProcess {
  const peer = new PeerProcess([...[links].flat(), '--data', files.path(directory)], { password })
  onTestFinished(async () => void (await peer.stop('SIGKILL')))
  return peer
}

function startVoter(link: string, directory: string, stateId: string): PeerProcess {
  const command = [process.execPath, '--import', 'tsx', `${import.meta.dirname}/voter-process.ts`]
  const voter = new PeerProcess([link, files.path(directory), stateId], { command })
  onTestFinished(async () => void (await voter.stop('SIGKILL')))
  return voter
}

/** The kernel then cuts writes short and fails them with EFBIG. */
const limitFileSize = ({ pid }: PeerProcess, bytes: number) =>
  execFileSync('prlimit', [`--pid=${pid}`, `--fsize=${bytes}:`])

const asTab = { reducer: (count: number, step: number) => ({ state: count + step }) }

async function join(options: JoinOptions, name = 'notes', access: OpenDocumentOptions = {}) {
  const room = await joinRoom({ ...options, storage: 'memory', openWebSocket: url => new WebSocket(url) })
  const document = openDocument(room, name, { ...access, storage: 'memory' })
  const leave = () => document.close().then(() => room.leave())
  onTestFinished(leave)
  return { room, document, text: document.doc.getText('text'), leave, alwaysOn: () => document.status.alwaysOn }
}

/** A shared note as the Notes page creates it: a room with a key, and one document with an owner. */
function newNote(room: string, port: number) {
  const { secretKey, publicKey: owner } = newDocumentKeys()
  const key = newRoomKey()
  const link = `http://127.0.0.1:${port}/demo/notes.html#room=${room}&room-key=${key}&site=notes&relay=%2Frelay`
  const [editLink, viewLink] = [`${link}&secret=${secretKey}`, `${link}&key=${owner}`]
  return {
    editLink,
    viewLink,
    secrets: [key, secretKey, owner],
    edit: () => join({ link: editLink }, 'note', { owner, permit: { secretKey } }),
    view: () => join({ link: viewLink }, 'note', { owner }),
  }
}

async function saveOnPeer(note: ReturnType<typeof newNote>, text: string): Promise<void> {
  const writer = await note.edit()
  writer.text.insert(0, text)
  await eventually(writer.alwaysOn).toBe('saved')
  await writer.leave()
}

/** Returns the members that the reader has met. */
async function expectServed(note: ReturnType<typeof newNote>, text: string): Promise<string[]> {
  const reader = await note.view()
  await eventually(() => reader.text.toString()).toBe(text)
  const members = [...reader.room.peers.keys()]
  await reader.leave()
  return members
}

it('serves each of two notes to a reader after it is killed, and logs their rooms but no secrets', async () => {
  const { port } = await relayOn()
  const [agenda, budget] = [newNote('agenda', port), newNote('budget', port)]
  const first = startCommand([agenda.editLink, budget.editLink], 'two')
  await Promise.all([saveOnPeer(agenda, 'Agenda'), saveOnPeer(budget, 'Budget')])
  await first.stop('SIGKILL')

  const links = files.write('two.txt', `${budget.viewLink}\n${agenda.editLink}\n${budget.editLink}\n`)
  const second = startCommand(['--links', links], 'two')
  const id = await first.waitFor(/(?<=Always-on peer )\S+/)
  expect(await Promise.all([expectServed(agenda, 'Agenda'), expectServed(budget, 'Budget')])).toEqual([[id], [id]])
  expect(await second.stop('SIGTERM')).toBe(0)

  expect(first.output).toContain('Room "budget" (LINK 2): Keeping "note".')
  expect(second.output).toContain(`Room "agenda" (${links}:2): Keeping "note".`)
  expect(second.output.match(/^(?!Room "(agenda|budget)").+/gm)).toEqual(['Stopped. Everything is saved.'])
  expect(second.output.match(/is starting|view link/g)).toEqual(['is starting', 'is starting'])
  for (const secret of [...agenda.secrets, ...budget.secrets])
    expect(first.output + second.output).not.toContain(secret)
})

it('stops serving a note whose link is dropped, and serves it again when the link returns', {
  tags: ['full'],
}, async () => {
  const { port } = await relayOn()
  const [kept, dropped] = [newNote('kept', port), newNote('dropped', port)]
  const first = startCommand([dropped.editLink, kept.editLink], 'dropped')
  await Promise.all([saveOnPeer(kept, 'Kept'), saveOnPeer(dropped, 'Dropped')])
  await first.stop('SIGKILL')

  const reader = await dropped.view()
  await eventually(() => reader.room.discovery).toBe('online')
  const second = startCommand(kept.editLink, 'dropped')
  await expectServed(kept, 'Kept')
  expect(await second.stop('SIGTERM')).toBe(0)
  expect(reader.text.toString()).toBe('')
  expect(second.output).not.toContain('"dropped"')

  startCommand([kept.editLink, dropped.editLink], 'dropped')
  await eventually(() => reader.text.toString()).toBe('Dropped')
})

it('serves 20 notes through a relay with the default limits', { tags: ['full'] }, async () => {
  const { port } = await relayOn()
  const notes = Array.from({ length: 20 }, (_, index) => newNote(`room-${index}`, port))
  const peer = startCommand(
    notes.map(({ editLink }) => editLink),
    'twenty',
  )
  for (const [index, note] of notes.entries()) await saveOnPeer(note, `Note ${index}`)
  for (const [index, note] of notes.entries()) await expectServed(note, `Note ${index}`)
  expect(await peer.stop('SIGTERM')).toBe(0)
  expect(peer.output).not.toMatch(/Cannot|Warning|exception/)
})

it('says that a view link is not enough to serve a note', async () => {
  const peer = startCommand(newNote('agenda', (await relayOn()).port).viewLink, 'view')
  await peer.waitFor(/Connected to the relay/)
  expect(peer.output).toContain('\nThis is a view link. The note cannot be served without its edit link.\n')
})

it('gives its password only to those of several links that ask for one', async () => {
  const { relays } = await relayOn()
  const linkTo = (fields: string) => `http://127.0.0.1/#site=&relay=${relays[0]}&${fields}`
  const link = ['room=open', 'room=asks&protected=1', 'room=has&password=own'].map(linkTo)
  const peer = await startPeer({ link, password: 'given', dataDirectory: files.path('passwords') })
  onTestFinished(() => peer.stop())
  expect(peer.rooms.map(({ room }) => room.address!.password)).toEqual([undefined, 'given', 'own'])
})

it('keeps rooms apart by their keys, and gives none of them its password', () => {
  const keys = [newRoomKey(), newRoomKey()]
  const links = keys.map(key => `http://127.0.0.1/#room=team&room-key=${key}&site=&relay=%2Frelay`)
  expect(roomsOfLinks(links, 'given').map(({ address }) => address.key)).toEqual(keys)
  expect(roomsOfLinks(links.slice(1), 'given')[0]?.address).not.toHaveProperty('password')
})

it('loses nothing that it confirmed when it is killed, and is still admitted while the owner is away', {
  tags: ['full'],
}, async () => {
  const { relays } = await relayOn()
  const password = 'open sesame'
  const ann = await join({ room: 'team', site: 'notes', relays, password, owner: ownerKey() })
  const link = roomLink(ann.room)
  const first = startCommand(link, 'killed', password)
  await first.waitFor(/Waiting for the owner/)
  const roster = ann.room.roster!
  await eventually(() => roster.waiting).toMatchObject([{ name: 'Always-on peer' }])
  const { id } = roster.waiting[0]!
  expect(ann.alwaysOn()).toBe('absent')
  roster.setAdmission('open')
  roster.admit(id)
  await eventually(ann.alwaysOn).toBe('saved')

  const intruder = startCommand(link, 'killed', password)
  expect([await intruder.exitCode, intruder.output]).toEqual([1, expect.stringContaining('is in use by another peer')])

  ann.text.insert(0, 'not confirmed')
  await eventually(ann.alwaysOn).toBe('saved')
  const killed = new Promise(resolve =>
    ann.document.on('status-change', ({ alwaysOn }) => alwaysOn === 'saved' && resolve(first.stop('SIGKILL'))),
  )
  ann.text.delete(0, 4)
  ann.text.insert(9, '!'.repeat(300_000)) // This is too large for one message.
  await killed
  await ann.leave()

  const second = startCommand(link, 'killed', password)
  await second.waitFor(/Connected to the relay/)
  const bob = await join({ link, password })
  await eventually(() => bob.text.length).toBe(300_009)
  expect(bob.text.toString()).toMatch(/^confirmed!+$/)
  expect([...bob.room.peers.keys()]).toEqual([id])
  expect(await second.stop('SIGTERM')).toBe(0)
  expect(readdirSync(files.path('killed')).sort()).toEqual(['tables'])
})

it.runIf(process.platform === 'linux')(
  'reports a full disk, recovers, and exits with 1 if edits are unsaved',
  { tags: ['full'] },
  async () => {
    const { relays } = await relayOn()
    const ann = await join({ room: 'team', relays })
    const link = roomLink(ann.room)
    const first = startCommand(link, 'full')
    ann.text.insert(0, 'a')
    await eventually(ann.alwaysOn).toBe('saved')

    limitFileSize(first, 10_000)
    ann.text.insert(1, 'b'.repeat(20_000))
    await eventually(ann.alwaysOn).toBe('full')
    await first.waitFor(/The disk is full\. Cannot save "notes".*EFBIG/)
    limitFileSize(first, 100_000)
    await eventually(ann.alwaysOn).toBe('saved')
    await first.waitFor(/Saving "notes" works again/)

    ann.text.insert(0, 'c'.repeat(200_000))
    await eventually(ann.alwaysOn).toBe('full')
    await ann.leave()
    expect(await first.stop('SIGINT')).toBe(1)
    expect(first.output).toContain('Could not save the latest edits to: notes')

    startCommand(link, 'full')
    const bob = await join({ link })
    await eventually(() => bob.text.length).toBe(20_001)
  },
)

it('reconnects after the relay restarts', async () => {
  const options = { identityFile: files.path('relay.key') }
  const relay = await relayOn(options)
  const ann = await join({ room: 'abc', site: relay.id, relays: relay.relays })
  const peer = startCommand(roomLink(ann.room), 'reconnecting')
  await eventually(ann.alwaysOn).toBe('saved')
  await relay.stop()
  await peer.waitFor(/Cannot reach the relay/)
  ann.text.insert(0, 'offline')
  expect(ann.alwaysOn()).not.toBe('saved')
  await relayOn({ ...options, port: relay.port })
  await eventually(ann.alwaysOn).toBe('saved')
  await ann.leave()
  const bob = await join({ link: roomLink(ann.room) })
  await eventually(() => bob.text.toString()).toBe('offline')
})

it('as the only voter of a replicated state, loses no committed command when it is killed', async () => {
  const { relays } = await relayOn()
  const ann = await join({ room: 'team', relays })
  const link = roomLink(ann.room)
  const created = await createReplicatedState(ann.room, { ...asTab, initial: 0 })
  const first = startVoter(link, 'voter', created.id)
  await first.waitFor(/joined/)
  await eventually(() => created.status).toMatchObject({ isHeldByAlwaysOnPeers: true, role: 'learner', voterCount: 1 })
  for (let count = 0; count < 40; count++) await created.dispatch(1, { timeoutMs: 60_000 })
  await first.stop('SIGKILL')
  await ann.leave()

  await startVoter(link, 'voter', created.id).waitFor(/joined/)
  const bob = await join({ link })
  const joined = await joinReplicatedState(bob.room, created.id, asTab)
  await joined.dispatch(2, { timeoutMs: 60_000 })
  expect(await joined.read({ timeoutMs: 60_000 })).toBe(42)
})

it.runIf(process.platform === 'linux')(
  'as the only voter, logs a full disk without a `log` option, and resumes when there is space',
  async () => {
    const { relays } = await relayOn()
    const ann = await join({ room: 'team', relays })
    const counter = await createReplicatedState(ann.room, { ...asTab, initial: 0 })
    const voter = startVoter(roomLink(ann.room), 'full voter', counter.id)
    await eventually(() => counter.status.isHeldByAlwaysOnPeers).toBe(true)
    await counter.dispatch(1, { timeoutMs: 60_000 })

    limitFileSize(voter, 1)
    const pending = counter.dispatch(2, { timeoutMs: 120_000 })
    await eventually(() => counter.status.reason).toBe('storage-full')
    await voter.waitFor(/Cannot save replicated state \w+, and will keep trying\. There is no space left .*EFBIG/)
    limitFileSize(voter, 1_000_000)
    await pending
    await voter.waitFor(/Saving replicated state \w+ works again/)
    expect(counter.state).toBe(3)
  },
)

it('keeps serving when a copy starts from a backup, and both log the cause', async () => {
  const relay = await relayOn()
  const note = newNote('agenda', relay.port)
  const original = startCommand(note.editLink, 'original')
  await saveOnPeer(note, 'Old')
  cpSync(files.path('original/tables'), files.path('backup/tables'), { recursive: true })
  await saveOnPeer(note, 'New ')

  const copy = startCommand(note.editLink, 'backup')
  await eventually(() => copy.output).toMatch(/Another peer with this identity .* will not reconnect.* restart/)
  await eventually(() => original.output).toMatch(/Another peer with this identity .* taking its place back/)
  const reader = await note.view()
  await eventually(() => reader.text.length).toBe('New Old'.length)
  expect(copy.output.match(/Connected to the relay/g)).toHaveLength(1)
  expect(original.output + copy.output).not.toContain('Cannot reach')
  expect(await copy.stop('SIGTERM')).toBe(0)
})

it("as a library, saves the application's own edits and versions when it stops", async () => {
  const { relays } = await relayOn()
  const options = { link: `http://127.0.0.1/#room=team&site=&relay=${relays[0]}`, dataDirectory: files.path('library') }
  const first = await startPeer(options)
  onTestFinished(() => first.stop())
  const notes = first.openDocument('notes')
  notes.doc.getText('text').insert(0, 'draft')
  await notes.versions.save('first')
  notes.doc.getText('text').insert(0, 'final ')
  await first.stop()

  const second = await startPeer(options)
  onTestFinished(() => second.stop())
  const reopened = second.openDocument('notes')
  await reopened.loaded
  expect([second.room.self, reopened.doc.getText('text').toString()]).toEqual([first.room.self, 'final draft'])
  expect(await reopened.versions.list()).toMatchObject([{ name: 'first' }])
})
