// Writes the HTML that embeds a lab in its current state, as a tag or as an iframe.

import type { LabSession } from '../../../lab/interactive/session.ts'
import { serializeShareLink } from '../../../lab/interactive/share-link.ts'
import { SimulatedRun } from '../../../lab/simulated-run.ts'
import { walkthroughOf } from '../../../lab/walkthrough.ts'
import { siteUrl } from '../../shared/site-url.ts'
import { setupPositionOf } from '../playback/steps.ts'
import { shareLinkPrefix } from '../url-hash-controller.ts'

interface EmbeddedLab {
  readonly session: LabSession
  readonly beside: string | null
}

/** A walkthrough opens at its first caption, wherever its author is. */
export const sharedPositionOf = ({ run, position }: LabSession): number =>
  walkthroughOf(run).captions[0]?.position ?? position

/** A run at its setup needs only readable attributes. Anything that happened since goes into `state`. */
function attributesOf({ session, beside }: EmbeddedLab): Record<string, string> {
  const { lab, run, position } = session
  if (!(run instanceof SimulatedRun)) return { protocol: lab.name }
  const state = serializeShareLink(run, sharedPositionOf(session))
  const { v: _version, step: _step, ...fields } = Object.fromEntries(new URLSearchParams(state))
  const isAtSetup =
    position === setupPositionOf(run) && !(fields.edits || fields.inputs || fields.mutant || fields.walkthrough)
  return { ...(isAtSetup ? fields : { protocol: lab.name, state }), ...(beside === null ? {} : { beside }) }
}

const attribute = ([name, value]: readonly [string, string]): string =>
  `${name}="${value.replaceAll('&', '&amp;').replaceAll('"', '&quot;')}"`

export function tagCode(lab: EmbeddedLab): string {
  const script = siteUrl('elements.js')
  const tag = `<swarm-lab ${Object.entries(attributesOf(lab)).map(attribute).join(' ')}></swarm-lab>`
  return script === null ? tag : `<script type="module" ${attribute(['src', script.href])}></script>\n${tag}`
}

/** Returns null if there is no site to point to. */
export function iframeCode(lab: EmbeddedLab, title: string, language: string): string | null {
  const url = siteUrl('demo/embed.html')
  if (url === null) return null
  const { state, ...parameters } = attributesOf(lab)
  url.search = `${new URLSearchParams({ ...parameters, lang: language })}`
  if (state !== undefined) url.hash = `${shareLinkPrefix}1&${state}`
  return `<iframe ${attribute(['src', url.href])} ${attribute(['title', title])} width="100%" height="900" allowfullscreen></iframe>`
}
