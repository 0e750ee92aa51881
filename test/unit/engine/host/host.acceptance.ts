// Acceptance suite of host environments, simulated or real. The checks are plain functions, so that vitest and a browser
// page can both run them. They depend on the order of events, not on exact durations.

import { assert } from '../../../../src/engine/core/assert.ts'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import type { Request } from '../../../../src/engine/core/protocol.ts'
import type { Outcome } from '../../../../src/engine/core/request-outcome.ts'
import { digest } from '../../../../src/engine/core/state-digest.ts'
import type { Cluster } from '../../../../src/engine/trace/cluster-interface.ts'
import type { TraceEvent } from '../../../../src/engine/trace/event.ts'
import type { EffectsNode, EffectsSchema } from './effects-on-request-protocol.ts'

/** Starts a cluster that runs `effectsProtocol`, with saves of about `saveMs`. */
export interface HostFixture {
  open(members: readonly PeerId[], saveMs: number): Promise<Cluster<EffectsSchema, EffectsNode>>
  /** Waits for this duration on the cluster's clock. */
  after(ms: number): Promise<void>
  /** Waits until the cluster reports an error, and returns its message. */
  reportedError(): Promise<string>
}

export interface HostCheck {
  readonly claim: string
  run(fixture: HostFixture): Promise<void>
}

const [ann, bob] = ['ann', 'bob'].map(name => peerId(name)) as [PeerId, PeerId]
const cyd = peerId('cyd')
/** Much longer than other delays, and much shorter than the time limit. */
const saveMs = 60
const timeLimitMs = 5_000

