// Checks that the diagram separates what the observer can know from the actual state.

import { expect, test } from 'vitest'
import type { Diagram, LanesPart, NetworkPart, NodesPart } from '../../../../src/diagrams/model/parts.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/ping/lab.ts'
import { drawKeyMoment, drawSession } from '../../elements/lab/diagram/draw-session.ts'

const partsOf = (part: Diagram): readonly Diagram[] => ('parts' in part ? part.parts.flatMap(partsOf) : [part])

function drawnAt(moment: string): { readonly n3: string; readonly truth: string } {
  const { nodes, diagram } = drawKeyMoment(lab, 'closed-lid', moment, 1)
  const row = partsOf(diagram).find((part): part is NodesPart => part.type === 'nodes')!
  const captions = row.nodes.map(({ caption }) => caption)
  return { n3: nodes[2]!.caption!, truth: `${row.title}: ${captions.join(` ${row.separator} `)}` }
}

test('a suspected node could be crashed or paused until it replies', () => {
  expect(drawnAt('all-there')).toEqual({ n3: 'trusted', truth: 'actual state: running' })
  expect(drawnAt('lid-closes')).toEqual({ n3: 'trusted', truth: 'actual state: paused' })
  expect(drawnAt('silence')).toEqual({ n3: 'suspected', truth: 'could be: crashed or paused' })
  expect(drawnAt('there-again')).toEqual({ n3: 'trusted again', truth: 'actual state: was paused for 3 s' })
})

test('a node that is trusted again shows its current pong as received, even while stale pongs are in flight', () => {
  const [network] = partsOf(drawKeyMoment(lab, 'closed-lid', 'there-again', 1).diagram)
  expect(network!.messages!.find(({ from }) => from === 'n3')).toMatchObject({ text: 'pong', progress: 1 })
})

test('the diagram shows the state of two suspected nodes', () => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'closed-lid' }))
  session.goToKeyMoment('all-there')
  session.perform({ type: 'fault', fault: { type: 'crash', node: session.members[1]!, disk: 'synced' } })
  session.run.advanceTo(4_000)
  session.goToTime(4_000)
  const asked = partsOf(drawSession(session).diagram).flatMap(part =>
    part.type === 'nodes' ? [part.nodes[0]!.id] : [],
  )
  expect(asked).toEqual(['n3', 'n2'])
})

test('rounds from before a peer joined do not count as missed', () => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'closed-lid' }))
  session.goToKeyMoment('all-there')
  session.perform({ type: 'fault', fault: { type: 'join', node: peerId('n4') } })
  session.run.advanceTo(4_200)
  session.goToTime(4_200)
  const { lanes } = partsOf(drawSession(session).diagram).find((part): part is LanesPart => part.type === 'lanes')!
  const resultsOf = (node: string) =>
    new Set(lanes.find(({ header }) => header === node)!.events!.map(({ result }) => result))
  expect(resultsOf('n3')).toContain('failed')
  expect(resultsOf('n4')).toEqual(new Set(['ok']))
})

test('both peers are trusted once the network recovers', () => {
  const { nodes } = drawKeyMoment(lab, 'slow-answers', 'fast-again', 1)
  expect(nodes.map(({ caption }) => caption)).toEqual(['observer', 'trusted', 'trusted'])
})

test('the diagram compares each trusted peer’s round-trip time with the timeout', () => {
  const [network] = partsOf(drawKeyMoment(lab, 'closed-lid', 'silence', 1).diagram) as [NetworkPart]
  expect(network.nodes.map(({ detail }) => detail)).toEqual(['timeout 250 ms', 'RTT 4 ms', undefined])
})
