// Checks that a Byzantine action changes the messages that it names, and nothing else. The tests use the effects of one
// correct step.

import { describe, expect, test } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import type { Effect, Message } from '../../../../src/engine/core/protocol.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { type ByzantineAction, byzantineAction } from '../../../../src/engine/faults/byzantine-action.ts'
import { byzantineDelayMs, byzantineTransform, repeatTimesMax } from '../../../../src/engine/faults/byzantine-node.ts'
import { type CountingSchema, countingSchema } from '../core/counting-protocol.ts'

const [n2, n3] = ['n2', 'n3'].map(peerId) as [PeerId, PeerId]
const toTwo = { type: 'send', to: n2, message: { type: 'add', amount: 1 } } as const
const toThree = { type: 'send', to: n3, message: { type: 'add', amount: 1 } } as const
const save = { type: 'save', durable: { total: 1 } } as const
const honest: readonly Effect<CountingSchema>[] = [save, toTwo, toThree]
const any = { message: null, to: null }
const told = (...actions: readonly ByzantineAction[]) =>
  byzantineTransform<CountingSchema>(countingSchema, actions)(honest, new Map())

describe('a Byzantine node', () => {
  test('behaves correctly if it has no actions', () => expect(told()).toEqual(honest))

  test('still saves while silent', () => expect(told({ type: 'silent', ...any })).toEqual([save]))

  test('can omit messages to one peer or of one type', () => {
    expect(told({ type: 'silent', message: null, to: n3 })).toEqual([save, toTwo])
    expect(told({ type: 'silent', message: 'added', to: null })).toEqual(honest)
  })

  test('can equivocate: it sends different values to different peers', () => {
    const actions = [
      { type: 'claim', message: 'add', to: n2, field: 'amount', value: 7 },
      { type: 'claim', message: 'add', to: n3, field: 'amount', value: 9 },
    ] as const
    expect(told(...actions)).toEqual([
      save,
      { ...toTwo, message: { type: 'add', amount: 7 } },
      { ...toThree, message: { type: 'add', amount: 9 } },
    ])
  })

  test('does not modify the original message object', () => {
    told({ type: 'claim', ...any, field: 'amount', value: 7 })
    expect(toTwo.message.amount).toBe(1)
  })

  test('cannot change a field that does not exist', () => {
    for (const field of ['sum', 'amount.0', '', '__proto__'])
      expect(told({ type: 'claim', ...any, field, value: 7 })).toEqual(honest)
  })

  test('can change an item of a list', () => {
    const message = { type: 'path', path: ['a', 'b'] } as never
    const actions: readonly ByzantineAction[] = [{ type: 'claim', ...any, field: 'path.1', value: 'c' }]
    const [effect] = byzantineTransform<any>(countingSchema, actions)([{ type: 'send', to: n2, message }], new Map())
    expect(effect).toMatchObject({ message: { path: ['a', 'c'] } })
  })

  test('cannot change an individual byte of a byte array', () => {
    const send = { type: 'send', to: n2, message: { type: 'block', hash: Uint8Array.of(1, 2) } } as const
    const actions: readonly ByzantineAction[] = [{ type: 'claim', ...any, field: 'hash.0', value: 7 }]
    expect(byzantineTransform<any>(countingSchema, actions)([send], new Map())).toEqual([send])
  })

  test('can add only to numeric fields', () => {
    expect(told({ type: 'shift', ...any, field: 'amount', by: 2 })[1]).toMatchObject({ message: { amount: 3 } })
    expect(told({ type: 'shift', ...any, field: 'type', by: 2 })).toEqual(honest)
  })

  test('can omit and repeat items of a list', () => {
    const message = { type: 'path', path: ['a', 'b', 'c'] } as never
    const actions: readonly ByzantineAction[] = [{ type: 'select', ...any, field: 'path', indexes: [-1, 0, 0, 3] }]
    const [effect] = byzantineTransform<any>(countingSchema, actions)([{ type: 'send', to: n2, message }], new Map())
    expect(effect).toMatchObject({ message: { path: ['c', 'a', 'a'] } })
    expect(told({ type: 'select', ...any, field: 'amount', indexes: [] })).toEqual(honest)
  })

  test('re-signs a changed message unless the signature was deliberately falsified', () => {
    const message = { type: 'vote', choice: 'a', signature: 'of a' }
    const signAgain = ({ choice, ...rest }: any) => ({ ...rest, choice, signature: `of ${choice}` })
    const voted = (field: string) => {
      const actions: readonly ByzantineAction[] = [{ type: 'claim', ...any, field, value: 'b' }]
      return byzantineTransform<any>(countingSchema, actions, signAgain)([{ type: 'send', to: n2, message }], new Map())
    }
    expect(voted('choice')).toMatchObject([{ message: { choice: 'b', signature: 'of b' } }])
    expect(voted('signature')).toMatchObject([{ message: { choice: 'a', signature: 'b' } }])
  })

  test('can repeat a message, within a limit', () => {
    expect(told({ type: 'repeat', message: null, to: n2, times: 3 })).toEqual([save, toTwo, toTwo, toTwo, toThree])
    const often = { type: 'repeat', message: null, to: n2, times: 1_000 } as const
    expect(told(often).length).toBe(repeatTimesMax + 2)
    expect(told(often, often, often, often, often).length).toBe(repeatTimesMax + 2)
  })

  test('can tell one peer both a lie and the truth', () => {
    const actions = [
      { type: 'claim', message: null, to: n2, field: 'amount', value: 7 },
      { type: 'addOriginal', message: null, to: n2 },
    ] as const
    expect(told(...actions)).toEqual([save, { ...toTwo, message: { type: 'add', amount: 7 } }, toTwo, toThree])
  })

  test('can send a message of another type as well', () => {
    const insert = { type: 'insert', message: 'add', to: n3, name: 'added', fields: { total: 7 } } as const
    expect(told(insert)).toEqual([save, toTwo, toThree, { ...toThree, message: { type: 'added', total: 7 } }])
  })

  test('can delay messages to one peer unchanged, using the longest configured delay', () => {
    const actions = [20, 70, 30].map(byMs => ({ type: 'delay', message: 'add', to: n2, byMs }) as const)
    expect([toTwo, toThree].map(send => byzantineDelayMs(actions, send))).toEqual([70, 0])
    expect(told(...actions)).toEqual(honest)
  })

  test('replays its previous message, and sends the first one unchanged', () => {
    const memory = new Map<string, Message<CountingSchema>>()
    const replaying = byzantineTransform<CountingSchema>(countingSchema, [{ type: 'replay', ...any }])
    expect(replaying([toTwo], memory)).toEqual([toTwo])
    const later = { ...toTwo, message: { type: 'add', amount: 2 } } as const
    expect(replaying([later], memory)).toEqual([toTwo])
    expect(replaying([toTwo], memory)).toEqual([later])
  })

  test('replays the previous message to every receiver of a broadcast', () => {
    const memory = new Map<string, Message<CountingSchema>>()
    const replaying = byzantineTransform<CountingSchema>(countingSchema, [{ type: 'replay', ...any }])
    replaying([toTwo, toThree], memory)
    const message = { type: 'add', amount: 2 } as const
    const laterBroadcast = [
      { ...toTwo, message },
      { ...toThree, message },
    ]
    expect(replaying(laterBroadcast, memory)).toEqual([toTwo, toThree])
  })

  test('rejects an invalid action from a file', () => {
    const random = new SeededRandom(1)
    for (let sample = 0; sample < 200; sample++) {
      const drawn = byzantineAction.sample(random)
      expect(byzantineAction.check(JSON.parse(JSON.stringify(drawn, bytesAsNull)), 'lie')).toBeDefined()
      expect(() => byzantineTransform<CountingSchema>(countingSchema, [drawn])(honest, new Map())).not.toThrow()
    }
    expect(() => byzantineAction.check({ type: 'silent', message: 7, to: null }, 'lie')).toThrow(
      'lie.silent.message: expected text',
    )
  })
})

test('the example’s messages match the schema', () => {
  expect(Object.keys(countingSchema.messages)).toEqual(['add', 'added'])
})

const bytesAsNull = (_key: string, value: unknown): unknown => (value instanceof Uint8Array ? null : value)
