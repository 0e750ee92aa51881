// Tests "Run again in the simulator" on the recordings of live runs.

import { expect, test, vi } from 'vitest'
import { requireLab } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import {
  openFromShareLink,
  openResimulated,
} from '../../../../src/elements/lab/session/open-from-share-link-or-trace.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { validateTraceHeader } from '../../../../src/engine/trace/header-validator.ts'
import { protocolOptionsOf } from '../../../../src/lab/experiment.ts'
import type { LabAttributes } from '../../../../src/lab/experiment-from-attributes.ts'
import { experimentFromTraceHeader } from '../../../../src/lab/experiment-from-trace.ts'
import { serializeShareLink } from '../../../../src/lab/interactive/share-link.ts'
import type { Run } from '../../../../src/lab/run-interface.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import type { RunVariation } from '../../../../src/services/live-lab/cluster-config.ts'
import { LiveLabSession } from '../../../../src/services/live-lab/live-lab-session.ts'
import { advanceTimeUntilSettled as settle } from '../../network/simulated-time.ts'
import { pagesWithFakeTimers } from '../cluster/in-memory-pages.ts'

const pages = pagesWithFakeTimers()

async function runLiveAndAgain(protocol: string, attributes: LabAttributes = {}, variation: RunVariation = {}) {
  const options = { lab: await requireLab(protocol), room: pages.join('ann'), attributes }
  const tab = await settle(LiveLabSession.open({ ...options, onChange() {}, onError: expect.fail }))
  await settle(tab.restart(attributes, variation))
  await vi.advanceTimersByTimeAsync(4000)
  const live = tab.session.run
  const again = (await openResimulated(live)).session.run as SimulatedRun
  again.advanceTo(again.endMs)
  return { live, again }
}

const interventionsOf = ({ history }: Run) =>
  history.events.flatMap((event): unknown[] => {
    if (event.type === 'fault') return [event.fault]
    return event.type === 'step' && event.input.type === 'request' ? [event.input.request] : []
  })

test.for<[string, LabAttributes]>([
  ['byzantine-generals', {}],
  ['lease-lock', {}],
  ['two-phase-commit', { options: '{"timeoutMs":700}' }],
])('%s keeps its scenario and options, and adds no scripted faults or requests', async ([protocol, attributes]) => {
  const { live, again } = await runLiveAndAgain(protocol, attributes)
  expect(protocolOptionsOf(again.lab, again.header)).toEqual(protocolOptionsOf(live.lab, live.header))
  expect(again.header.scenario).toBe(live.header.scenario)
  expect(interventionsOf(again)).toEqual(interventionsOf(live))
})

test('the simulation can be reopened from its link, as in a class, and from its trace header', async () => {
  const { again } = await runLiveAndAgain('byzantine-generals', {}, { traitor: peerId('n2') })
  const { session } = await settle(openFromShareLink(serializeShareLink(again, again.history.length)))
  expect(interventionsOf(session.run)).toMatchObject([{ type: 'byzantine', node: 'n2' }])
  expect(session.history.events).toEqual(again.history.events)

  const repeated = new SimulatedRun(experimentFromTraceHeader(validateTraceHeader(again.header), again.lab))
  repeated.advanceTo(again.endMs)
  expect(repeated.history.events).toEqual(again.history.events)
})
