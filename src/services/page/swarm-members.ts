// Combines what a page's peers know into one view of the swarm: its members and the links between them.

import type { PeerId } from '../../engine/core/ids.ts'
import { type Infer, list, peer, record, textOf, uint } from '../../engine/core/schema.ts'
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

/** Every member publishes this, because a peer cannot see the links between two others. */
export const memberRecord = record({
  /** The lowest ID among its browser's peers, which therefore share a window on other devices. */
  browser: peer,
  /** The number of its tab in that browser. */
  tab: uint,
  device: deviceKind,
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
  /** The page's first peer, which stands for the visitor and cannot be closed. */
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
  /** False for a peer that was taken offline, and for any other member while it is reconnecting. */
  readonly isOnline: boolean
  /** The kinds of widgets that the member's page has open. */
  readonly widgets: readonly string[]
}

export interface SwarmLink {
  readonly a: PeerId
  readonly b: PeerId
  readonly route: PeerRoute
  /** Measured by the visitor's peer, so null on other links. */
  readonly roundTripMs: number | null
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

/** Ignores jitter of up to 2 ms or a quarter, which would otherwise redraw an idle page with almost every pong. */
const steadyRoundTripMs = (measuredMs: number, shownMs: number | null): number =>
  shownMs !== null && Math.abs(measuredMs - shownMs) <= Math.max(2, shownMs / 4)
    ? shownMs
    : Math.max(1, Math.round(measuredMs))

export function viewOfSwarm(
  localPeers: ReadonlyMap<LocalPeer, Records<MemberRecord>>,
  own: Pick<MemberRecord, 'widgets' | 'tab' | 'device'>,
  sameBrowserPeers: SameBrowserPeers,
  previous: SwarmView,
  faults: ActiveFaults,
): SwarmView {
  const known = new Map<PeerId, { member: SwarmMember; number: number; links: MemberRecord['links'] }>()
  const here: SwarmWindow = { key: 'here', place: 'here', device: own.device, number: own.tab }
  for (const { id, name, color, number, isVisitor, isOnline, room } of localPeers.keys()) {
    const place = isVisitor ? 'you' : 'page'
    known.set(id, {
      member: { id, name, color, place, window: here, isOnline, widgets: own.widgets },
      number,
      links: linksOf(room),
    })
  }
  const reachable = new Set([...localPeers.keys()].flatMap(({ room }) => reachablePeers(room)))
  for (const [{ room }, records] of localPeers)
    for (const { id, name } of room.peers.values()) {
      if (known.has(id)) continue
      const published = records.get(id)
      const { number = Infinity, color = 0, widgets = [], links = [] } = published ?? {}
      const place = published === undefined ? 'unknown' : sameBrowserPeers.has(id) ? 'tab' : 'device'
      const isOnline = reachable.has(id) && !faults.isOffline(id)
      const window = published === undefined ? null : windowOf(published, place === 'tab')
      const member = { id, name, color: color % colorCount, place, window, isOnline, widgets } as const
      known.set(id, { member, number, links: isOnline ? links : [] })
    }

  const visitor = [...localPeers.keys()].find(({ isVisitor }) => isVisitor)
  const isLocal = (id: PeerId) => ['you', 'page'].includes(known.get(id)!.member.place)
  const entries = [...known.values()].sort((x, y) => x.number - y.number || (x.member.id < y.member.id ? -1 : 1))
  const windows = windowsAmong(entries.map(({ member }) => member))
  const members = entries.map(({ member }) => ({
    ...member,
    window: windows.find(({ key }) => key === member.window?.key) ?? null,
  }))
  // The visitor's links come first, because only they have a round-trip time.
  const ends = [...entries].sort((x, y) => Number(y.member.place === 'you') - Number(x.member.place === 'you'))
  const links = new Map<string, SwarmLink>()
  for (const { member, links: outgoing } of ends)
    for (const { to, route } of outgoing) {
      const pair = [member.id, to].sort().join()
      // Where one end is on this page, that end knows better than the other end's last record.
      if (!known.has(to) || links.has(pair) || (isLocal(to) && !isLocal(member.id))) continue
      if (faults.isOffline(member.id) || faults.isOffline(to)) continue
      const measuredMs = member.id === visitor?.id ? (visitor.room.peers.get(to)?.roundTripMs ?? null) : null
      const shownMs = previous.links.find(({ a, b }) => a === member.id && b === to)?.roundTripMs ?? null
      const roundTripMs = measuredMs === null ? null : steadyRoundTripMs(measuredMs, shownMs)
      links.set(pair, { a: member.id, b: to, route, roundTripMs })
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
