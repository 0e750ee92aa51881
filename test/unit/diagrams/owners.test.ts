// Every kind of diagram names the participant behind each node, either next to the node or in the legend.

import type { TemplateResult } from 'lit'
import { beforeAll, expect, test } from 'vitest'
import type { Diagram } from '../../../src/diagrams/model/parts.ts'
import { loadLazyParts, renderDiagram } from '../../../src/diagrams/render-diagram.ts'

beforeAll(async () => void (await loadLazyParts()))

/** Enough of Lit's output to find elements and their text. Directives render as nothing. */
function markupOf(value: unknown): string {
  if (typeof value === 'string') return value
  if (Array.isArray(value)) return value.map(markupOf).join('')
  const { strings, values } = (value ?? {}) as Partial<TemplateResult>
  return strings?.map((text, index) => text + markupOf(values![index])).join('') ?? ''
}

const owners = new Map(Object.entries({ n1: 'You', n2: 'Bob’s tab left', n3: 'Bot', n4: 'Bot' }))
const nodes = [...owners.keys()].map(id => ({ id }))

function labelsOf(diagram: Diagram, labels = { owners }) {
  const [parts, legend = ''] = markupOf(renderDiagram(diagram, { labels })).split('owner-legend')
  const textsIn = (markup: string) =>
    Array.from(markup.matchAll(/class="owner"[^>]*>([^<]*)<\/span>([^<]*)/g), ([, name, ids]) => (name! + ids).trim())
  return { inline: textsIn(parts!), legend: textsIn(legend) }
}

test.each<Diagram>([
  { type: 'network', nodes },
  { type: 'nodes', nodes },
  { type: 'cells', rows: nodes.map(header => ({ header, cells: [] })) },
  { type: 'matrix', columns: nodes, rows: [] },
  { type: 'lanes', end: 1, lanes: nodes.map(header => ({ header })) },
  { type: 'ring', size: 4, nodes: nodes.map((node, position) => ({ ...node, position })) },
  { type: 'prefix-tree', nodes: nodes.map((node, index) => ({ ...node, key: index.toString(2).padStart(2, '0') })) },
  { type: 'quorum-overlap', replicas: nodes.map(node => ({ node })) },
  { type: 'space-time', end: 1, processes: nodes.map(node => ({ node, events: [] })) },
])('a $type part labels each node', diagram => {
  expect(labelsOf(diagram)).toEqual({ inline: [...owners.values()], legend: [] })
})

test.each<Diagram>([
  { type: 'swarm', nodes },
  { type: 'blockchain', blocks: [{ id: 'genesis' }, { id: 'next', parent: 'genesis', nodes }] },
  { type: 'quorum', members: 4, tallies: [{ votes: ['n1'] }] },
  { type: 'weighted-votes', totalWeight: 1, rows: [] },
  { type: 'tree', nodes },
  { type: 'ring', size: 4, nodes: nodes.map((node, position) => ({ ...node, position, isVirtual: true })) },
])('a $type part with no room for labels gets a legend', diagram => {
  expect(labelsOf(diagram)).toEqual({ inline: [], legend: ['You n1', 'Bob’s tab left n2', 'Bot n3, n4'] })
})

test('the legend lists only the nodes that no part has labeled', () => {
  const parts: Diagram[] = [
    { type: 'swarm', nodes },
    { type: 'nodes', nodes: nodes.slice(0, 1) },
  ]
  expect(labelsOf({ type: 'column', parts })).toEqual({
    inline: ['You'],
    legend: ['Bob’s tab left n2', 'Bot n3, n4'],
  })
})

test('a simulation has no labels', () => {
  expect(labelsOf({ type: 'network', nodes }, { owners: new Map() })).toEqual({ inline: [], legend: [] })
})

test('only the reader’s own node gets a ring', () => {
  const ringed = (ownNode?: string) =>
    markupOf(renderDiagram({ type: 'nodes', nodes }, { labels: { owners, ownNode } }))
      .split('data-node=')
      .flatMap(markup => (markup.includes('class="own"') ? markup.slice(0, 2) : []))
  expect([ringed('n1'), ringed()]).toEqual([['n1'], []])
})
