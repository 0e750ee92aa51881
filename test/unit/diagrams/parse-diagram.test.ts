// A diagram from another peer is accepted only if it matches the model, and every lab's diagram does.

import { expect, it } from 'vitest'
import { parseDiagram } from '../../../src/diagrams/parse-diagram.ts'
import { clusterMomentOf } from '../../../src/elements/lab/diagram/cluster-moment.ts'
import { drawMoment } from '../../../src/elements/lab/diagram/draw-moment.ts'
import { MessageArrivalTimes } from '../../../src/elements/lab/network/state/message-arrival-times.ts'
import { labNames } from '../../../src/elements/lab/protocol-loaders.ts'
import { openFromAttributes } from '../../../src/elements/lab/session/open-from-attributes.ts'
import { englishLabTexts } from '../../../src/lab/texts.ts'
import { isInSample } from '../../support/tiers.ts'

it.each(labNames.filter(isInSample))('accepts the diagrams of the %s lab', { tags: ['ci'] }, async name => {
  const session = await openFromAttributes(name, {})
  const options = { session, labTexts: englishLabTexts(session.lab), language: 'en', selected: null }
  for (const position of [session.position, 0, session.history.length]) {
    session.goTo(position)
    const moment = clusterMomentOf({ ...options, arrivalTimes: new MessageArrivalTimes(), mentioned: new Set() })
    const json = JSON.stringify(drawMoment(moment, session.lab.diagram).diagram)
    expect(JSON.parse(json)).toMatchObject(parseDiagram(json)!)
  }
})

it('keeps the fields of the model and drops all others', () => {
  const node = { id: 'n1', hue: 'blue', x: 12.5 }
  const json = JSON.stringify({ type: 'row', parts: [{ type: 'network', nodes: [{ ...node, style: 'color: red' }] }] })
  expect(parseDiagram(json)).toEqual({ type: 'row', parts: [{ type: 'network', nodes: [node] }] })
})

it.each([
  '',
  'null',
  '{"type":"constructor"}',
  '{"type":"network"}',
  '{"type":"network","nodes":[{"id":"n1","x":"url(//example.com)"}]}',
  '{"type":"nodes","nodes":[{"id":"n1","icon":"__proto__"}]}',
  '{"type":"metric","text":{"_$litType$":1,"strings":["<img>"],"values":[]}}',
  '{"type":"quorum","members":1e9,"tallies":[]}',
])('rejects %j', json => expect(parseDiagram(json)).toBeNull())

it('rejects a diagram that is nested too deeply to walk', () => {
  expect(parseDiagram(`${'{"type":"row","parts":['.repeat(50_000)}${']}'.repeat(50_000)}`)).toBeNull()
})
