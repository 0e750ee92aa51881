// Defines the visual marks of message types and roles. Shapes, letters and line patterns distinguish them without
// relying on color.

import { type Hue, hues } from '../../../diagrams/model/marks.ts'

export type MarkShape = 'circle' | 'triangle' | 'diamond' | 'square' | 'hexagon' | 'pentagon'

export const markShapes: readonly MarkShape[] = ['circle', 'square', 'triangle', 'diamond', 'hexagon', 'pentagon']

/** Values of SVG's `stroke-dasharray`; the first is a solid line. */
const dashPatterns: readonly string[] = ['none', '7 4', '2 4', '10 4 2 4', '5 3 2 3 2 3']

export interface MessageTypeMark {
  readonly name: string
  /** A few letters, unique among the message types. */
  readonly label: string
  readonly hue: Hue
  readonly shape: MarkShape
  readonly dash: string
}

/** A Byzantine node can send a type that the protocol does not have. */
export const unknownTypeMark: MessageTypeMark = {
  name: '?',
  label: '?',
  hue: 'vermillion',
  shape: 'circle',
  dash: 'none',
}

/** One mark per message type, in the order of the schema. The first twelve differ in shape or hue. */
export function messageTypeMarks(
  names: readonly string[],
  displayNameOf = (name: string) => name,
): ReadonlyMap<string, MessageTypeMark> {
  const labels = shortLabels(names.map(displayNameOf))
  return new Map(
    names.map((name, index) => [
      name,
      {
        name,
        label: labels[index]!,
        hue: hues[index % hues.length]!,
        shape: markShapes[(index + 1) % markShapes.length]!,
        dash: dashPatterns[index % dashPatterns.length]!,
      },
    ]),
  )
}

export interface RoleMark {
  readonly name: string
  readonly letter: string
  readonly hue: Hue
  readonly shape: MarkShape
  /** Drawn as a ring around the shape, so that the leader is found at a glance. */
  readonly isLeader: boolean
}

/** Established role names, which look the same in every protocol. */
const leaderRoles = ['leader', 'primary', 'coordinator', 'proposer', 'commander', 'master']
const candidateRoles = ['candidate', 'preCandidate', 'joining', 'looking']
const followerRoles = ['follower', 'backup', 'participant', 'acceptor', 'lieutenant', 'replica', 'member']
const unknownRoleShapes: readonly MarkShape[] = ['square', 'hexagon', 'pentagon']

/** `others`: the role names of this run that are not in the lists above, in the order in which they occurred. */
export function roleMark(
  name: string,
  others: readonly string[] = [],
  displayNameOf = (name: string) => name,
): RoleMark {
  const letter = displayNameOf(name).slice(0, 1).toUpperCase()
  if (leaderRoles.includes(name)) return { name, letter, hue: 'blue', shape: 'triangle', isLeader: true }
  if (candidateRoles.includes(name)) return { name, letter, hue: 'purple', shape: 'diamond', isLeader: false }
  if (followerRoles.includes(name)) return { name, letter, hue: 'green', shape: 'circle', isLeader: false }
  const index = Math.max(0, others.indexOf(name))
  const hue = hues[(index + 2) % hues.length]!
  return { name, letter, hue, shape: unknownRoleShapes[index % unknownRoleShapes.length]!, isLeader: false }
}

export const isKnownRole = (name: string): boolean =>
  [...leaderRoles, ...candidateRoles, ...followerRoles].includes(name)

/** An SVG path for a shape centered on the origin. The factors give all shapes about the same visual size. */
export function shapePath(shape: MarkShape, radius: number): string {
  switch (shape) {
    case 'circle':
      return `M${-radius} 0a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0Z`
    case 'square':
      return polygonPath(4, radius * 1.2, 1 / 8)
    case 'diamond':
      return polygonPath(4, radius * 1.22, 0)
    case 'triangle':
      return polygonPath(3, radius * 1.3, 0)
    case 'pentagon':
      return polygonPath(5, radius * 1.12, 0)
    case 'hexagon':
      return polygonPath(6, radius * 1.1, 1 / 12)
  }
}

/** Jagged outline of a Byzantine node. */
export function jaggedCirclePath(radius: number): string {
  const teeth = 14
  const points = Array.from({ length: 2 * teeth }, (_, index) =>
    pointOnCircle(index / (2 * teeth), index % 2 === 0 ? radius * 1.16 : radius * 0.94),
  )
  return `M${points.join('L')}Z`
}

/** Arc of a circle around the origin, clockwise from the top; `share` is a fraction of the whole circle. */
export function arcPath(radius: number, share: number): string {
  if (share <= 0) return ''
  if (share >= 1) return shapePath('circle', radius)
  return `M${pointOnCircle(0, radius)}A${radius} ${radius} 0 ${share > 0.5 ? 1 : 0} 1 ${pointOnCircle(share, radius)}`
}

function polygonPath(corners: number, radius: number, turn: number): string {
  return `M${Array.from({ length: corners }, (_, index) => pointOnCircle(turn + index / corners, radius)).join('L')}Z`
}

function pointOnCircle(turns: number, radius: number): string {
  const angle = turns * 2 * Math.PI
  return `${roundToHundredths(Math.sin(angle) * radius)} ${roundToHundredths(-Math.cos(angle) * radius)}`
}

const roundToHundredths = (value: number): number => Math.round(value * 100) / 100

/**
 * Abbreviates each name to its initials. Collisions are resolved with more letters of the last word, and then with a
 * number.
 */
function shortLabels(names: readonly string[]): readonly string[] {
  const taken = new Set<string>()
  return names.map(name => {
    const all = name.replace(/([a-z0-9])([A-Z])/g, '$1 $2').split(/[\s_-]+/)
    const long = all.filter(word => word.length > 2) // drops articles and other short words
    const words = long.length > 0 ? long : all
    const initials = words.map(word => word.slice(0, 1).toUpperCase()).join('')
    const last = words.at(-1) ?? ''
    const longer = Array.from({ length: last.length }, (_, more) => initials + last.slice(1, more + 1))
    const numbered = Array.from({ length: names.length }, (_, more) => `${initials}${more + 2}`)
    const label = [...longer, ...numbered].find(label => !taken.has(label)) ?? name
    taken.add(label)
    return label
  })
}
