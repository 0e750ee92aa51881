// Checks that arrows and their labels stay visible.

import { expect, test } from 'vitest'
import { routeMessages } from '../../../src/diagrams/edge-routing.ts'

test('routes an arrow between adjacent rows as an arc beside them', () => {
  const [x, radius] = [60, 24]
  const nodes = new Map([
    ['n1', { x, y: 30, radius }],
    ['n2', { x, y: 86, radius }],
  ])
  const scene = { nodes, obstacles: [], width: 600, height: 200, scale: 1, curve: 'free' } as const
  for (const [from, to] of [
    ['n1', 'n2'],
    ['n2', 'n1'],
  ] as const) {
    const { points } = routeMessages([{ from, to }], scene)[0]!
    expect(points.every(point => point.x > 0 && point.x < x - radius)).toBe(true)
    expect(Math.abs(points.at(-1)!.y - points[0]!.y)).toBeGreaterThan(40)
  }
})

test('a newly sent message has room for a label only at a fixed position', () => {
  const nodes = new Map([
    ['n1', { x: 50, y: 30, radius: 7 }],
    ['n2', { x: 250, y: 120, radius: 7 }],
  ])
  const scene = { nodes, obstacles: [], width: 300, height: 200, scale: 1, curve: 'straight' } as const
  const message = { from: 'n1', to: 'n2', text: 'count!', progress: 0 }
  expect(routeMessages([message, { ...message, textAt: 0.7 }], scene).map(route => route!.textAt)).toEqual([null, 0.7])
})
