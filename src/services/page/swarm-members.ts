// Combines what a page's peers know into one view of the swarm: its members and the links between them.

import type { PeerId } from '../../engine/core/ids.ts'
import { bool, type Infer, list, peer, record, textOf, uint } from '../../engine/core/schema.ts'
import type { ActiveFaults } from '../../network/app/subroom/active-faults.ts'
import type { Subroom } from '../../network/app/subroom/subroom.ts'
import type { Records } from '../../network/room/records/records.ts'
import { type PeerRoute, roomMembersMax, viaOtherPeers } from '../../network/transport/network-adapter.ts'
import type { RoomWithServices } from '../join-room.ts'
import { reachablePeers } from '../reachability.ts'
import { colorCount } from './person.ts'
import type { SameBrowserPeers } from './same-browser-peers.ts'
import { deviceKind, type SwarmWindow } from './windows.ts'

/** A full mesh of twelve takes 132 of the 500 peer connections that Chromium allows a process. */
export const localPeersMax = 12

/** The peers that an author has asked for. Those without a name get the same generated one for every reader. */
export interface StartingPeers {
  readonly count?: number
  readonly names: readonly string[]
}

/** Every member publishes this, because a peer cannot see the links between two others. */
export const memberRecord = record({
  /** The lowest ID among its browser's peers, which therefore share a window on other devices. */
  browser: peer,
  /** The number of its tab in that browser. */
  tab: uint,
  device: deviceKind,
  isStandIn: bool,
  /** Orders the members. */
  number: uint,
  color: uint,
  widgets: list(textOf(32), 16),
  links: list(record({ to: peer, route: textOf(16) }), roomMembersMax),
})

export type MemberRecord = Infer<typeof memberRecord>

/** A room member that runs on this page. */
export interface LocalPeer {
  /** Carries reports and fault commands, whatever faults are in effect. */
  readonly room: RoomWithServices
  /** Where its activities run. */
  readonly subroom: Subroom
  readonly id: PeerId
  readonly name: string
  readonly color: number
  readonly number: number
  /** The tab's own peer, which stands for the visitor. The others are stand-ins. */
  readonly isVisitor: boolean
  readonly isOnline: boolean
}

export interface SwarmMember {
  readonly id: PeerId
  readonly name: string
  /** An index into `personColors`. The class `hue-N` sets `--hue` and `--on-hue` to it. */
  readonly color: number
  /** A member says where it runs only once it has a widget open. */
  readonly place: 'you' | 'page' | 'tab' | 'device' | 'unknown'
  /** Null while its `place` is unknown, and in a class. */
  readonly window: SwarmWindow | null
  /** It has no tab of its own, and moves to another tab when this one closes. */
  readonly isStandIn?: boolean
  /** It is restarting in another tab, and counts as offline until then. */
  readonly isMoving?: boolean
  /** Orders the members. */
  readonly number?: number
  /** False for a peer that was taken offline, and for any other member while it is reconnecting. */
  readonly isOnline: boolean
  /** The kinds of widgets that the member's page has open. */
  readonly widgets: readonly string[]
}

export interface SwarmLink {
  readonly a: PeerId
  readonly b: PeerId
  readonly route: PeerRoute
}

export interface SwarmView {
  /** In the same order on every page. */
  readonly members: readonly SwarmMember[]
  /** This tab comes first, then the browser's other tabs, then other devices. */
  readonly windows: readonly SwarmWindow[]
  readonly links: readonly SwarmLink[]
}

export const linksOf = ({ peers }: RoomWithServices): MemberRecord['links'] =>
  [...peers.values()]
    .filter(({ route, isReachable }) => isReachable && route !== viaOtherPeers)
    .map(({ id, route }) => ({ to: id, route }))

