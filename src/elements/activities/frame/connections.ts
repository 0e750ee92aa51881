// The status in an activity's top bar, and the Network view that it opens.

import { html, nothing, type TemplateResult } from 'lit'
import { guard } from 'lit/directives/guard.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { InspectorSource } from '../../../services/inspector/source.ts'
import { connectionStatusOf } from '../../../services/page/connection-status.ts'
import type { PageRoom } from '../../../services/page/page-room.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import type { SwarmView } from '../../../services/page/swarm-members.ts'
import { loadElement } from '../../element-loaders.ts'
import { pollingMessage, serverProblemText } from '../../room/server-problems.ts'
import { networkViewOf } from '../../room/windows.ts'
import type { Content } from './content.ts'

/** Counts the peers that are connected to another one. */
export const connectedCountOf = ({ links }: SwarmView): number =>
  Math.max(1, new Set(links.flatMap(({ a, b }) => [a, b])).size)

/** The author has named a room for all visitors, but they have no way to find each other. */
const lacksRelay = (pageRoom: PageRoom): boolean =>
  pageRoom.isPublic && pageRoom.isShared && pageRoom.servers === 'none' && !pageRoom.needsConsent

const missingRelayText = ({ name }: PageRoom, t: Translator): string =>
  t('Only this browser’s tabs can join the room “{name}”, because this site has no relay.', { name })

/** Null while some server responds, or if the swarm needs none. */
function serverProblemOf({ pageRoom, peers: [first] }: PageSwarm, t: Translator): string | null {
  const problem = pageRoom && first && connectionStatusOf(first.room)?.problem
  return problem ? serverProblemText(problem, t) : null
}

export function renderMissingRelay(swarm: PageSwarm | null, t: Translator): Content {
  const problem = swarm?.pageRoom?.isPublic && serverProblemOf(swarm, t)
  if (problem) return html`<p class="problem" role="alert">${problem}</p>`
  if (!swarm?.pageRoom || !lacksRelay(swarm.pageRoom)) return nothing
  return html`<p class="problem" role="alert">${missingRelayText(swarm.pageRoom, t)}
    ${t('To let other visitors in, the page’s author can set {relays} or {meet}.', { relays: 'relays="wss://…"', meet: 'meet="anywhere"' })}</p>`
}

export function statusText({ view, pageRoom }: PageSwarm, t: Translator): string {
  const count = connectedCountOf(view)
  if (pageRoom && lacksRelay(pageRoom)) return t('{count, plural, one {# peer} other {# peers}}, no relay', { count })
  if (pageRoom?.hasStorage === false) return t('{count, plural, one {# peer} other {# peers}}, no storage', { count })
  if (allUse(view, 'direct', 'turn')) return t('{count} peers over WebRTC', { count })
  if (allUse(view, 'tabs')) return t('{count} peers without WebRTC', { count })
  return t('{count, plural, one {# peer} other {# peers}}', { count })
}

const allUse = ({ links }: SwarmView, ...routes: readonly string[]): boolean =>
  links.length > 0 && links.every(({ route }) => routes.includes(route))

/** The ways in which this page falls short of a real swarm, if any. */
export function limitationsText(swarm: PageSwarm, t: Translator): string {
  const { view, pageRoom } = swarm
  const sentences = [
    serverProblemOf(swarm, t),
    pageRoom && lacksRelay(pageRoom) ? missingRelayText(pageRoom, t) : '',
    allUse(view, 'tabs')
      ? t('WebRTC is not connecting, so the peers in this browser use a BroadcastChannel instead.')
      : '',
    pageRoom?.hasStorage === false
      ? t('Storage is blocked, so the peers keep everything in memory until you reload.')
      : '',
  ]
  return sentences.filter(Boolean).join(' ')
}

export interface NetworkViewOptions {
  /** The peer whose connection timeline a caption's link has asked for. */
  readonly timelineOf: PeerId | null
  readonly isPaused: boolean
  /** Another view is shown, and the inspector only keeps capturing. */
  readonly isInBackground: boolean
  readonly channelPrefixes: readonly string[]
  /** The card's main action, for the inspector's `action` slot. */
  readonly action: Content
}

export function renderNetworkView(swarm: PageSwarm, options: NetworkViewOptions): TemplateResult {
  const { timelineOf, isPaused, isInBackground, channelPrefixes, action } = options
  // The inspector would start a new capture for a new object.
  const source = guard([swarm], () => sourceOfSwarm(swarm, channelPrefixes))
  void loadElement('swarm-inspector')
  return html`<swarm-inspector .source=${source} .timelinePeer=${timelineOf} .isPaused=${isPaused} .isInBackground=${isInBackground}>${action}</swarm-inspector>`
}

export const sourceOfSwarm = (swarm: PageSwarm, channelPrefixes?: readonly string[]): InspectorSource => ({
  ...(channelPrefixes && { channelPrefixes }),
  get rooms() {
    return swarm.peers.map(({ room }) => room)
  },
  faults: swarm.faults,
  subscribe: listener => swarm.subscribe(listener),
  view(t) {
    const note = `${limitationsText(swarm, t)} ${discoveryText(swarm, t)}`.trim()
    return { ...networkViewOf(swarm, t), note }
  },
})

function discoveryText({ pageRoom, peers }: PageSwarm, t: Translator): string {
  if (!pageRoom) return ''
  if (pageRoom.servers === 'none') return t('These peers found each other without a server.')
  const status = peers[0] && connectionStatusOf(peers[0].room)
  if (status?.problem) return '' // The limitations name it.
  if (pageRoom.servers === 'public') return t('Devices find each other through public servers.')
  return `${t('Devices find each other through this site’s relay.')} ${status?.isPolling ? t(pollingMessage) : ''}`
}
