// A reader sends requests in the scenario's own terms, and sees their outcomes.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { describeOutcome } from '../../../../src/elements/lab/faults/request-outcomes.ts'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import type { Lab } from '../../../../src/lab/define-lab.ts'
import {
  leadersOf,
  nodeToAsk,
  requestFormsOf,
  type SentRequest,
  sendRequest,
  statusOf,
} from '../../../../src/lab/interactive/send-request.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { LocalizedFormatter } from '../../../../src/lab/localized-formatter.ts'
import { readerActionsOf } from '../../../../src/lab/player-moments.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import { loadLabTranslator } from '../../../../src/lab/texts.ts'
import { english } from '../../../../src/locales/translator.ts'
import allReduce from '../../../../src/protocols/all-reduce/lab.ts'
import crdt from '../../../../src/protocols/crdt/lab.ts'
import gossip from '../../../../src/protocols/gossip/lab.ts'
import hotstuff from '../../../../src/protocols/hotstuff/lab.ts'
import kademlia from '../../../../src/protocols/kademlia/lab.ts'
import masterWorker from '../../../../src/protocols/master-worker/lab.ts'
import paxos from '../../../../src/protocols/paxos/lab.ts'
import pbft from '../../../../src/protocols/pbft/lab.ts'
import raft from '../../../../src/protocols/raft/lab.ts'
import zab from '../../../../src/protocols/zab/lab.ts'
import { spanish } from '../../../support/translators.ts'
import { drawSession } from '../../elements/lab/diagram/draw-session.ts'

const [n1, n2, n3, n4] = ['n1', 'n2', 'n3', 'n4'].map(peerId) as [PeerId, PeerId, PeerId, PeerId]

function sessionAt(atMs: number, lab: Lab, scenario: string, ownNode: PeerId | null = null): LabSession {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario }), () => ownNode)
  session.play(atMs)
  return session
}

const sell = (session: LabSession, node: PeerId, seat: string, buyer: string) =>
  sendRequest(session, node, 'sellSeat', { seat, buyer })!

const sentenceOf = (sent: SentRequest, session: LabSession) =>
  describeOutcome(sent, { session, t: english, formatter: new LocalizedFormatter({}, english) })?.sentence

/** The texts of all marks of the diagram, at any depth, that look like a refused sale. */
function refusalsIn(part: unknown): readonly string[] {
  if (typeof part !== 'object' || part === null) return []
  const { status, text, caption } = part as Readonly<Record<string, string | undefined>>
  if (status === 'lost') return [text!]
  return caption?.endsWith(': seat taken') ? [caption] : [...new Set(Object.values(part).flatMap(refusalsIn))]
}

test('a replica refuses an edit at startup, and accepts it once synchronized', () => {
  const session = sessionAt(0, crdt, 'manual-sync')
  const add = () => statusOf(sendRequest(session, n1, 'add', { element: 'milk' })!, session)
  expect(add()).toEqual({ type: 'refused', reason: 'the replica is new and not synchronized with all peers yet' })
  session.play(100)
  expect(add()).toMatchObject({ type: 'answered' })
  const emit = { type: 'emit', event: { type: 'edited', count: 1, change: 'add' } }
  expect(session.currentEvent).toMatchObject({ effects: expect.arrayContaining([emit]) })
})

test('a crashed node refuses requests', () => {
  const session = sessionAt(0, crdt, 'manual-sync')
  session.perform({ type: 'fault', fault: { type: 'crash', node: n1, disk: 'synced' } })
  expect(sentenceOf(sendRequest(session, n1, 'read', {})!, session)).toBe('n1 refuses the request: the node is down.')
})

test.each([
  ['each laptop learns from what is drawn on it', allReduce, n2],
  ['only the master serves requests', masterWorker, n1],
])("requests default to the reader's own node if any node can serve them: %s", (_, lab, node) => {
  const run = new SimulatedRun({ lab, seed: 1 })
  expect(nodeToAsk(new LabSession(run, () => n2))).toBe(node)
  expect(nodeToAsk(new LabSession(run))).toBe(n1)
})

