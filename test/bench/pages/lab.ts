// What the bench of the lab measures in a page: frames of a playing run, and jumps through a long one.

import { SwarmDiagram } from '../../../src/diagrams/swarm-diagram.ts'
import { clusterMomentOf } from '../../../src/elements/lab/diagram/cluster-moment.ts'
import { drawMoment } from '../../../src/elements/lab/diagram/draw-moment.ts'
import { MessageArrivalTimes } from '../../../src/elements/lab/network/state/message-arrival-times.ts'
import { SwarmNetwork } from '../../../src/elements/lab/network/swarm-network.ts'
import { SwarmTimeline } from '../../../src/elements/lab/timeline/swarm-timeline.ts'
import { LabSession } from '../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import { englishLabTexts } from '../../../src/lab/texts.ts'
import gossip from '../../../src/protocols/gossip/lab.ts'
import ping from '../../../src/protocols/ping/lab.ts'
import raft from '../../../src/protocols/raft/lab.ts'

interface FrameTimes {
  /** From one frame to the next, as the browser showed them. */
  readonly betweenMs: readonly number[]
  readonly messages: number
}

interface LabBench {
  frames(nodes: number, count: number): Promise<FrameTimes>
  /** Of the diagram of a protocol, late in a long run. */
  diagramFrames(events: number, count: number): Promise<readonly number[]>
  /** Of a tree of so many blocks, with one more in each frame. */
  blockTreeFrames(blocks: number, count: number): Promise<readonly number[]>
  jumps(events: number, count: number): Promise<readonly number[]>
}

declare global {
  interface Window {
    labBench: LabBench
  }
}

customElements.define('swarm-network', SwarmNetwork)
customElements.define('swarm-timeline', SwarmTimeline)
customElements.define('swarm-diagram', SwarmDiagram)

function show(session: LabSession, ...names: readonly ('swarm-network' | 'swarm-timeline')[]) {
  const elements = names.map(name => Object.assign(document.createElement(name) as SwarmNetwork, { session }))
  document.body.replaceChildren(...elements)
  return elements
}

/** Draws the diagram of the protocol, and again whenever the session changes. */
function showDiagram(session: LabSession): SwarmDiagram {
  const element = new SwarmDiagram()
  const [labTexts, arrivalTimes] = [englishLabTexts(session.lab), new MessageArrivalTimes()]
  const options = { session, labTexts, arrivalTimes, language: 'en', selected: null, mentioned: new Set<string>() }
  const draw = () => {
    element.diagram = drawMoment(clusterMomentOf(options), session.lab.diagram).diagram
  }
  session.watch(draw)
  draw()
  document.body.append(element)
  return element
}

const message = (): Promise<number> => new Promise(resolve => requestAnimationFrame(resolve))

async function frameTimes(count: number, draw: (frame: number) => void): Promise<readonly number[]> {
  const betweenMs: number[] = []
  let last = await message()
  for (let frame = 0; frame < count; frame++) {
    draw(frame)
    const now = await message()
    betweenMs.push(now - last)
    last = now
  }
  return betweenMs
}

window.labBench = {
  /** A few ask all others so often that hundreds of messages are in the air at once; a thousand gossip. */
  async frames(nodes, count) {
    const options = { intervalMs: 300, timeoutMs: 60_000 }
    const isCrowd = nodes > 200
    const session = new LabSession(
      new SimulatedRun(
        isCrowd ? { lab: gossip, seed: 1, nodeCount: nodes } : { lab: ping, seed: 1, nodeCount: nodes, options },
      ),
    )
    session.perform({ type: 'fault', fault: { type: 'delay', lowMs: 20, highMs: 60, from: null, to: null } })
    if (isCrowd) session.play(100)
    show(session, 'swarm-network')
    for (let warm = 0; warm < 20; warm++) {
      session.play(1)
      await message()
    }
    const betweenMs: number[] = []
    const onTheWay: number[] = []
    let last = await message()
    for (let one = 0; one < count; one++) {
      session.play(0.5)
      const now = await message()
      betweenMs.push(now - last)
      onTheWay.push(session.history.messagesInFlightAt(session.position).length)
      last = now
    }
    const messages = onTheWay.toSorted((left, right) => left - right)[onTheWay.length >> 1]!
    return { betweenMs, messages }
  },

  async diagramFrames(events, count) {
    const session = new LabSession(new SimulatedRun({ lab: raft, seed: 1, scenario: 'busy' }))
    while (session.run.history.length < events) session.play(500)
    document.body.replaceChildren()
    showDiagram(session)
    return frameTimes(count, () => session.play(1))
  },

  async blockTreeFrames(blocks, count) {
    const element = new SwarmDiagram()
    document.body.replaceChildren(element)
    /** Every tenth block has a rival. */
    const block = (_: unknown, index: number) => {
      const parent = index % 10 === 9 ? index - 2 : index - 1
      return { id: `${index}`, text: `${index}`, ...(index > 0 && { parent: `${parent}` }) }
    }
    return frameTimes(count, frame => {
      element.diagram = { type: 'blockchain', blocks: Array.from({ length: blocks + frame }, block) }
    })
  },

  /** Far ahead and far back by turns, until network, timeline, diagram and state are drawn. */
  async jumps(events, count) {
    const session = new LabSession(new SimulatedRun({ lab: raft, seed: 1, scenario: 'busy' }))
    while (session.run.history.length < events) session.play(500)
    const elements = [...show(session, 'swarm-network', 'swarm-timeline'), showDiagram(session)]
    await message()
    await message()
    const tookMs: number[] = []
    for (let jump = 0; jump < count; jump++) {
      const index = Math.floor(events * (((jump * 0.618) % 0.5) + (jump % 2) * 0.5))
      const before = performance.now()
      session.goTo(index)
      for (const peer of session.members) session.replayedNode(peer)
      await Promise.all(elements.map(element => element.updateComplete))
      tookMs.push(performance.now() - before)
      await message()
    }
    return tookMs
  },
}
