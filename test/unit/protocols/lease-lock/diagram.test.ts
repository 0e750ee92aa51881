// Checks that the diagram shows whose slides are there, and which save was refused.

import { expect, test } from 'vitest'
import type { DiagramNode } from '../../../../src/diagrams/model/marks.ts'
import type { LanesPart } from '../../../../src/diagrams/model/parts.ts'
import lab from '../../../../src/protocols/lease-lock/lab.ts'
import { drawKeyMoment } from '../../elements/lab/diagram/draw-session.ts'

function drawnAt(scenario: string, moment: string) {
  const { lanes, messages } = drawKeyMoment(lab, scenario, moment, 1).diagram as LanesPart
  return {
    leases: lanes[0]!.spans!.map(({ text }) => text),
    slides: (lanes[2]!.header as DiagramNode).detail,
    saves: messages!.map(({ text, isLost }) => `${text}${isLost ? ' (lost)' : ''}`),
  }
}

test('without fencing, a stale write replaces ten slides with one', () => {
  expect(drawnAt('lock-alone', 'sleeper-saves')).toEqual({
    leases: ['n3', 'n4'],
    slides: 'slides: 1',
    saves: ['WRITE', 'WRITE'],
  })
})

test('with fencing, the stale token is rejected and all eleven slides survive', () => {
  expect(drawnAt('lock-with-a-number', 'eleven-slides')).toEqual({
    leases: ['n3 #1', 'n4 #2', 'n3 #3'],
    slides: 'slides: 11',
    saves: ['WRITE #2', '#1 rejected (lost)', 'WRITE #3'],
  })
})

test('a replicated lock survives its leader, but still loses the update without fencing', () => {
  const { lanes } = drawKeyMoment(lab, 'three-lock-servers', 'agreement-is-not-enough', 1).diagram as LanesPart
  const locks = [0, 1, 2].map(place => lanes[place]!.spans!.map(({ text }) => text))
  expect(locks.toSorted()).toEqual([
    ['n3 #1', 'crashed'],
    ['n3 #1', 'n4 #2'],
    ['n3 #1', 'n4 #2'],
  ])
  expect((lanes[4]!.header as DiagramNode).detail).toBe('slides: 1')
})
