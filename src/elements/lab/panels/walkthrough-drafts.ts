// Drafts of walkthroughs are saved in the browser as share links. An edit replaces only the draft that it was made to, so
// opening a link, changing the run or working in a second tab never overwrites other work.

import { record, uint } from '../../../engine/core/schema.ts'
import type { OpenedSession } from '../../../lab/experiment-from-attributes.ts'
import { serializeShareLink } from '../../../lab/interactive/share-link.ts'
import type { SimulatedRun } from '../../../lab/simulated-run.ts'
import { isEmptyWalkthrough, setWalkthrough, type Walkthrough, walkthroughOf } from '../../../lab/walkthrough.ts'
import { SavedFormat } from '../../../storage/format.ts'
import { anyText, asJson, SavedValues } from '../../../storage/saved-values.ts'
import type { KeyValueStorage } from '../../../storage/storage.ts'
import { openFromShareLink } from '../session/open-from-share-link-or-trace.ts'

export interface Draft {
  readonly title: string
  readonly link: string
  readonly savedAtMs: number
}

/** A link is validated when it is opened. @public */
export const draftFormat = new SavedFormat(
  'walkthrough',
  1,
  asJson(record({ title: anyText, link: anyText, savedAtMs: uint })),
)
const savedLinks = new WeakMap<Walkthrough, string>()

/** A lab's drafts, by their links. */
export type Drafts = SavedValues<Draft>

export const openDrafts = (labName: string, openStorage?: () => Promise<KeyValueStorage>): Drafts =>
  new SavedValues(`walkthroughs/${labName}`, draftFormat, openStorage)

export const newestFirst = (drafts: Drafts): Draft[] =>
  drafts
    .entries()
    .map(([, draft]) => draft)
    .reverse()
    .sort((left, right) => right.savedAtMs - left.savedAtMs)

export const isDraftOf = (run: SimulatedRun, { link }: Draft): boolean => savedLinks.get(walkthroughOf(run)) === link

/** Gives the run this walkthrough and saves it. */
export function saveDraft(drafts: Drafts, run: SimulatedRun, walkthrough: Walkthrough): void {
  const old = savedLinks.get(walkthroughOf(run))
  setWalkthrough(run, walkthrough)
  const [first] = walkthrough.captions
  const link = serializeShareLink(run, first?.position ?? 0)
  savedLinks.set(walkthrough, link)
  const draft = { title: walkthrough.title || (first?.title ?? ''), link, savedAtMs: Date.now() }
  if (old !== undefined) drafts.delete(old)
  if (!isEmptyWalkthrough(walkthrough)) drafts.set(link, draft)
}

export async function openDraft({ link }: Draft): Promise<OpenedSession> {
  const opened = await openFromShareLink(link)
  const { run } = opened.session
  setWalkthrough(run, walkthroughOf(run), { isPresented: false })
  savedLinks.set(walkthroughOf(run), link)
  return opened
}
