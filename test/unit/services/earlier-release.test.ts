// Everything that the last release before `src/storage` saved must open in this one, through the features that saved it.

// @module-tag ci

import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import WebSocket from 'ws'
import { progressFormat } from '../../../demo/assignments/saved-progress.ts'
import { SavedWork } from '../../../demo/assignments/saved-work.ts'
import { moveEarlierAnswers, openChapterAnswers, openProgress } from '../../../demo/course/saved-progress.ts'
import { loadEdits, openSavedEdits } from '../../../demo/playground/saved-edits.ts'
import { defaultProjectId } from '../../../demo/playground/starters.ts'
import { newestFirst, openDrafts } from '../../../src/elements/lab/panels/walkthrough-drafts.ts'
import { peerId } from '../../../src/engine/core/ids.ts'
import { roomLink } from '../../../src/network/room/link.ts'
import type { Room } from '../../../src/network/room/room.ts'
import { ownerKey } from '../../../src/network/room/roster/owner-key.ts'
import { startPeer } from '../../../src/server/peer/peer.ts'
import { startRelay } from '../../../src/server/server.ts'
import { restoreSavedClass } from '../../../src/services/classroom/saved-class.ts'
import { remembered } from '../../../src/services/classroom/tab-storage.ts'
import { openDocument } from '../../../src/services/documents/open-document.ts'
import type { SharedDocument } from '../../../src/services/documents/public-types.ts'
import { FileStore } from '../../../src/services/files/file-store.ts'
import { joinRoom } from '../../../src/services/join-room.ts'
import { joinReplicatedState } from '../../../src/services/replicated-state/replicated-state.ts'
import { VoteSession } from '../../../src/services/voting/vote-session.ts'
import { browserStorage } from '../../../src/storage/indexeddb.ts'
import { migrateArea } from '../../../src/storage/migration/browser.ts'
import { temporaryFolder } from '../cli/run-command.ts'
import { effectsProtocol } from '../engine/host/effects-on-request-protocol.ts'
import { eventually } from '../network/eventually.ts'
import { contentsOf, oldBrowser, openTab, restoreOldBrowser } from '../storage/old-browser.ts'
import { oldPeer, restoreOldDirectory } from '../storage/old-directory.ts'
import { stubBrowserProfile } from '../storage/test-storage.ts'

vi.mock('../../../src/storage/migration/browser.ts', { spy: true })

const key = ownerKey('0123456789ABCDEFGHJK')
const place = { room: 'team', site: 'fixture', owner: key.id }
const files = temporaryFolder()

async function expectDraftAndVersion(document: Omit<SharedDocument, 'close'>): Promise<void> {
  await document.loaded
  expect([document.doc.getText('text').toString(), document.status.storage]).toEqual(['final draft', 'saved'])
  const [version, ...others] = await document.versions.list()
  expect([version, others]).toMatchObject([{ name: 'first', kind: 'edit' }, []])
  expect((await document.versions.read(version!.id)).getText('text').toString()).toBe('draft')
}

async function expectCounter(room: Room, id: string): Promise<void> {
  const counter = await joinReplicatedState(room, id, {
    reducer: (count: number, step: number) => ({ state: count + step }),
  })
  await counter.dispatch(1)
  expect(await counter.read()).toBe(43)
}

