// Guarantee (input): a fault from a link, file or peer cannot make one step of a Byzantine node use unbounded memory.

import { expect, it } from 'vitest'
import { MemberList } from '../../../src/engine/core/cluster-members.ts'
import { memberIds, peerId } from '../../../src/engine/core/ids.ts'
import type { Input } from '../../../src/engine/core/protocol.ts'
import { StepContext, step } from '../../../src/engine/core/step.ts'
import type { WireValue } from '../../../src/engine/core/wire-value.ts'
import type { ByzantineAction } from '../../../src/engine/faults/byzantine-action.ts'
import { byzantineTransform, repeatTimesMax } from '../../../src/engine/faults/byzantine-node.ts'
import { byzantineGenerals } from '../../../src/protocols/byzantine-generals/protocol.ts'
import { collectGarbage } from '../../support/collect-garbage.ts'
import { countingSchema } from '../../unit/engine/core/counting-protocol.ts'

const node = peerId('eve')
const members = new MemberList([node])
const peers = memberIds(127)
const start = { type: 'start', durable: undefined, random: [1, 2, 3, 4] } as const
const everyMessage = { message: null, to: null }
const repeat = { type: 'repeat', ...everyMessage, times: repeatTimesMax } as const

/** A shift by zero only copies. */
const copying = (value: WireValue, path: string): ByzantineAction[] => [
  { type: 'claim', ...everyMessage, field: 'total', value },
  repeat,
  { type: 'shift', ...everyMessage, field: `total.${path}`, by: 0 },
]

const broadcastWith = (actions: readonly ByzantineAction[]) =>
  byzantineTransform<any>(countingSchema, actions)(
    peers.map(to => ({ type: 'send', to, message: { type: 'told', total: 1 } })),
    new Map(),
  )

it('a Byzantine node falls silent for the rest of a step that has copied too many values', () => {
  const fields = Object.fromEntries(memberIds(1000).map(name => [name, 0]))
  expect(broadcastWith(copying({ n1: 0 }, 'n1'))).toHaveLength(peers.length * repeatTimesMax)
  expect(broadcastWith(copying(fields, 'n1')).length).toBeLessThan(10 * repeatTimesMax)
})

it('field names count toward the copy limit', () => {
  const select = { type: 'select', ...everyMessage, field: 'total', indexes: Array(64).fill(0) } as const
  expect(broadcastWith([...copying([{ ['x'.repeat(4096)]: 0 }], '0'), select]).length).toBeLessThan(10 * repeatTimesMax)
})

it.each<[string, ByzantineAction[]]>([
  ['changed', copying({ 1023: 0 }, '1023')],
  ['inserted', [repeat, { type: 'insert', ...everyMessage, name: 'told', fields: { 1023: 0 } }]],
])('%s messages with integers as keys take little memory', (_, actions) => {
  collectGarbage()
  const { heapUsed } = process.memoryUsage()
  const sends = broadcastWith(actions)
  collectGarbage()
  expect((process.memoryUsage().heapUsed - heapUsed) / sends.length).toBeLessThan(2000)
})

it.each([3, 4])('a general refuses round %i of oral messages with a hundred peers', round => {
  const context = new StepContext<any>(node, members)
  const protocol = byzantineGenerals({ m: 3 })
  const general = { ...step(protocol, undefined, { ...start, peers: memberIds(100) }, context), round }
  const input: Input<any> = { type: 'timer', timer: { type: 'round', number: round } }
  expect(() => step<any, unknown>(protocol as never, general, input, context)).toThrow('messages in a round')
})
