// Where the gossip overview puts up to 12 peers, and the lines between them. A peer's seat follows from its number, so it is
// the same in every tab, and does not change when the peer restarts or when others come and go.

import type { PeerId } from '../../../engine/core/ids.ts'
import { fitText } from '../../../services/activities/fit-text.ts'
import type { PeerDirectory } from '../../../services/activities/scene.ts'
import type { SwarmMember } from '../../../services/page/swarm-members.ts'
import type { Size } from '../frame/content.ts'
import { discHalfWidthOf, nameWidthMax, type PeerOptions, type Point } from '../frame/drawing.ts'

const axes = [
  { x: -1, y: 0 },
  { x: 1, y: 0 },
  { x: 0, y: -1 },
  { x: 0, y: 1 },
]
const corners = (x: number, y: number): Point[] => [
  { x: -x, y: -y },
  { x, y },
  { x, y: -y },
  { x: -x, y },
]
/** The rings are squarer than an ellipse, which leaves room for notes. The ninth seat moves those in the corners aside a little. */
const smallRing = [...axes, ...corners(0.72, 0.9)]
const largeRing = [...axes, ...corners(0.53, 0.92), ...corners(0.93, 0.48)]
const seats = [...largeRing.keys()]

/** The space between a disc and a line. */
const clearance = 4
/** The space between two discs that have grown toward each other. */
const arrowLengthMin = 28

export interface Place extends PeerOptions {
  readonly nameWidth: number
  readonly halfWidth: number
}

export interface Route {
  readonly from: Point
  readonly to: Point
  readonly control: Point
}

/**
 * Guests have large numbers, which several may share. A guest's ID chooses a corner instead, so that it does not take the seat
 * of a peer that is away.
 */
function seatsOf(members: readonly SwarmMember[]): Map<PeerId, number> {
  const taken = new Map<PeerId, number>()
  for (const { id, number = Infinity } of members) {
    const own = number < seats.length ? [number] : []
    const corner = id.charCodeAt(id.length - 1)
    const spare = Number.isFinite(number) ? [0, 1, 2, 3].map(turn => axes.length + ((corner + turn) % 4)) : []
    const seat = [...own, ...spare, ...seats].find(seat => ![...taken.values()].includes(seat))
    if (seat !== undefined) taken.set(id, seat)
  }
  return taken
}

/** Peers sit on a ring, unless two columns show more of their names. */
export function placePeers(peers: PeerDirectory, size: Size): Map<PeerId, Place> {
  const taken = seatsOf(peers.members)
  const ring = withNames(onRing(taken, size), peers, size)
  const columns = withNames(inColumns(taken, size), peers, size)
  const lettersIn = (places: ReadonlyMap<PeerId, Place>) =>
    [...places].map(([id, { nameWidth }]) => fitText(peers.nameOf(id), nameWidth).replace('…', '')).join('').length
  return lettersIn(columns) > lettersIn(ring) ? columns : ring
}

function onRing(taken: ReadonlyMap<PeerId, number>, { width, height }: Size): Map<PeerId, PeerOptions> {
  const lastSeat = Math.max(0, ...taken.values())
  const isLarge = lastSeat >= smallRing.length
  const isShort = height < 300
  const notesMax = isLarge && isShort ? 1 : 2
  const radiusMax = (isShort ? 18 : 28) * (isLarge ? 0.62 : 1)
  const radius = isLarge || lastSeat < axes.length ? radiusMax : 0.8 * radiusMax
  const isCompact = isShort || isLarge
  const radiusX = Math.min(width / 2 - 44, 280)
  const radiusY = height / 2 - radiusMax - 6 - notesMax * (isCompact ? 13 : 16)
  const places = new Map<PeerId, PeerOptions>()
  for (const [id, seat] of taken) {
    const { x, y } = (isLarge ? largeRing : smallRing)[seat] ?? { x: 0, y: 0 }
    places.set(id, {
      x: width / 2 + x * radiusX,
      y: height / 2 + y * radiusY,
      radius,
      notesAt: y < 0 ? 'above' : 'below',
      notesMax,
      isCompact,
    })
  }
  return places
}

