// Steps one node to check that it behaves like a site in the paper.

import { describe, expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Message } from '../../../../src/engine/core/protocol.ts'
import { type Gossip, type GossipUpdate, keysMax } from '../../../../src/protocols/gossip/schemas.ts'
import { ann, bob, GossipNodeHarness, self, write } from './node-harness.ts'

const exam = write('exam', 1)
const rumors = (...updates: GossipUpdate[]): Message<Gossip> => ({ type: 'rumors', updates })
const feedback = ({ key, version }: GossipUpdate, isUseful: boolean): Message<Gossip> => ({
  type: 'feedback',
  responses: [{ key, version, isUseful }],
})

describe('a cycle (§1.4)', () => {
  test('[accurate-feedback] reports an update as useful only during the cycle in which it first arrives', () => {
    const node = new GossipNodeHarness({ variant: 'push-feedback-counter' })
    expect(node.receive(rumors(exam), ann)).toEqual([feedback(exam, true)])
    expect(node.receive(rumors(exam), bob)).toEqual([feedback(exam, true)])
    node.endCycle()
    expect(node.receive(rumors(exam), ann)).toEqual([feedback(exam, false)])
  })

  test('[accurate-feedback] an older version than the one received in this cycle is useless', () => {
    const node = new GossipNodeHarness({ variant: 'push-feedback-counter' })
    node.receive(rumors(write('exam', 2)))
    expect(node.receive(rumors(exam))).toEqual([feedback(exam, false)])
  })

  test('pushes a new update to as many distinct peers as the fan-out, starting in the next cycle', () => {
    const node = new GossipNodeHarness({ variant: 'push-feedback-counter', fanout: 2 })
    node.receive(rumors(exam))
    expect(node.endCycle()).toEqual([rumors(exam), rumors(exam)])
    const receivers = node.effects.flatMap(effect => (effect.type === 'send' ? [effect.to] : []))
    expect(new Set(receivers).size).toBe(2)
  })

  test('a fan-out above the number of peers contacts all of them', () => {
    const node = new GossipNodeHarness({ variant: 'push-feedback-counter', fanout: 9 })
    node.receive(rumors(exam))
    expect(node.endCycle()).toHaveLength(3)
  })

  test('a node without peers keeps its rumor hot', () => {
    const node = new GossipNodeHarness({ variant: 'push-pull-feedback-counter' }, undefined, [])
    node.request({ type: 'write', key: 'exam', value: 'moved' })
    expect(node.endCycle()).toEqual([])
    expect(node.stateOf('exam')).toBe('hot')
  })

  test('pulls in every cycle, and pushes only if it has a hot rumor', () => {
    const node = new GossipNodeHarness({ variant: 'push-pull-feedback-counter' })
    expect(node.endCycle()).toEqual([{ type: 'pull' }])
    node.receive(rumors(exam))
    expect(node.endCycle()).toEqual([rumors(exam), { type: 'pull' }])
  })

  test('answers a pull only with hot rumors, and stays silent if it has none', () => {
    const node = new GossipNodeHarness({ variant: 'pull-feedback-counter' })
    expect(node.receive({ type: 'pull' })).toEqual([])
    node.receive(rumors(exam))
    expect(node.receive({ type: 'pull' })).toEqual([])
    node.endCycle()
    expect(node.receive({ type: 'pull' })).toEqual([rumors(exam)])
  })
})

