// Checks that a failed save stops the node before its effects are performed, and the disk keeps the previous save. The
// tests use one node that saves each addition.

import { describe, expect, test } from 'vitest'
import type { Outcome } from '../../../../src/engine/core/request-outcome.ts'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import { DiskFaults } from '../../../../src/engine/simulator/disk-faults.ts'
import { countingCluster, n1, n2 } from './counting-cluster.ts'

type DiskCondition = Extract<Fault, { type: 'disk' }>['condition']

describe.each([[0], [10]])('with saves of %i ms', saveMs => {
  test.each<[DiskCondition, boolean]>([
    ['tearing', true],
    ['rejecting', true],
    ['full', false],
  ])('a disk that is %s stops the node at its next save', (condition, isRestartEnough) => {
    const { add, setDisk, restart, simulator } = cluster(saveMs)
    expect(add(5)).toMatchObject({ type: 'answered' })
    setDisk(condition)
    expect(add(3)).toMatchObject({ type: 'unknown' })
    expect(simulator.node(n1)).toBeUndefined()
    restart()
    expect(simulator.node(n1)!.total).toBe(5)
    expect(add(2).type).toBe(isRestartEnough ? 'answered' : 'unknown')
    if (isRestartEnough) return
    setDisk('healthy')
    restart()
    expect(add(2).type).toBe('answered')
    expect(simulator.node(n1)!.total).toBe(7)
  })
})

test('a save that fails after a crash does not stop the restarted node', () => {
  const { simulator, setDisk, restart } = cluster(10)
  setDisk('rejecting')
  simulator.request(n1, { type: 'add', amount: 1 })
  simulator.runTo(simulator.nowMs + 5)
  simulator.injectFault({ type: 'crash', node: n1, disk: 'synced' })
  restart()
  expect(simulator.node(n1)).toBeDefined()
})

test.each<[DiskCondition]>([['tearing'], ['rejecting'], ['full']])(
  'a crash while the disk is %s does not make the save durable',
  condition => {
    const { simulator, setDisk, restart } = cluster(10)
    setDisk(condition)
    simulator.request(n1, { type: 'add', amount: 1 })
    simulator.runTo(simulator.nowMs + 2)
    simulator.injectFault({ type: 'crash', node: n1, disk: 'unsynced' })
    restart()
    expect(simulator.node(n1)!.total).toBe(0)
  },
)

test('a disk fault on a departed node has no effect, even after it rejoins', () => {
  const { simulator, setDisk, add } = cluster(0)
  simulator.injectFault({ type: 'leave', node: n1 })
  setDisk('full')
  simulator.injectFault({ type: 'join', node: n1 })
  expect(add(5)).toMatchObject({ type: 'answered' })
})

test('the duration of a save does not depend on the saves of other nodes', () => {
  const durations = (othersSaves: number) => {
    const disks = new DiskFaults(1, [1, 100])
    return Array.from({ length: 5 }, () => {
      for (let count = 0; count < othersSaves; count++) disks.planSave(n2)
      return disks.planSave(n1).durationUs
    })
  }
  expect(durations(3)).toEqual(durations(0))
})

function cluster(saveMs: number) {
  const { simulator } = countingCluster({ saveMs: [saveMs, saveMs] })
  const runOn = () => simulator.runTo(simulator.nowMs + 20)
  runOn()
  return {
    simulator,
    setDisk: (condition: DiskCondition) => simulator.injectFault({ type: 'disk', node: n1, condition }),
    restart() {
      simulator.injectFault({ type: 'restart', node: n1 })
      runOn()
    },
    add(amount: number): Outcome {
      const outcomes: Outcome[] = []
      simulator.request(n1, { type: 'add', amount }, outcome => outcomes.push(outcome))
      runOn()
      return outcomes[0]!
    },
  }
}
