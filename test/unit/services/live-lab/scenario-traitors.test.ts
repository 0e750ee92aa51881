// A scenario's lies are written for its script, which a live run does not have. They must not cause a false violation there.

// @module-tag ci

import { expect, test, vi } from 'vitest'
import { requireLab } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import { mainActionsOf, performMainAction } from '../../../../src/lab/interactive/perform-main-action.ts'
import { LiveLabSession } from '../../../../src/services/live-lab/live-lab-session.ts'
import { advanceTimeUntilSettled as settle } from '../../network/simulated-time.ts'
import { pagesWithFakeTimers } from '../cluster/in-memory-pages.ts'

const pages = pagesWithFakeTimers()
const labs = await Promise.all(
  ['byzantine-generals', 'failure-models', 'fallacies', 'files', 'hotstuff', 'kademlia', 'pbft'].map(requireLab),
)
const cases = labs.flatMap(lab =>
  lab.scenarios
    .filter(({ script = [] }) => script.some(line => 'fault' in line && line.fault.type === 'byzantine'))
    .map(scenario => ({ lab, scenario })),
)

test.each(cases)('$lab.name violates only what $scenario.name means to', async ({ lab, scenario }) => {
  const options = { lab, room: pages.join('ann'), attributes: { scenario: scenario.name } }
  const { session } = await settle(LiveLabSession.open({ ...options, onChange() {}, onError: expect.fail }))
  await vi.advanceTimersByTimeAsync(2000)
  const [action] = mainActionsOf(session)
  if ('request' in action!) performMainAction(action, { session, user: 'Zoe', restartLive() {} })
  await vi.advanceTimersByTimeAsync(8000)
  session.goTo(session.history.length)
  const violated = session.propertyReports.filter(({ verdict }) => verdict.type === 'violated').map(({ id }) => id)
  expect(violated.filter(id => !scenario.breaks?.includes(id))).toEqual([])
})