/** The members that the page's peers know, in no particular order. */
export function membersOfSwarm(
  localPeers: ReadonlyMap<LocalPeer, Records<MemberRecord>>,
  own: Pick<MemberRecord, 'widgets' | 'tab' | 'device'>,
  sameBrowserPeers: Pick<SameBrowserPeers, 'has'>,
  faults: ActiveFaults,
): SwarmMember[] {
  const known = new Map<PeerId, SwarmMember>()
  const here: SwarmWindow = { key: 'here', place: 'here', device: own.device, number: own.tab }
  for (const { id, name, color, number, isVisitor, isOnline } of localPeers.keys()) {
    const place = isVisitor ? 'you' : 'page'
    known.set(id, {
      id,
      name,
      color,
      number,
      place,
      window: here,
      isStandIn: !isVisitor,
      isOnline,
      widgets: own.widgets,
    })
  }
  const reachable = new Set([...localPeers.keys()].flatMap(({ room }) => reachablePeers(room)))
  for (const [{ room }, records] of localPeers)
    for (const { id, name } of room.peers.values()) {
      if ((known.get(id)?.window ?? null) !== null) continue
      const published = records.get(id)
      const { number = Number.MAX_SAFE_INTEGER, color = 0, widgets = [], isStandIn = false } = published ?? {}
      const place = published === undefined ? 'unknown' : sameBrowserPeers.has(id) ? 'tab' : 'device'
      const isOnline = reachable.has(id) && !faults.isOffline(id)
      const window = published === undefined ? null : windowOf(published, place === 'tab')
      known.set(id, { id, name, color: color % colorCount, number, place, window, isStandIn, isOnline, widgets })
    }
  return [...known.values()]
}

export function viewOfSwarm(
  localPeers: ReadonlyMap<LocalPeer, Records<MemberRecord>>,
  unordered: readonly SwarmMember[],
  faults: ActiveFaults,
): SwarmView {
  const ordered = unordered.toSorted((x, y) => (x.number ?? 0) - (y.number ?? 0) || (x.id < y.id ? -1 : 1))
  const windows = windowsAmong(ordered)
  const members = ordered.map(member => ({
    ...member,
    window: windows.find(({ key }) => key === member.window?.key) ?? null,
  }))
  const local = [...localPeers.keys()].sort((x, y) => Number(y.isVisitor) - Number(x.isVisitor))
  const isLocal = (id: PeerId) => local.some(peer => peer.id === id)
  const linkable = new Set(members.filter(({ id, isMoving }) => !isMoving && !faults.isOffline(id)).map(({ id }) => id))
  const links = new Map<string, SwarmLink>()
  const add = (link: SwarmLink) => {
    const pair = [link.a, link.b].sort().join()
    if (linkable.has(link.a) && linkable.has(link.b) && !links.has(pair)) links.set(pair, link)
  }
  for (const { id, room } of local) for (const { to, route } of linksOf(room)) add({ a: id, b: to, route })
  // Where one end is on this page, that end knows better than the other end's last record.
  for (const { id } of members.filter(({ id, isOnline }) => isOnline && !isLocal(id))) {
    const published = [...localPeers.values()].map(records => records.get(id)).find(Boolean)
    for (const { to, route } of published?.links ?? []) if (!isLocal(to)) add({ a: id, b: to, route })
  }
  return { members, windows, links: [...links.values()] }
}

const windowOf = ({ browser, tab, device }: MemberRecord, isSameBrowser: boolean): SwarmWindow =>
  isSameBrowser
    ? { key: `tab ${tab}`, place: 'tab', device, number: tab }
    : { key: `device ${browser}`, place: 'device', device, number: 0 }

/** Also numbers the devices of each kind. */
function windowsAmong(members: readonly SwarmMember[]): SwarmWindow[] {
  const distinct = [...new Map(members.flatMap(({ window }) => (window ? [[window.key, window]] : []))).values()]
  const at = (place: SwarmWindow['place']) => distinct.filter(window => window.place === place)
  const devices = at('device').map((window, index, all) => ({
    ...window,
    number: all.slice(0, index + 1).filter(({ device }) => device === window.device).length,
  }))
  return [...at('here'), ...at('tab').sort((a, b) => a.number - b.number), ...devices]
}