test.each([
  [null, n4],
  [n2, n1],
  [n3, n4],
])('with two leaders, requests from a reader on %s default to %s', (own, leader) => {
  const session = sessionAt(1_900, raft, 'two-leaders', own)
  expect(nodeToAsk(session, requestFormsOf(session).sellSeat)).toBe(leader)
})

test("the scenario's requests come first", () => {
  const forms = requestFormsOf(sessionAt(0, crdt, 'manual-sync'))
  expect(Object.keys(forms).slice(0, 3)).toEqual(['increment', 'add', 'insertText'])
})

test.each([
  ['Raft', raft, 'two-leaders', 'sellSeat', ['Yolanda']],
  ['Paxos', paxos, 'one-promise-for-all', 'sellSeat', ['Yolanda']],
  ['PBFT', pbft, 'leader-lies', 'buySeat', ['Yolanda: seat taken']],
  ['HotStuff', hotstuff, 'leader-lies', 'buySeat', ['Yolanda: seat taken', 'Yolanda']],
])('%s sells a seat once, and shows the second sale as refused', (_, lab, scenario, saleForm, refusals) => {
  const session = sessionAt(3_000, lab, scenario)
  const request = (form: string, values: SentRequest['values']) => {
    const sent = sendRequest(session, nodeToAsk(session, requestFormsOf(session)[form])!, form, values)!
    session.play(1_000)
    return sentenceOf(sent, session)
  }
  expect(request('findBuyer', { seat: 'z' })).toBe('Seat Z is free.')
  expect(request(saleForm, { seat: 'z', buyer: 'Pia' })).toBe('Yes, seat Z is sold to Pia.')
  expect(refusalsIn(drawSession(session).diagram)).toEqual([])
  expect(request(saleForm, { seat: 'seat Z', buyer: 'Yolanda' })).toBe('No, seat Z is already taken.')
  expect(refusalsIn(drawSession(session).diagram)).toEqual(refusals)
  expect(request('findBuyer', { seat: 'Z' })).toBe('Pia has seat Z.')
  expect(refusalsIn(drawSession(session).diagram)).toEqual(refusals.filter(text => text === 'Yolanda'))
  expect(session.violatedPropertyCount).toBe(0)
})

test.each([
  {
    lab: gossip,
    scenario: 'push-and-pull',
    forms: ['write', 'read'],
    sentences: [
      'The node has no value for “Zoe”.',
      'The node has stored the update and will spread it as a rumor.',
      'The node has “Zoe: 7”.',
    ],
  },
  {
    lab: kademlia,
    scenario: 'phone-book',
    forms: ['put', 'get'],
    sentences: ['No value was found for “Zoe”. Keys are case-sensitive.', 'Stored “Zoe”.', 'Found “Zoe”: 7'],
  },
])('$lab.name answers in words, and ignores spaces around a key', ({ lab, scenario, forms, sentences }) => {
  const session = sessionAt(1_000, lab, scenario)
  const request = (node: PeerId, form: string, values: SentRequest['values']) => {
    const sent = sendRequest(session, node, form, values)!
    session.play(800)
    return sentenceOf(sent, session)
  }
  const [write, read] = forms as [string, string]
  expect([
    request(n2, read, { key: 'Zoe' }),
    request(n1, write, { key: 'Zoe ', value: '7' }),
    request(n2, read, { key: ' Zoe' }),
  ]).toEqual(sentences)
})

test('a form generated from a protocol request preserves spaces', () => {
  const sent = sendRequest(sessionAt(100, crdt, 'manual-sync'), n1, 'insertText', { at: 0, text: ' and ' })!
  expect(sent.action.request).toMatchObject({ text: ' and ' })
})

test('both leaders of a partitioned cluster count as leaders, and one that has crashed does not', () => {
  const session = sessionAt(0, raft, 'two-leaders')
  session.goToKeyMoment('two-leaders')
  expect(leadersOf(session)).toEqual([n1, n4])
  session.perform({ type: 'fault', fault: { type: 'crash', node: n4, disk: 'synced' } })
  expect(leadersOf(session)).toEqual([n1])
})