describe('a browser', () => {
  beforeEach(async () => {
    stubBrowserProfile()
    vi.useFakeTimers({ toFake: ['Date'], now: oldBrowser.savedMs + 60_000, shouldAdvanceTime: true }) // Votes and classes expire.
    await restoreOldBrowser()
  })
  afterEach(() => void vi.useRealTimers())

  async function join() {
    const room = await joinRoom(place)
    onTestFinished(() => room.leave())
    return room
  }

  it('keeps its identity and the roster', async () => {
    const { self, id, roster } = await join()
    expect([self, id, roster!.owner, roster!.removed]).toEqual([oldBrowser.self, oldBrowser.roomId, self, ['eve']])
  })

  it('opens shared, owned and private documents with their versions', async () => {
    const room = await join()
    const owned = openDocument(room, 'owned', { owner: oldBrowser.documentOwner })
    for (const document of [openDocument(room, 'notes'), owned, openDocument(null, 'private')]) {
      await expectDraftAndVersion(document)
      await document.close()
    }
  })

  it('serves its files to the same readers', async () => {
    const room = await join()
    expect(await (await room.files.download(oldBrowser.fileId)).text()).toBe('slides')
    expect((await new FileStore(room).load()).map(({ file }) => file)).toMatchObject([
      { name: 'grades.csv', readers: ['bob'] },
      { name: 'slides.txt', readers: null, mimeType: 'text/plain' },
    ])
  })

  it("resumes a cluster's nodes from their disks", async () => {
    const cluster = await (await join()).joinCluster(effectsProtocol)
    expect(cluster.node(peerId('n1'))!.total).toBe(7)
  })

  it('resumes replicated state as its voter', async () => {
    await expectCounter(await join(), oldBrowser.stateId)
  })

  it('resumes a vote', async () => {
    const session = new VoteSession(await join(), { question: '', changed() {} })
    onTestFinished(() => session.close())
    await eventually(() => [session.vote?.result.counts, session.vote?.isVoter]).toEqual([[0, 1], true])
  })

  it("resumes a class with its owner's key", async () => {
    vi.stubGlobal('location', { pathname: '/classroom.html' })
    expect([await restoreSavedClass(), remembered('records')]).toEqual([key.recoveryCode, 'predictions'])
  })

  it("opens a student's code, earlier versions and verdicts", async () => {
    const { current, earlierVersions } = await SavedWork.open('raft.ts', 'starter')
    expect([current, ...earlierVersions.map(({ version }) => version)]).toEqual([
      { code: 'half a pair: \ud83d', isImported: false },
      { code: 'imported', isImported: true },
      { code: 'first try', isImported: false },
    ])
    const progress = await progressFormat.load(await browserStorage(), 'assignments/progress', 'raft.ts')
    expect(progress).toEqual({ verdicts: [{ stage: 'election', isPassed: true }], score: 3, maxScore: 8 })
    expect(localStorage.getItem('tabswarm-assignment:language')).toBe('"py"')
  })

  it("opens a reader's answers, playground projects and walkthroughs", async () => {
    const [answers, edits, drafts] = [openProgress('time'), openSavedEdits(), openDrafts('raft')]
    await Promise.all([answers.loaded, drafts.loaded])
    expect(Object.fromEntries(answers.entries())).toEqual({ 0: 2, 3: true })
    expect(await loadEdits(edits, 'protocol=raft')).toEqual({ 'raft/lab.ts': '// mine' })
    expect(await loadEdits(edits, defaultProjectId)).toEqual({ 'protocol.ts': '// one file' })
    expect(newestFirst(drafts)).toMatchObject([{ title: 'Split vote', link: 'v=1&protocol=raft' }])
  })

  it('hands an answer that was saved by position over to the question that was at that position', async () => {
    const [progress, answers] = [openProgress('time'), openChapterAnswers('time')]
    const names = new Map(Object.entries({ 0: 'lower-number-first', 1: 'written-down' }))
    await moveEarlierAnswers(progress, answers, names)
    expect(answers.entries()).toEqual([['lower-number-first', { answer: '3', outcome: null }]])
    expect(progress.entries()).toEqual([['3', true]])
    await progress.flush()
  })

  it('needs the migration only while it has old data', async () => {
    await contentsOf(await openTab())
    expect(migrateArea).toHaveBeenCalled()
    vi.mocked(migrateArea).mockClear()
    await contentsOf(await openTab())
    expect(migrateArea).not.toHaveBeenCalled()
  })
})

it('an always-on peer keeps its identity, the roster, its documents and its replica', async () => {
  const relay = await startRelay({ host: '127.0.0.1', port: 0 })
  onTestFinished(() => relay.stop())
  const room = await joinRoom({
    ...place,
    storage: 'memory',
    relays: [`ws://127.0.0.1:${relay.port}/relay`],
    openWebSocket: url => new WebSocket(url),
  })
  await room.leave()
  const peer = await startPeer({ link: roomLink(room), dataDirectory: restoreOldDirectory(files.path('peer')) })
  onTestFinished(() => peer.stop())
  expect([peer.room.self, peer.room.roster!.removed]).toEqual([oldPeer.self, ['eve']])
  await expectDraftAndVersion(peer.openDocument('notes'))
  await expectCounter(peer.room, oldPeer.stateId)
})
