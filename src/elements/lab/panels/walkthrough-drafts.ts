// Drafts of walkthroughs are saved in localStorage as share links. An edit replaces only the draft that it was made to, so
// opening a link, changing the run or working in a second tab never overwrites other work.

import { list, record, textOf, uint } from '../../../engine/core/schema.ts'
import type { OpenedSession } from '../../../lab/experiment-from-attributes.ts'
import { serializeShareLink } from '../../../lab/interactive/share-link.ts'
import type { SimulatedRun } from '../../../lab/simulated-run.ts'
import { isEmptyWalkthrough, setWalkthrough, type Walkthrough, walkthroughOf } from '../../../lab/walkthrough.ts'
import { load, save } from '../../../services/page/web-storage.ts'
import { openFromShareLink } from '../session/open-from-share-link-or-trace.ts'

export interface Draft {
  readonly title: string
  readonly link: string
  readonly savedAtMs: number
}

/** A link is validated when it is opened. Rejecting it here would discard the whole list. */
const draftsSchema = list(record({ title: textOf(Infinity), link: textOf(Infinity), savedAtMs: uint }))
const keyOf = (labName: string): string => `tabswarm walkthroughs ${labName}`
const savedLinks = new WeakMap<Walkthrough, string>()

/** Returns the newest first. */
export const draftsOf = (labName: string): readonly Draft[] => load('localStorage', keyOf(labName), draftsSchema) ?? []

export const isDraftOf = (run: SimulatedRun, { link }: Draft): boolean => savedLinks.get(walkthroughOf(run)) === link

/** Returns false if the storage is blocked or full. */
export function replaceDraft(labName: string, old: string | undefined, draft: Draft | null): boolean {
  const others = draftsOf(labName).filter(({ link }) => link !== old && link !== draft?.link)
  return save('localStorage', keyOf(labName), draft === null ? others : [draft, ...others])
}

/** Gives the run this walkthrough and saves it. Returns false if it could not be saved. */
export function saveDraft(run: SimulatedRun, walkthrough: Walkthrough): boolean {
  const old = savedLinks.get(walkthroughOf(run))
  setWalkthrough(run, walkthrough)
  const [first] = walkthrough.captions
  const link = serializeShareLink(run, first?.position ?? 0)
  savedLinks.set(walkthrough, link)
  const draft = { title: walkthrough.title || (first?.title ?? ''), link, savedAtMs: Date.now() }
  return replaceDraft(run.lab.name, old, isEmptyWalkthrough(walkthrough) ? null : draft)
}

export async function openDraft({ link }: Draft): Promise<OpenedSession> {
  const opened = await openFromShareLink(link)
  const { run } = opened.session
  setWalkthrough(run, walkthroughOf(run), { isPresented: false })
  savedLinks.set(walkthroughOf(run), link)
  return opened
}