describe('loss of interest (§1.4)', () => {
  const hotNode = (variant: 'push-feedback-counter' | 'push-blind-counter' | 'push-feedback-coin', k: number) => {
    const node = new GossipNodeHarness({ variant, k })
    node.receive(rumors(exam))
    node.endCycle()
    return node
  }

  test('[removed-nodes-silent] follows the k-th useless contact in a row and ends the spreading', () => {
    const node = hotNode('push-feedback-counter', 2)
    node.receive(feedback(exam, false))
    expect(node.endCycle()).toEqual([rumors(exam)])
    node.receive(feedback(exam, false))
    expect(node.endCycle()).toEqual([])
    expect(node.stateOf('exam')).toBe('cold')
    expect(node.effects).toContainEqual({
      type: 'emit',
      event: { type: 'lostInterest', key: 'exam', version: exam.version },
    })
  })

  test('is postponed by a useful contact, which resets the counter (table 1)', () => {
    const node = hotNode('push-feedback-counter', 2)
    for (const isUseful of [false, true, false]) {
      node.receive(feedback(exam, isUseful))
      node.endCycle()
    }
    expect(node.stateOf('exam')).toBe('hot')
  })

  test('counts a cycle as useful if one of its contacts was, and as one useless contact otherwise (footnote of table 3)', () => {
    const node = hotNode('push-feedback-counter', 2)
    for (const isUseful of [false, true, false]) node.receive(feedback(exam, isUseful))
    node.endCycle()
    for (const from of [ann, bob]) node.receive(feedback(exam, false), from)
    node.endCycle()
    expect(node.stateOf('exam')).toBe('hot')
    node.receive(feedback(exam, false))
    node.endCycle()
    expect(node.stateOf('exam')).toBe('cold')
  })

  test('is not triggered by missing feedback', () => {
    const node = hotNode('push-feedback-counter', 1)
    for (let cycle = 0; cycle < 5; cycle++) expect(node.endCycle()).toEqual([rumors(exam)])
  })

  test('is not triggered by feedback on an older version', () => {
    const node = hotNode('push-feedback-counter', 1)
    node.receive(rumors(write('exam', 2)))
    node.endCycle()
    node.receive(feedback(exam, false))
    node.endCycle()
    expect(node.stateOf('exam')).toBe('hot')
  })

  test('follows k contacts without feedback in a blind variant', () => {
    const node = hotNode('push-blind-counter', 2)
    expect(node.endCycle()).toEqual([rumors(exam)])
    expect(node.endCycle()).toEqual([])
    expect(node.receive(rumors(write('lunch', 1)))).toEqual([])
  })

  test('has probability 1/k with a coin: certain for k = 1, and eventual for larger k', () => {
    const cyclesUntilCold = (k: number): number => {
      const node = hotNode('push-feedback-coin', k)
      let cycles = 0
      for (; node.stateOf('exam') === 'hot'; cycles++) {
        node.receive(feedback(exam, false))
        node.endCycle()
      }
      return cycles
    }
    expect(cyclesUntilCold(1)).toBe(1)
    expect(cyclesUntilCold(1_000)).toBeGreaterThan(10)
  })

  test('is reset by a newer version, which is another rumor', () => {
    const node = hotNode('push-feedback-counter', 1)
    node.receive(feedback(exam, false))
    node.endCycle()
    node.receive(rumors(write('exam', 2)))
    expect(node.endCycle()).toEqual([rumors(write('exam', 2))])
  })
})

describe('traffic', () => {
  test('[traffic-accounting] counts updates, not messages: two rumors to two peers are four', () => {
    const node = new GossipNodeHarness({ variant: 'push-feedback-counter', fanout: 2 })
    node.receive(rumors(exam, write('lunch', 1)))
    node.endCycle()
    expect(node.traffic).toBe(4)
  })

  test('[traffic-accounting] does not count pulls, feedback and version summaries, which carry no update', () => {
    const node = new GossipNodeHarness({ variant: 'pull-feedback-counter', antiEntropyIntervalMs: 1_000 })
    node.receive(rumors(exam))
    node.endCycle()
    node.startAntiEntropy()
    expect(node.traffic).toBe(0)
  })
})