export const hostAcceptance: readonly HostCheck[] = [
  {
    claim: 'every member starts with an empty disk',
    async run(fixture) {
      const { cluster } = await begin(fixture, 0)
      same(cluster.node(ann)!.total, 0, 'total')
      same([...cluster.node(ann)!.peers], [bob], 'peers')
    },
  },
  {
    claim: 'the save of a step is durable before its answer and its messages are sent',
    async run(fixture) {
      const { cluster, heard, asked } = await begin(fixture, saveMs)
      const outcomes = asked(ann, { type: 'keep', amount: 5 })
      await until(fixture, () => outcomes.length > 0 && cluster.node(bob)!.heard.length > 0)
      same(outcomes, [{ type: 'answered', response: 5 }], 'outcome')
      const kept = heard.find(({ type, node, input }: any) => type === 'step' && node === ann && isRequest(input))!
      const synced = heard.find(({ type }) => type === 'synced')!
      const told = heard.find(({ type, node, input }: any) => type === 'step' && node === bob && isMessage(input))!
      same(synced.cause, kept.index, 'cause of the save')
      same(told.cause, kept.index, 'cause of the message')
      assert(kept.index < synced.index && synced.index < told.index, 'the save comes between the step and the message')
    },
  },
  {
    claim: 'inputs that arrive during a save wait for it',
    async run(fixture) {
      const { heard, asked } = await begin(fixture, saveMs)
      const outcomes = asked(ann, { type: 'keep', amount: 5 })
      const others = asked(ann, { type: 'keep', amount: 1 })
      await until(fixture, () => others.length > 0)
      same([...outcomes, ...others].map(responseOf), [5, 6], 'responses')
      const order = heard.filter(({ type, node }: any) => node === ann && (type === 'synced' || type === 'step'))
      same(
        order.slice(-4).map(({ type }) => type),
        ['step', 'synced', 'step', 'synced'],
        'order',
      )
    },
  },
  ...(
    [
      ['synced', 0],
      ['unsynced', 5],
      ['lost', 0],
    ] as const
  ).map(([disk, total]) => ({
    claim: `after a crash during a save with the disk ${disk}, the total is ${total} and the outcome unknown`,
    async run(fixture: HostFixture) {
      const { cluster, heard, asked } = await begin(fixture, saveMs)
      const outcomes = asked(ann, { type: 'keep', amount: 5 })
      await until(fixture, () => heard.some(({ input }: any) => isRequest(input)))
      cluster.injectFault({ type: 'crash', node: ann, disk })
      same(cluster.node(ann), undefined, 'the node')
      same(outcomes.map(typeOf), ['unknown'], 'outcome')
      cluster.injectFault({ type: 'restart', node: ann })
      same(cluster.node(ann)!.total, total, 'total')
      await fixture.after(3 * saveMs)
      same(heard.filter(({ type }) => type === 'synced').length, 0, 'saves from before the crash')
      same(cluster.node(bob)!.heard.length, 0, 'messages of a step that was never saved')
    },
  })),
  ...(
    [
      ['its step', 0, ({ type, input }) => type === 'step' && isRequest(input)],
      ['its step, before the save is durable', saveMs, ({ type, input }) => type === 'step' && isRequest(input)],
      ['the end of its save', saveMs, ({ type }) => type === 'synced'],
      ['its answer', 0, null],
    ] as [moment: string, saveMs: number, isMoment: ((event: any) => boolean) | null][]
  ).map(([moment, saveMs, isMoment]) => ({
    claim: `a node that a listener crashes at ${moment} does nothing more, and works again after a restart`,
    async run(fixture: HostFixture) {
      const { cluster, asked } = await begin(fixture, saveMs)
      const crash = () => cluster.injectFault({ type: 'crash', node: ann, disk: 'synced' })
      const stop = cluster.watch(event => {
        if (isMoment?.(event)) crash()
      })
      const outcomes: Outcome[] = []
      cluster.request(ann, { type: 'keep', amount: 5 }, outcome => {
        outcomes.push(outcome)
        if (isMoment === null) crash()
      })
      await until(fixture, () => outcomes.length > 0)
      await fixture.after(3 * saveMs + 20)
      stop()
      same(outcomes.map(typeOf), [isMoment === null ? 'answered' : 'unknown'], 'outcome')
      same([cluster.node(ann), [...cluster.node(bob)!.heard]], [undefined, []], 'the node, and messages of it')
      cluster.injectFault({ type: 'restart', node: ann })
      const others = asked(ann, { type: 'set', round: 1, delayMs: 1 })
      await until(fixture, () => others.length > 0 && cluster.node(ann)!.rung.length > 0)
      same(others.map(responseOf), [true], 'answer after the restart')
    },
  })),
  {
    claim: 'durable state survives a crash, and the node continues from it after a restart',
    async run(fixture) {
      const { cluster, asked } = await begin(fixture, saveMs)
      const outcomes = asked(ann, { type: 'keep', amount: 5 })
      await until(fixture, () => outcomes.length > 0)
      cluster.injectFault({ type: 'crash', node: ann, disk: 'synced' })
      cluster.injectFault({ type: 'restart', node: ann })
      const others = asked(ann, { type: 'keep', amount: 1 })
      await until(fixture, () => others.length > 0)
      same(others.map(responseOf), [6], 'response')
    },
  },
  {
    claim: 'a timer fires once; setting it again moves it; a cancelled timer never fires',
    async run(fixture) {
      const { cluster, asked } = await begin(fixture, 0)
      asked(ann, { type: 'set', round: 1, delayMs: 40 })
      asked(ann, { type: 'set', round: 2, delayMs: 80 })
      asked(ann, { type: 'set', round: 3, delayMs: 60 })
      asked(ann, { type: 'set', round: 1, delayMs: 160 })
      asked(ann, { type: 'cancel', round: 3 })
      await until(fixture, () => cluster.node(ann)!.rung.length === 2)
      await fixture.after(300)
      same([...cluster.node(ann)!.rung], [2, 1], 'rung')
    },
  },
  {
    claim: 'a crash cancels all timers',
    async run(fixture) {
      const { cluster, asked } = await begin(fixture, 0)
      const outcomes = asked(ann, { type: 'set', round: 1, delayMs: 40 })
      await until(fixture, () => outcomes.length > 0)
      cluster.injectFault({ type: 'crash', node: ann, disk: 'synced' })
      cluster.injectFault({ type: 'restart', node: ann })
      await fixture.after(200)
      same([...cluster.node(ann)!.rung], [], 'rung')
    },
  },
  {
    claim: 'a job returns its result to the node that started it, but not after a crash',
    async run(fixture) {
      const { cluster, heard, asked } = await begin(fixture, 0)
      const outcomes = asked(ann, { type: 'prove', number: 4 })
      await until(fixture, () => outcomes.length > 0)
      same(outcomes.map(responseOf), [true], 'response')
      const others = asked(ann, { type: 'prove', number: 4 })
      await fixture.after(0) // the request has arrived, and its job is still running
      same(cluster.node(ann)!.proving.length, 1, 'running jobs')
      cluster.injectFault({ type: 'crash', node: ann, disk: 'synced' })
      cluster.injectFault({ type: 'restart', node: ann })
      await fixture.after(200)
      same(others.map(typeOf), ['unknown'], 'outcome')
      same(heard.filter(({ input }: any) => input?.type === 'done').length, 1, 'results')
    },
  },
  {
    claim: 'a new job cancels the previous one if only the latest result is needed',
    async run(fixture) {
      const { cluster, asked } = await begin(fixture, 0)
      for (const number of [1, 2, 3]) asked(ann, { type: 'search', number })
      await until(fixture, () => cluster.node(ann)!.found.includes(3))
      asked(ann, { type: 'search', number: 4 })
      await until(fixture, () => cluster.node(ann)!.found.includes(4))
      same([...cluster.node(ann)!.found], [3, 4], 'results')
    },
  },
  {
    claim: 'a paused node queues its inputs and handles them in order on resume',
    async run(fixture) {
      const { cluster, asked } = await begin(fixture, 0)
      cluster.injectFault({ type: 'pause', node: ann })
      const outcomes = [1, 2, 3].map(amount => asked(ann, { type: 'keep', amount }))
      await fixture.after(100)
      same(cluster.node(ann)!.total, 0, 'total while it is paused')
      cluster.injectFault({ type: 'resume', node: ann })
      await until(fixture, () => outcomes.every(({ length }) => length > 0))
      same(outcomes.flat().map(responseOf), [1, 3, 6], 'responses')
    },
  },
  {
    claim: 'a node that is paused during a save sends and answers nothing until it resumes',
    async run(fixture) {
      const { cluster, heard, asked } = await begin(fixture, saveMs)
      const outcomes = asked(ann, { type: 'keep', amount: 5 })
      await until(fixture, () => heard.some(({ input }: any) => isRequest(input)))
      cluster.injectFault({ type: 'pause', node: ann })
      await fixture.after(3 * saveMs)
      same([outcomes, [...cluster.node(bob)!.heard]], [[], []], 'answers and messages while it is paused')
      cluster.injectFault({ type: 'resume', node: ann })
      await until(fixture, () => outcomes.length > 0 && cluster.node(bob)!.heard.length > 0)
      same(outcomes.map(responseOf), [5], 'response')
    },
  },
  {
    claim: 'a node that resumes during a save sends and answers nothing before the save ends',
    async run(fixture) {
      const { cluster, heard, asked } = await begin(fixture, saveMs)
      const outcomes = asked(ann, { type: 'keep', amount: 5 })
      await until(fixture, () => heard.some(({ input }: any) => isRequest(input)))
      cluster.injectFault({ type: 'pause', node: ann })
      cluster.injectFault({ type: 'resume', node: ann })
      await until(fixture, () => outcomes.length > 0 && cluster.node(bob)!.heard.length > 0)
      same(outcomes.map(responseOf), [5], 'response')
      const [{ atMs: steppedMs }, { atMs: syncedMs }] = heard.filter(
        ({ type, input }: any) => type === 'synced' || isRequest(input),
      ) as [TraceEvent, TraceEvent]
      assert(syncedMs - steppedMs >= saveMs - 1, 'the effects wait until the save ends')
    },
  },
  {
    claim: 'a slow node needs time for each step, and handles further inputs afterwards',
    async run(fixture) {
      const { cluster, heard, asked } = await begin(fixture, 0)
      cluster.injectFault({ type: 'slow', node: ann, byMs: 25 })
      const { atMs: beganMs } = heard.findLast(({ type }) => type === 'fault')!
      const outcomes = [1, 2, 3].map(amount => asked(ann, { type: 'keep', amount }))
      await until(fixture, () => outcomes.every(({ length }) => length > 0))
      const times = heard.filter(({ input }: any) => isRequest(input)).map(({ atMs }) => atMs - beganMs)
      assert(times[0]! >= 24 && times[1]! >= 49 && times[2]! >= 74, 'each step takes 25 ms')
    },
  },
  {
    claim: 'a slow node’s queued inputs stay in order, even once it is fast again',
    async run(fixture) {
      const { cluster, asked } = await begin(fixture, 0)
      cluster.injectFault({ type: 'slow', node: ann, byMs: 50 })
      const outcomes = [asked(ann, { type: 'keep', amount: 1 })]
      await fixture.after(5) // the request has arrived, and its step takes time
      cluster.injectFault({ type: 'slow', node: ann, byMs: 0 })
      outcomes.push(asked(ann, { type: 'keep', amount: 10 }))
      await until(fixture, () => outcomes.every(({ length }) => length > 0))
      same(outcomes.flat().map(responseOf), [1, 11], 'responses')
    },
  },
  {
    claim: 'the first step of a slow node takes its full time after a restart',
    async run(fixture) {
      const { cluster, heard, asked } = await begin(fixture, 0)
      cluster.injectFault({ type: 'slow', node: ann, byMs: 60 })
      asked(ann, { type: 'cancel', round: 1 })
      await fixture.after(40)
      cluster.injectFault({ type: 'crash', node: ann, disk: 'synced' })
      cluster.injectFault({ type: 'restart', node: ann })
      const { atMs: restartedMs } = heard.findLast(({ type }) => type === 'fault')!
      const outcomes = asked(ann, { type: 'cancel', round: 2 })
      await until(fixture, () => outcomes.length > 0)
      const { atMs: steppedMs } = heard.findLast(({ input }: any) => isRequest(input))!
      assert(steppedMs - restartedMs >= 59, 'the step takes 60 ms')
    },
  },
  {
    claim: 'a request to a node that is down is refused: it never has an effect',
    async run(fixture) {
      const { cluster, asked } = await begin(fixture, 0)
      cluster.injectFault({ type: 'crash', node: ann, disk: 'synced' })
      const outcomes = asked(ann, { type: 'keep', amount: 5 })
      await until(fixture, () => outcomes.length > 0)
      same(outcomes.map(typeOf), ['refused'], 'outcome')
    },
  },
  {
    claim: 'a Byzantine node sends changed messages, and does not count as honest',
    async run(fixture) {
      const { cluster, asked } = await begin(fixture, 0)
      cluster.injectFault({
        type: 'byzantine',
        node: ann,
        actions: [{ type: 'claim', message: 'told', to: null, field: 'total', value: 99 }],
      })
      asked(ann, { type: 'keep', amount: 5 })
      await until(fixture, () => cluster.node(bob)!.heard.length > 0)
      same([...cluster.node(bob)!.heard], [{ from: ann, total: 99 }], 'heard')
      same([cluster.isHonest(ann), cluster.isHonest(bob)], [false, true], 'honesty')
    },
  },
  {
    claim: 'a Byzantine node can hold a message back',
    async run(fixture) {
      const { cluster, heard, asked } = await begin(fixture, 0)
      const delay = { type: 'delay', message: 'told', to: bob, byMs: 200 } as const
      cluster.injectFault({ type: 'byzantine', node: ann, actions: [delay] })
      const outcomes = asked(ann, { type: 'keep', amount: 5 })
      await until(fixture, () => outcomes.length > 0)
      const { atMs: sentMs } = heard.find(({ input }: any) => isRequest(input))!
      await until(fixture, () => cluster.node(bob)!.heard.length > 0)
      const { atMs: arrivedMs } = heard.findLast(({ input }: any) => isMessage(input))!
      assert(arrivedMs - sentMs >= 199, 'the message arrives after its delay')
    },
  },
  {
    claim: 'a malformed message of a Byzantine node is lost, and its receiver continues',
    async run(fixture) {
      const { cluster, heard, asked } = await begin(fixture, 20)
      const message = { type: 'told', total: 'many' }
      const claim = { type: 'claim', message: 'told', to: null, field: 'total', value: message.total } as const
      cluster.injectFault({ type: 'byzantine', node: ann, actions: [claim] })
      asked(ann, { type: 'keep', amount: 5 })
      await until(fixture, () => heard.some(({ input }: any) => isRequest(input)))
      cluster.injectFault({ type: 'byzantine', node: ann, actions: [] }) // the message still waits for the save
      const isLost = ({ type }: TraceEvent) => type === 'lost'
      await until(fixture, () => heard.some(isLost))
      const { from, to, message: lost, reason } = heard.find(isLost) as any
      same({ from, to, lost, reason }, { from: ann, to: bob, lost: message, reason: 'malformed' }, 'lost')
      asked(ann, { type: 'keep', amount: 1 })
      await until(fixture, () => cluster.node(bob)!.heard.length > 0)
      same([...cluster.node(bob)!.heard], [{ from: ann, total: 6 }], 'heard')
    },
  },
  {
    claim: 'messages on a link of limited bandwidth wait for earlier ones',
    async run(fixture) {
      const { cluster, heard, asked } = await begin(fixture, 0)
      cluster.injectFault({ type: 'bandwidth', bytesPerMs: 1 })
      const { atMs: beganMs } = heard.findLast(({ type }) => type === 'fault')!
      for (let count = 0; count < 50; count++) asked(ann, { type: 'keep', amount: 2 ** 46 })
      await until(fixture, () => cluster.node(bob)!.heard.length === 50)
      const { atMs: endedMs } = heard.findLast(({ input }: any) => isMessage(input))!
      assert(endedMs - beganMs >= 399, 'each message has at least eight bytes')
    },
  },
  {
    claim: 'FIFO links never reorder messages',
    async run(fixture) {
      const { cluster, asked } = await begin(fixture, 0)
      cluster.injectFault({ type: 'delay', lowMs: 1, highMs: 60, from: null, to: null })
      cluster.injectFault({ type: 'order', isKept: true })
      const totals = Array.from({ length: 30 }, (_, index) => index + 1)
      for (const _ of totals) asked(ann, { type: 'keep', amount: 1 })
      await until(fixture, () => cluster.node(bob)!.heard.length === totals.length)
      same(
        cluster.node(bob)!.heard.map(({ total }) => total),
        totals,
        'totals',
      )
    },
  },
  {
    claim: 'existing members receive a membership change as an input',
    async run(fixture) {
      const { cluster } = await begin(fixture, 0)
      cluster.injectFault({ type: 'join', node: cyd })
      await until(fixture, () => cluster.node(cyd) !== undefined && cluster.node(ann)!.peers.length === 2)
      same([...cluster.node(ann)!.peers], [bob, cyd], 'peers')
    },
  },
  {
    claim: 'a late joiner learns the cluster’s initial members',
    async run(fixture) {
      const { cluster } = await begin(fixture, 0)
      cluster.injectFault({ type: 'leave', node: bob })
      cluster.injectFault({ type: 'join', node: cyd })
      await until(fixture, () => cluster.node(cyd) !== undefined)
      same([...cluster.node(cyd)!.initialMembers], [ann, bob], 'initial members')
    },
  },
  {
    claim: 'all listeners see events in the same order, including events caused by a listener',
    async run(fixture) {
      const { cluster, asked } = await begin(fixture, 0)
      cluster.watch(({ input }: any) => {
        if (isRequest(input)) cluster.injectFault({ type: 'crash', node: ann, disk: 'synced' })
      })
      const indexes: number[] = []
      cluster.watch(({ index }) => indexes.push(index))
      const outcomes = asked(ann, { type: 'keep', amount: 5 })
      await until(fixture, () => outcomes.length > 0 && indexes.length > 1)
      same(
        indexes,
        indexes.toSorted((left, right) => left - right),
        'order',
      )
    },
  },
  {
    claim: 'every listener sees a node’s state after its step, even if an earlier listener crashes it',
    async run(fixture) {
      const { cluster, asked } = await begin(fixture, 0)
      const totals: unknown[] = []
      cluster.watch(({ input }: any) => {
        if (isRequest(input)) cluster.injectFault({ type: 'crash', node: ann, disk: 'synced' })
      })
      cluster.watch(({ input }: any) => {
        if (isRequest(input)) totals.push(cluster.node(ann)?.total)
      })
      asked(ann, { type: 'keep', amount: 5 })
      await until(fixture, () => totals.length > 0 && cluster.node(ann) === undefined)
      same(totals, [5], 'total')
    },
  },
  {
    claim: 'a client whose callback throws does not disturb the node that answers it',
    async run(fixture) {
      const { cluster, asked } = await begin(fixture, 0)
      cluster.request(ann, { type: 'keep', amount: 5 }, () => {
        throw new Error('the callback failed')
      })
      same(await fixture.reportedError(), 'the callback failed', 'reported error')
      await until(fixture, () => cluster.node(bob)!.heard.length > 0)
      const outcomes = asked(ann, { type: 'keep', amount: 1 })
      await until(fixture, () => outcomes.length > 0)
      same(outcomes.map(responseOf), [6], 'answer to the next request')
    },
  },
  {
    claim: 'a fault injected by a listener follows the fault that triggered it',
    async run(fixture) {
      const { cluster } = await begin(fixture, 0)
      cluster.watch(({ type, fault }: any) => {
        if (type === 'fault' && fault.type === 'crash') cluster.injectFault({ type: 'restart', node: ann })
        if (type === 'fault' && fault.type === 'join') cluster.injectFault({ type: 'leave', node: cyd })
      })
      cluster.injectFault({ type: 'crash', node: ann, disk: 'synced' })
      cluster.injectFault({ type: 'join', node: cyd })
      await until(fixture, () => cluster.node(ann) !== undefined && !cluster.members.includes(cyd))
      same([...cluster.members], [ann, bob], 'members')
    },
  },
  {
    claim: 'a client can re-add a node as soon as it learns that the node has left',
    async run(fixture) {
      const { cluster, heard } = await begin(fixture, saveMs)
      cluster.request(ann, { type: 'keep', amount: 5 }, () => cluster.injectFault({ type: 'join', node: ann }))
      await until(fixture, () => heard.some(({ input }: any) => isRequest(input)))
      cluster.injectFault({ type: 'leave', node: ann })
      await until(fixture, () => cluster.node(ann) !== undefined)
      same([[...cluster.members], cluster.node(ann)!.total], [[bob, ann], 0], 'members, and the total of the new node')
    },
  },
  {
    claim: 'a member that a listener adds during a step is announced after it, and after its save',
    async run(fixture) {
      const { cluster, heard, asked } = await begin(fixture, saveMs)
      const stop = cluster.watch(({ type, input }: any) => {
        if (type !== 'step' || !isRequest(input)) return
        stop()
        cluster.injectFault({ type: 'join', node: cyd })
      })
      const outcomes = asked(ann, { type: 'keep', amount: 5 })
      await until(fixture, () => outcomes.length > 0 && cluster.node(ann)!.peers.length === 2)
      const order = heard.filter(({ node }: any) => node === ann).map(({ type, input }: any) => input?.type ?? type)
      same(order.slice(-3), ['request', 'synced', 'peers'], 'order')
      same(outcomes.map(responseOf), [5], 'response')
    },
  },
  {
    claim: 'a node never repeats its random sequence, even after leaving and rejoining',
    async run(fixture) {
      const { cluster, heard } = await begin(fixture, 0)
      for (const type of ['join', 'leave', 'join', 'leave', 'join'] as const) {
        cluster.injectFault({ type, node: cyd })
        await until(fixture, () => (cluster.node(cyd) !== undefined) === (type === 'join'))
      }
      cluster.injectFault({ type: 'crash', node: cyd, disk: 'synced' })
      cluster.injectFault({ type: 'restart', node: cyd })
      const starts = heard.filter(({ node, input }: any) => node === cyd && input?.type === 'start')
      same(starts.length, 4, 'starts')
      same(new Set(starts.map(({ input }: any) => digest(input.random))).size, 4, 'different random states')
    },
  },
]

