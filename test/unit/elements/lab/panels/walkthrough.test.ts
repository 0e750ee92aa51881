// An author's captions become the steps of a shared run, are validated as untrusted input, and survive as drafts.

import { beforeEach, expect, test } from 'vitest'
import { captionOf, mentionedIn } from '../../../../../src/elements/lab/caption.ts'
import { sharedPositionOf } from '../../../../../src/elements/lab/panels/lab-widget.ts'
import {
  type Drafts,
  newestFirst,
  openDraft,
  openDrafts,
  saveDraft,
} from '../../../../../src/elements/lab/panels/walkthrough-drafts.ts'
import { stepToMoment } from '../../../../../src/elements/lab/playback/steps.ts'
import { openFromShareLink } from '../../../../../src/elements/lab/session/open-from-share-link-or-trace.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import { parseShareLink, serializeShareLink } from '../../../../../src/lab/interactive/share-link.ts'
import { momentsOf } from '../../../../../src/lab/player-moments.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'
import { englishLabTexts } from '../../../../../src/lab/texts.ts'
import { walkthroughLimits, walkthroughOf, withCaption } from '../../../../../src/lab/walkthrough.ts'
import { english } from '../../../../../src/locales/translator.ts'
import raft from '../../../../../src/protocols/raft/lab.ts'
import { StorageError } from '../../../../../src/storage/storage.ts'
import { memoryDisk } from '../../../storage/test-storage.ts'

let drafts: Drafts
beforeEach(() => {
  const disk = memoryDisk()
  drafts = openDrafts('raft', async () => disk)
})

const shownIn = (session: LabSession) =>
  captionOf(session, { labTexts: englishLabTexts(raft), t: english, runCaptions: null })
const textsIn = ({ run }: LabSession) => walkthroughOf(run).captions.map(({ text }) => text)
const crash = (session: LabSession, index: number) =>
  expect(
    session.perform({ type: 'fault', fault: { type: 'crash', node: session.members[index]!, disk: 'synced' } }),
  ).toBe(true)

function write({ run, position }: LabSession, text: string | null): void {
  const content = text === null ? null : { title: 'Step', text }
  saveDraft(drafts, run as SimulatedRun, withCaption(walkthroughOf(run), position, content))
}

/** Captions a point before a crash, the crash itself and a later point. */
function authored(): LabSession {
  const session = new LabSession(new SimulatedRun({ lab: raft, seed: 1, scenario: 'calm' }))
  session.play(500)
  write(session, 'before')
  crash(session, 0)
  write(session, 'crash')
  session.play(2_000)
  write(session, 'after')
  return session
}

const share = async (author: LabSession) =>
  (await openFromShareLink(serializeShareLink(author.run as SimulatedRun, sharedPositionOf(author)))).session

test('a reader starts at the first caption, and steps through the captions only', async () => {
  const author = authored()
  const reader = await share(author)
  const seen = [shownIn(reader).text]
  while (stepToMoment(reader, true)) seen.push(shownIn(reader).text)
  expect(seen).toEqual(['before', 'crash', 'after'])
  expect(reader.currentEvent).toEqual(author.currentEvent)
  for (const expected of ['crash', 'before', 'before']) {
    stepToMoment(reader, false)
    expect(shownIn(reader)).toMatchObject({ text: expected, isCurrent: true })
  }
})

test("a reader's action drops the captions after it, and Undo brings them back", async () => {
  const reader = await share(authored())
  crash(reader, 1)
  expect(momentsOf(reader.run).map(({ type }) => type)).toEqual(['authored', 'action'])
  reader.undo()
  expect(textsIn(reader)).toEqual(['before', 'crash', 'after'])
})

test('a caption is plain text', async () => {
  const author = authored()
  const text = '<b>{n1}</b> {n, plural, one {x}} 100% & #more'
  write(author, text)
  const reader = await share(author)
  reader.goTo(author.position)
  expect(shownIn(reader)).toMatchObject({ text, isPlain: true })
  expect(mentionedIn(shownIn(reader)).size).toBe(0)
})

const linkWith = (captions: unknown, title: unknown = '') =>
  `v=1&protocol=raft&walkthrough=${encodeURIComponent(JSON.stringify({ title, captions }))}&step=0`
const at = (position: number, text = '') => ({ position, title: '', text })
const many = (length: number) => Array.from({ length }, (_, position) => at(position))
const longestText = '群'.repeat(walkthroughLimits.textLength)

test('a link can hold as much as the editor allows', () => {
  expect(parseShareLink(linkWith(many(walkthroughLimits.captions))).walkthrough?.captions).toHaveLength(12)
  expect(parseShareLink(linkWith([at(0, longestText)])).walkthrough?.captions[0]?.text).toBe(longestText)
})

test.each([
  ['too many captions', linkWith(many(walkthroughLimits.captions + 1))],
  ['too much text', linkWith([at(0, `${longestText}x`)])],
  ['a title that is not text', linkWith([], { length: 1 })],
  ['two captions at one position', linkWith([at(3), at(3)])],
  ['captions out of order', linkWith([at(3), at(2)])],
  ['a negative position', linkWith([at(-1)])],
  ['an unknown field', linkWith([{ ...at(1), type: 'violation' }])],
])('a link with %s is rejected', (_, link) => {
  expect(() => parseShareLink(link)).toThrow('link.walkthrough')
})

test('edits update one draft, also after it is reopened', async () => {
  authored()
  expect(newestFirst(drafts)).toHaveLength(1)
  const { session } = await openDraft(newestFirst(drafts)[0]!)
  write(session, null)
  expect(newestFirst(drafts)).toHaveLength(1)
  expect(textsIn((await openDraft(newestFirst(drafts)[0]!)).session)).toEqual(['crash', 'after'])
})

test('an undone action, another run or an opened link never overwrites a draft', async () => {
  const author = authored()
  const [original] = newestFirst(drafts)
  write(await share(author), 'edited from the link')
  author.undo()
  expect(textsIn(author)).toEqual(['before'])
  write(author, 'edited after Undo')
  write(new LabSession(new SimulatedRun({ lab: raft, seed: 2 })), 'another run')
  expect(newestFirst(drafts)).toHaveLength(4)
  expect(newestFirst(drafts).at(-1)).toEqual(original)
})

test('without storage, an edit applies and reports that it was not saved', async () => {
  drafts = openDrafts('raft', () => Promise.reject(new StorageError('missing', 'no storage')))
  const session = authored()
  write(session, 'unsaved')
  expect(await drafts.flush()).toBe(false)
  expect(textsIn(session)).toEqual(['before', 'crash', 'unsaved'])
})
