// The network map stays legible for up to 12 peers, however they are spread over windows.

import { describe, expect, it } from 'vitest'
import { dividingLine, isInside, overlaps, sideOfLine } from '../../../../src/elements/inspector/geometry.ts'
import { layOutMap, placeLabels } from '../../../../src/elements/inspector/map-layout.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { type NetworkView, pairKey } from '../../../../src/services/inspector/source.ts'

/** A full mesh whose windows run these numbers of peers. */
function meshOf(counts: readonly number[]): NetworkView {
  const windows = counts.map((count, index) => ({
    title: index === 0 ? 'This tab' : `Tab ${index + 1}`,
    isOwn: index === 0,
    peers: Array.from({ length: count }, (_, rank) => peerId(`${index}.${rank}`)),
  }))
  const ids = windows.flatMap(({ peers }) => peers)
  return {
    windows,
    members: ids.map((id, index) => ({ id, name: index === 0 ? 'Ibis60' : 'Lynx', color: 0, isOnline: true })),
    links: ids.flatMap((a, index) => ids.slice(index + 1).map(b => ({ a, b, route: 'direct' }))),
  }
}

const tabs = (count: number) => Array.from({ length: count }, () => 1)
const swarms = [
  [1],
  [4],
  [3, 1],
  [2, 1, 1],
  tabs(4),
  [2, 1, 1, 1],
  tabs(5),
  [1, 4],
  tabs(7),
  [4, 1, 1, 1],
  [12],
  [9, 1, 1, 1],
  tabs(12),
]

describe.each([
  ['a laptop', { width: 690, height: 265 }],
  ['a phone', { width: 356, height: 310 }],
])('on %s', (_, size) => {
  it.each(swarms.map(counts => [counts]))('names every peer and window, and labels routes, for %j', counts => {
    const view = meshOf(counts)
    const layout = layOutMap(view, size)
    const boxes = [...layout.peers.values()]
    expect(boxes.map(({ label }) => label).sort()).toEqual(view.members.map(({ name }) => name).sort())
    expect(layout.windows).toHaveLength(counts.length)
    expect(
      boxes.filter(box => !isInside(box, layout.bounds) || boxes.some(other => other !== box && overlaps(box, other))),
    ).toEqual([])

    const wanted = view.links
      .filter(({ a }) => a === view.members[0]?.id)
      .map(({ a, b }) => ({
        key: pairKey(a, b),
        path: layout.paths.get(pairKey(a, b)) ?? [],
        texts: ['direct, 2 ms', 'direct'],
        isRequired: false,
      }))
    expect(placeLabels(wanted, layout, []).length).toBeGreaterThanOrEqual(Math.floor(0.75 * wanted.length))
  })

  it('draws a hundred peers as dots that stay apart', () => {
    const boxes = [...layOutMap({ ...meshOf(tabs(100)), links: [] }, size).peers.values()]
    expect(boxes).toHaveLength(100)
    expect(boxes.filter(box => box.label !== '' || boxes.some(other => other !== box && overlaps(box, other)))).toEqual(
      [],
    )
  })
})

it('gives up the windows before the names', () => {
  const { windows, peers } = layOutMap(meshOf([4, 4, 4]), { width: 356, height: 310 })
  expect(windows).toEqual([])
  expect([...peers.values()].filter(({ label }) => label !== '')).toHaveLength(12)
})

it('finds a line between two sides only if there is one', () => {
  const left = { x: 0, y: 0 }
  const middle = { x: 100, y: 0 }
  const right = { x: 200, y: 0 }
  const [from = left, to = left] = dividingLine([left, middle], [right], 30) ?? []
  expect([left, middle, right].map(point => Math.sign(sideOfLine(from, to, point)))).toEqual([1, 1, -1])
  expect(dividingLine([left, right], [middle], 30)).toBeNull()
})
