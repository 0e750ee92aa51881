// Guarantee: a member cannot corrupt a run for the others. Unexpected requests and events do not break their views.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { LabOverview, type OverviewOptions } from '../../../src/elements/lab/diagram-and-player.ts'
import type { Lab } from '../../../src/lab/define-lab.ts'
import type { LabSession } from '../../../src/lab/interactive/session.ts'
import { englishLabTexts } from '../../../src/lab/texts.ts'
import { english } from '../../../src/locales/translator.ts'
import kademlia from '../../../src/protocols/kademlia/lab.ts'
import pbft from '../../../src/protocols/pbft/lab.ts'
import ping from '../../../src/protocols/ping/lab.ts'
import { rolesIn } from '../../../src/services/classroom/available-roles.ts'
import { LiveLabSession } from '../../../src/services/live-lab/live-lab-session.ts'
import { InMemoryPages } from '../../unit/services/cluster/in-memory-pages.ts'

const pages = new InMemoryPages()
beforeEach(() => void vi.useFakeTimers())
afterEach(async () => {
  await pages.close()
  vi.useRealTimers()
})

async function open(lab: Lab): Promise<LiveLabSession> {
  const opening = LiveLabSession.open({ lab, room: pages.join('ann'), attributes: {}, onChange() {}, onError() {} })
  await vi.advanceTimersByTimeAsync(1100)
  return await opening
}

function diagramAtEnd(session: LabSession): unknown {
  session.goTo(session.history.length)
  const texts = { labTexts: englishLabTexts(session.lab), t: english, runCaptions: null }
  const options = { session, texts, language: 'en', playback: { isPlaying: true } } as OverviewOptions
  return new LabOverview().renderMoment(options).values[0]
}

it("a lab's diagram falls back to the network diagram on an unexpected command", async () => {
  const { cluster, session } = await open(pbft)
  void cluster.request(cluster.members[0]!, { type: 'execute', command: 3 })
  await vi.advanceTimersByTimeAsync(500)
  expect(diagramAtEnd(session)).toMatchObject({ type: 'network', nodes: cluster.members.map(id => ({ id })) })
})

it("a lab's diagram falls back to the network diagram on an event that it cannot process", async () => {
  const observe = () => {
    throw new Error('unexpected')
  }
  const { session } = await open({ ...ping, diagram: { draw: ({ memory }) => memory, observe } })
  expect(diagramAtEnd(session)).toMatchObject({ type: 'network' })
})

it('the class page offers its roles while the first node is down', async () => {
  const { cluster, session } = await open(kademlia)
  cluster.injectFault({ type: 'crash', node: cluster.members[0]!, disk: 'synced' })
  await vi.advanceTimersByTimeAsync(500)
  session.goTo(session.history.length)
  expect(session.replayedNode(cluster.members[0]!).status).toBe('down')
  expect(rolesIn(session)).toContain('traitor')
})