/** The columns bulge like the sides of a ring, so that an arrow within a column can pass the peers in between. */
function inColumns(taken: ReadonlyMap<PeerId, number>, { width, height }: Size): Map<PeerId, PeerOptions> {
  const rowCount = Math.ceil((Math.max(0, ...taken.values()) + 1) / 2)
  const pitch = height / rowCount
  const radius = Math.max(9, Math.min(15, pitch / 2 - 11))
  const radiusX = Math.min(width / 2 - 44, 280)
  const places = new Map<PeerId, PeerOptions>()
  for (const [id, seat] of taken) {
    const y = (Math.floor(seat / 2) + 0.5) * pitch
    const bulge = 1 - 0.4 * ((2 * y) / height - 1) ** 2
    const notesAt = y < height / 2 ? 'above' : 'below'
    places.set(id, {
      x: width / 2 + (seat % 2 === 0 ? -1 : 1) * bulge * radiusX,
      y: y + (notesAt === 'above' ? 6 : -6),
      radius,
      notesAt,
      notesMax: pitch < 80 ? 1 : 2,
      isCompact: true,
    })
  }
  return places
}

/** Widens each disc for its name, up to halfway to the peers beside it. A disc at the edge grows inward. */
function withNames(
  places: ReadonlyMap<PeerId, PeerOptions>,
  peers: PeerDirectory,
  { width }: Size,
): Map<PeerId, Place> {
  const named = new Map<PeerId, Place>()
  for (const [id, place] of places) {
    const { x, y, radius } = place
    const isBeside = (other: PeerOptions) => other !== place && Math.abs(other.y - y) < 2 * radius + 8
    const borders = [...places.values()].filter(isBeside).map(other => (other.x + x) / 2)
    const left = Math.max(clearance, ...borders.filter(border => border < x).map(border => border + arrowLengthMin / 2))
    const right = Math.min(
      width - clearance,
      ...borders.filter(border => border > x).map(border => border - arrowLengthMin / 2),
    )
    const name = peers.nameOf(id)
    const nameWidth = Math.max(nameWidthMax, right - left - 10)
    const halfWidth = discHalfWidthOf(name, radius, nameWidth)
    const isWidened = halfWidth > discHalfWidthOf(name, radius)
    const fittedX = isWidened ? Math.max(left + halfWidth, Math.min(right - halfWidth, x)) : x
    named.set(id, { ...place, x: fittedX, nameWidth, halfWidth })
  }
  return named
}

const touches = ({ x, y, radius, halfWidth }: Place, point: Point): boolean =>
  Math.hypot(Math.max(0, Math.abs(point.x - x) - (halfWidth - radius)), point.y - y) < radius + clearance

function coversNotes({ x, y, radius, notesAt, notesMax = 0 }: Place, point: Point): boolean {
  const outward = (point.y - y) * (notesAt === 'above' ? -1 : 1) - radius
  return Math.abs(point.x - x) < 24 && outward > 0 && outward < 13 * notesMax
}

const between = (from: Point, to: Point, share: number): Point => ({
  x: from.x + (to.x - from.x) * share,
  y: from.y + (to.y - from.y) * share,
})

/** A point on a quadratic Bézier curve. */
export function pointOnCurve(from: Point, control: Point, to: Point, share: number): Point {
  const mix = (axis: keyof Point) =>
    (1 - share) ** 2 * from[axis] + 2 * share * (1 - share) * control[axis] + share ** 2 * to[axis]
  return { x: mix('x'), y: mix('y') }
}

const shares = Array.from({ length: 21 }, (_, index) => index / 20)

/** Runs from edge to edge. It bends toward the ring's center if it would otherwise pass under a third peer or a note. */
export function routeBetween(from: Place, to: Place, places: readonly Place[], { width, height }: Size): Route {
  const center = { x: width / 2, y: height / 2 }
  const isHidden = (point: Point) =>
    places.some(place => coversNotes(place, point) || (place !== from && place !== to && touches(place, point)))
  const isClear = (control: Point) => !shares.some(share => isHidden(pointOnCurve(from, control, to, share)))
  const control =
    [0, 0.25, 0.5, 0.75].map(pull => between(between(from, to, 0.5), center, pull)).find(isClear) ?? center
  const edgeOf = (place: Place) => {
    const length = Math.hypot(control.x - place.x, control.y - place.y)
    let distance = place.radius
    while (distance < length - 4 && touches(place, between(place, control, distance / length))) distance++
    return between(place, control, distance / length)
  }
  return { from: edgeOf(from), to: edgeOf(to), control }
}
