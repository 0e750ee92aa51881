// The stage makes room for a diagram that grows during a run.

import { expect, it, onTestFinished } from 'vitest'
import type { Diagram } from '../../../../src/diagrams/model/parts.ts'
import { SwarmDiagram } from '../../../../src/diagrams/swarm-diagram.ts'
import { DiagramHeight } from '../../../../src/elements/lab/diagram-height.ts'
import { labStyles } from '../../../../src/elements/lab/styles.ts'

customElements.define('swarm-diagram', SwarmDiagram)

const nodes = ['n1', 'n2', 'n3', 'n4']

const election = (candidates: readonly string[]): Diagram => ({
  type: 'row',
  parts: [
    { type: 'network', nodes: nodes.map(id => ({ id })) },
    { type: 'quorum', members: 4, needed: 3, tallies: candidates.map(id => ({ header: id, votes: [id] })) },
  ],
})

it.for([690, 754])('moves the caption down when tallies appear in a column of %i px', async width => {
  const host = document.body.appendChild(document.createElement('div'))
  onTestFinished(() => host.remove())
  host.style.cssText = `container-type: inline-size; width: ${width}px; --projected-height: 504px`
  const root = host.attachShadow({ mode: 'open' })
  root.adoptedStyleSheets = [labStyles.styleSheet!]
  root.innerHTML = `<div class="lab"><div class="columns"><div class="stage">
    <swarm-diagram></swarm-diagram><p class="caption">Caption</p>
  </div></div></div>`
  const diagram = root.querySelector<SwarmDiagram>('swarm-diagram')!
  diagram.diagram = election([])
  await diagram.updateComplete
  new DiagramHeight().keep(diagram, {})
  await expect.poll(() => diagram.style.minBlockSize).not.toBe('')
  await new Promise(requestAnimationFrame)

  diagram.diagram = election(nodes)
  await diagram.updateComplete
  const { bottom } = diagram.renderRoot.querySelector('.quorum')!.getBoundingClientRect()
  await expect.poll(() => root.querySelector('.caption')!.getBoundingClientRect().top).toBeGreaterThanOrEqual(bottom)
})