describe('anti-entropy (§1.3)', () => {
  const lunch = write('lunch', 3)
  const { key, version } = exam
  const nodeWith = (...updates: GossipUpdate[]) => new GossipNodeHarness({ antiEntropyIntervalMs: 1_000 }, { updates })

  test('sends the versions of all updates to a random peer', () => {
    expect(nodeWith(exam).startAntiEntropy()).toEqual([{ type: 'versionSummary', versions: [{ key, version }] }])
  })

  test('sends newer updates, requests missing ones, and stays silent if versions match', () => {
    const node = nodeWith(exam, lunch)
    const older = { key: 'lunch', version: write('lunch', 2).version }
    const newer = { key, version: write('exam', 2).version }
    expect(node.receive({ type: 'versionSummary', versions: [older, newer] })).toEqual([
      { type: 'reconcile', updates: [lunch], wanted: ['exam'] },
    ])
    expect(
      node.receive({ type: 'versionSummary', versions: [exam, lunch].map(({ key, version }) => ({ key, version })) }),
    ).toEqual([])
  })

  test('sends the wanted updates, and spreads what it receives as a rumor (§1.5)', () => {
    const node = nodeWith(exam)
    expect(node.receive({ type: 'reconcile', updates: [lunch], wanted: ['exam', 'unknown'] })).toEqual([
      { type: 'repair', updates: [exam] },
    ])
    expect([node.stateOf('exam'), node.stateOf('lunch')]).toEqual(['cold', 'fresh'])
  })

  test('[monotonic-versions] a repair never replaces a newer version with an older one', () => {
    const node = nodeWith(lunch)
    node.receive({ type: 'repair', updates: [write('lunch', 2)] })
    expect(node.updates).toEqual([lunch])
    expect(node.effects).toEqual([])
  })

  test('does not run if it is switched off', () => {
    const timers = (antiEntropyIntervalMs: number) =>
      new GossipNodeHarness({ antiEntropyIntervalMs }).effects.flatMap(effect =>
        effect.type === 'set' ? [effect.timer.type] : [],
      )
    expect(timers(0)).toEqual(['cycle'])
    expect(timers(1_000)).toEqual(['cycle', 'antiEntropy'])
  })
})

describe('an update', () => {
  test('[monotonic-versions] is saved on receipt, and is cold after a restart', () => {
    const node = new GossipNodeHarness()
    node.receive(rumors(exam))
    expect(node.effects).toContainEqual({ type: 'save', durable: { updates: [exam] } })
    const restarted = new GossipNodeHarness({}, { updates: [exam] })
    expect([restarted.updates, restarted.stateOf('exam')]).toEqual([[exam], 'cold'])
  })

  test('gets a version above the known one, with the id of its writer', () => {
    const node = new GossipNodeHarness({}, { updates: [write('exam', 4)] })
    expect(node.request({ type: 'write', key: 'exam', value: 'moved' })).toMatchObject({
      response: { count: 5, by: self },
    })
    expect(node.request({ type: 'read', key: 'exam' })).toMatchObject({ response: 'moved' })
    expect(node.request({ type: 'read', key: 'unknown' })).toMatchObject({ response: null })
  })

  test('to a new key is refused or ignored by a full node, which still updates existing keys', () => {
    const full = Array.from({ length: keysMax }, (_, number) => write(`key ${number}`, 1))
    const node = new GossipNodeHarness({}, { updates: full })
    expect(node.request({ type: 'write', key: 'one more', value: '' })).toMatchObject({ type: 'refuse' })
    node.receive(rumors(write('one more', 1)))
    expect(node.updates).toHaveLength(keysMax)
    expect(node.request({ type: 'write', key: 'key 0', value: 'other' })).toMatchObject({ type: 'respond' })
  })

  test('wins over another in the same message by version, with ties broken by ID', () => {
    const node = new GossipNodeHarness()
    node.receive(rumors(write('exam', 2), exam))
    expect(node.updates).toEqual([write('exam', 2)])
    node.receive(rumors(write('exam', 2, peerId('a')), write('exam', 2, bob)))
    expect(node.updates).toEqual([write('exam', 2, bob)])
  })
})