async function begin(fixture: HostFixture, saveMs: number) {
  const cluster = await fixture.open([ann, bob], saveMs)
  const heard: TraceEvent<EffectsSchema>[] = []
  cluster.watch(event => heard.push(event))
  await until(fixture, () => cluster.node(ann) !== undefined && cluster.node(bob) !== undefined)
  const asked = (peer: PeerId, request: Request<EffectsSchema>): Outcome[] => {
    const outcomes: Outcome[] = []
    cluster.request(peer, request, outcome => outcomes.push(outcome))
    return outcomes
  }
  return { cluster, heard, asked }
}

async function until(fixture: HostFixture, isSo: () => boolean): Promise<void> {
  for (let waitedMs = 0; !isSo(); waitedMs += 5) {
    assert(waitedMs < timeLimitMs, `condition holds within the time limit: ${isSo}`)
    await fixture.after(5)
  }
}

function same(found: unknown, expected: unknown, what: string): void {
  assert(
    digest(found) === digest(expected),
    `${what}: expected ${JSON.stringify(expected)}, got ${JSON.stringify(found)}`,
  )
}

const isRequest = (input: any): boolean => input?.type === 'request'
const isMessage = (input: any): boolean => input?.type === 'message'
const typeOf = (outcome: Outcome): string => outcome.type
const responseOf = (outcome: Outcome): unknown => (outcome.type === 'answered' ? outcome.response : outcome.type)