test('ZAB accepts an order, and reports who ordered a dish', () => {
  const session = sessionAt(4_000, zab, 'leader-faints')
  const order = sendRequest(session, n2, 'order', { dish: 'stew', guest: 'Pia' })!
  session.play(500)
  expect(sentenceOf(order, session)).toBe('The write is committed: stew for Pia.')
  const lookup = sendRequest(session, n2, 'findGuest', { dish: 'stew', isSynced: false })!
  expect(sentenceOf(lookup, session)).toBe('The latest order for stew is Pia’s.')
})

describe('a sale in Raft', () => {
  test('is one action and one log entry, even before a session is open', () => {
    const session = sessionAt(500, raft, 'two-leaders')
    sell(session, n1, '12', 'Pia')
    expect(readerActionsOf(session.run)).toHaveLength(1)
    expect(session.replayedNode(n1).node.log.entries).toMatchObject([
      { content: { type: 'noOp' } },
      { content: { type: 'command' } },
    ])
  })

  test('through a follower is refused, with the name of the leader', () => {
    const session = sessionAt(950, raft, 'two-leaders')
    expect(sentenceOf(sell(session, n2, '12', 'Pia'), session)).toMatch(
      /^n2 refuses .*not the leader.* Its leader is n1, so send the request there\.$/,
    )
  })

  test('shows its outcome once answered, but not before it is sent or after it is undone', async () => {
    const session = sessionAt(950, raft, 'two-leaders')
    const sent = sell(session, n1, '12', 'Pia')
    const sentAt = session.position
    session.play(35)
    const formatter = new LocalizedFormatter({}, await loadLabTranslator(raft, 'es'))
    expect(describeOutcome(sent, { session, t: spanish, formatter })?.sentence).toBe(
      'Sí, el asiento 12 está vendido a Pia.',
    )
    session.goTo(sentAt)
    expect(sentenceOf(sent, session)).toMatch(/^Waiting for n1 to respond/)
    session.goToTime(900)
    expect(statusOf(sent, session)).toBe(null)
    session.undo()
    session.play(100)
    expect(statusOf(sent, session)).toBe(null)
  })

  test("through the minority's leader stays pending, and is never answered", () => {
    const session = sessionAt(1_600, raft, 'two-leaders')
    const sent = sell(session, n1, '12', 'Pia')
    session.play(350)
    expect(statusOf(sent, session)).toEqual({ type: 'waiting' })
    session.play(1_000)
    expect(sentenceOf(sent, session)).toMatch(/^No answer from n1/)
  })

  test('stays valid when the scenario sells the same seat later', () => {
    const session = sessionAt(1_650, raft, 'two-leaders')
    sell(session, n4, 'C', 'Pia')
    session.play(1_500)
    expect(session.replayedNode(n1).node.machine.pairs).toContainEqual({ key: 'seat C', value: 'Pia' })
    expect(refusalsIn(drawSession(session).diagram)).toEqual(['Emil'])
  })

  test('that has scrolled out of the diagram is still cited by refused sales, and counted in the first column', () => {
    const session = sessionAt(3_000, raft, 'two-leaders')
    for (let buyer = 0; buyer < 15; buyer++) sell(session, n4, 'F', `Fan${buyer}`)
    session.play(200)
    const diagram = JSON.stringify(drawSession(session).diagram)
    expect(diagram).not.toContain('"text":"Fan0"')
    expect(diagram).toContain('"detail":"Fan0 has seat F"')
    expect(diagram).toContain('"columns":["1",')
  })

  test('succeeds for each of twenty seats at once', () => {
    const session = sessionAt(3_000, raft, 'two-leaders')
    const sales = Array.from({ length: 20 }, (_, seat) => sell(session, n4, `${seat}`, 'Pia'))
    session.play(500)
    for (const sent of sales) expect(sentenceOf(sent, session)).toMatch(/^Yes/)
    expect(session.violatedPropertyCount).toBe(0)
  })
})
