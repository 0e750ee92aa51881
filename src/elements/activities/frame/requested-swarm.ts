// Decides which swarm an element's attributes ask for, and opens it.

import { uint } from '../../../engine/core/schema.ts'
import { digest } from '../../../engine/core/state-digest.ts'
import { msg, type Text } from '../../../engine/core/text.ts'
import type { Translator } from '../../../locales/translator.ts'
import { nameLengthMax } from '../../../services/page/known-names.ts'
import { pageAddress, pageLinkFields, pageLinkFor, type RoomPurpose } from '../../../services/page/page-link.ts'
import type { CountedReference } from '../../../services/page/reference-counted.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { localPeersMax, type StartingPeers } from '../../../services/page/swarm-members.ts'
import { load, save } from '../../../services/page/web-storage.ts'
import { openPageRoom } from '../../room/room-from-attributes.ts'
import { animalsIn } from '../../shared/animal-names.ts'
import { Lazy } from '../../shared/lazy-loading.ts'

/** Elements with equal requests share a swarm. */
export interface SwarmRequest {
  /**
   * - `site`: the browser's one swarm for the whole site.
   * - `room`: all visitors meet in the room called `name`.
   * - `page`: the browser's swarm for this page and `name`, by which links refer to it.
   * - `figure`: one element's peers, which never leave the page and save nothing.
   */
  readonly scope: 'site' | 'room' | 'page' | 'figure'
  readonly name: string
  /** A digest of the settings. What a swarm has saved under other settings is not the author's starting state. */
  readonly setup: string
  readonly peers: string
  readonly relays: string
  readonly meet: string
}

export const siteSwarm: SwarmRequest = { scope: 'site', name: '', setup: '', peers: '', relays: '', meet: '' }

/** Elements that share one promise continue in the order in which they asked. */
export const swarmCode = new Lazy(() => import('../../../services/page/swarm.ts'))

const activitySelector =
  'swarm-gossip, swarm-dht, swarm-document, swarm-proof-of-work, swarm-proof-of-stake, swarm-vote'
const shownLengthMax = 40

/** Null unless the text is a count or a list of names. Empty text gives the default. */
export function parsePeers(text: string): StartingPeers | null {
  if (text === '') return { names: [] }
  const names = /^\d+$/.test(text) ? [] : text.split(',').map(name => name.trim())
  const count = names.length || Number(text)
  // Actions also refer to peers by number, so a name must not look like one.
  const isName = (name: string) => /^\p{L}/u.test(name) && name.length <= nameLengthMax
  const areDistinct = new Set(names.map(name => name.toLowerCase())).size === names.length
  return count >= 1 && count <= localPeersMax && areDistinct && names.every(isName) ? { count, names } : null
}

/** The element's code may not have loaded yet. */
export const settingOf = (element: Element, name: string): string =>
  `${Reflect.get(element, name) ?? element.getAttribute(name) ?? ''}`.trim()

/** The first activity with a value decides for all that have the same `room` or `swarm`, whichever of them starts first. */
export function sharedRequest(element: Element, attribute: 'room' | 'swarm', name: string): SwarmRequest {
  const activities = (element.getRootNode() as ParentNode).querySelectorAll(activitySelector)
  const group = [...activities].filter(other => settingOf(other, attribute) === name.trim())
  const first = (setting: string) => group.map(other => settingOf(other, setting)).find(Boolean) ?? ''
  const shared = { name, setup: '', relays: first('relays'), meet: first('meet') }
  return attribute === 'room'
    ? { ...shared, scope: 'room', peers: '' }
    : { ...shared, scope: 'page', peers: first('peers') }
}

/** Why the swarm does not have the `peers` that an element asks for, if it does not. */
export function problemWithPeers(peers: string, request: SwarmRequest): Text | null {
  const attribute = (value: string) => `peers="${value.slice(0, shownLengthMax)}"`
  const parsed = parsePeers(peers)
  if (parsed === null)
    return msg(
      '{attribute} is invalid, so it is ignored. Use a number from 1 to {max}, or up to {max} different names such as “Ana, Ben, Cleo”. A name starts with a letter and has at most {lengthMax} characters.',
      { attribute: attribute(peers), max: localPeersMax, lengthMax: nameLengthMax },
    )
  if (request.scope !== 'page' || peers === '' || digest(parsed) === digest(parsePeers(request.peers))) return null
  return msg('{attribute} is ignored, because an earlier activity in the swarm “{name}” has {other}.', {
    attribute: attribute(peers),
    name: request.name.slice(0, shownLengthMax),
    other: attribute(request.peers),
  })
}

/** Whom the page's link has to be addressed to. Throws `RoomLinkError` if it is damaged. */
function purposeOf({ scope, name }: SwarmRequest): RoomPurpose {
  if (scope === 'site' || scope === 'room') return 'swarm'
  // A link that names no swarm, such as an iframe's `#room=cs101`, can only mean the page's only activity.
  const isMeant = scope === 'page' && document.querySelectorAll(activitySelector).length === 1 && pageLinkFor('swarm')
  return isMeant ? 'swarm' : `swarm ${name}`
}

/** Whether the page was opened with a link to this swarm. A damaged link counts, so that the element reports it. */
export function isLinkedTo(request: SwarmRequest): boolean {
  try {
    return request.scope !== 'figure' && pageLinkFor(purposeOf(request)) !== null
  } catch {
    return true
  }
}

/** A tab that was opened for one swarm must not take stand-ins from the page's other swarms. */
const siteOf = (request: SwarmRequest): string =>
  digest([pageAddress(), pageLinkFields().get('swarm'), request.setup, request.peers])

/** For browsers that block storage. */
const unsavedResets = new Map<string, number>()
const resetsKeyOf = (request: SwarmRequest) => `tabswarm resets of swarm ${request.name} ${siteOf(request)}`
const resetsAt = (key: string) => unsavedResets.get(key) ?? load('localStorage', key, uint) ?? 0

/** Replaces the page's swarm for this request with a new one. The change survives a reload. */
export function discardSwarm(request: SwarmRequest): void {
  const key = resetsKeyOf(request)
  const count = resetsAt(key) + 1
  if (!save('localStorage', key, count)) unsavedResets.set(key, count)
}

export async function acquireSwarm(request: SwarmRequest, t: Translator): Promise<CountedReference<PageSwarm>> {
  const { acquirePageSwarm } = await swarmCode.load()
  const { scope, name, relays, meet } = request
  const purpose = purposeOf(request)
  const link = scope === 'site' || scope === 'page' ? pageLinkFor(purpose) : null
  const resets = scope === 'page' ? resetsAt(resetsKeyOf(request)) : 0
  const openRoom = () =>
    openPageRoom({
      purpose,
      room: scope === 'room' ? name : '',
      relays,
      meet,
      asksForConsent: true,
      ...(scope === 'page' && { site: `${siteOf(request)}-${resets}` }),
      ...(scope === 'figure' && { isTemporary: true, ignoresLink: true }),
    })
  const key = link === null ? JSON.stringify([request, resets]) : link.room + (link.key ?? '')
  const peers = purpose === 'swarm' ? null : (parsePeers(request.peers) ?? { names: [] })
  return await acquirePageSwarm(key, openRoom, animalsIn(t), peers)
}
