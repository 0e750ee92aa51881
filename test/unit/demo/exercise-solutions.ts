// What a reader does to solve each exercise of the course, following the text of its solution. The run that a solution links to
// is often a scenario that reaches the goal by itself, so it does not prove that a reader can.

import { openFromAttributes } from '../../../src/elements/lab/session/open-from-attributes.ts'
import { openFromTextLink } from '../../../src/elements/lab/session/open-from-share-link-or-trace.ts'
import { peerId } from '../../../src/engine/core/ids.ts'
import type { Fault } from '../../../src/engine/faults/fault.ts'
import type { LabAttributes } from '../../../src/lab/experiment-from-attributes.ts'
import { leadersOf } from '../../../src/lab/interactive/send-request.ts'
import type { LabSession } from '../../../src/lab/interactive/session.ts'

const [n1, n2, n3] = [peerId('n1'), peerId('n2'), peerId('n3')]
const [n4, n5, n6] = [peerId('n4'), peerId('n5'), peerId('n6')]
type Node = typeof n1

class Reader {
  readonly session: LabSession

  constructor(session: LabSession) {
    this.session = session
  }

  at(atMs: number): this {
    this.session.play(atMs - this.session.atMs)
    return this
  }

  inject(...faults: readonly Fault[]): this {
    for (const fault of faults) this.session.perform({ type: 'fault', fault })
    return this
  }

  send(node: Node, request: { readonly type: string; readonly [field: string]: unknown }): this {
    this.session.perform({ type: 'request', node, request })
    return this
  }

  get leader(): Node {
    return leadersOf(this.session)[0]!
  }
}

const crash = (node: Node, disk: 'synced' | 'lost' = 'synced'): Fault => ({ type: 'crash', node, disk })
const restart = (node: Node): Fault => ({ type: 'restart', node })
const partition = (...groups: Node[][]): Fault => ({ type: 'partition', groups })
const isolate = (node: Node): Fault[] => [
  { type: 'cut', from: node, to: null },
  { type: 'cut', from: null, to: node },
]
const heal: Fault = { type: 'heal' }

interface Solution {
  readonly options?: object
  readonly nodes?: string
  act?(reader: Reader): unknown
}

/** By the exercise's title. An exercise whose link sets the options that solve it needs no entry. */
const solutions: Readonly<Record<string, Solution>> = {
  'Get a validator slashed': {
    act(reader) {
      reader.at(3_500).inject(partition([n1, n2, n3, n4], [n5, n6]))
      reader.at(7_000).inject(crash(n3, 'lost'), crash(n4, 'lost'), partition([n1, n2], [n3, n4, n5, n6]))
      reader.inject(restart(n3), restart(n4)).at(20_000).inject(heal)
    },
  },
  'Rig the choice of proposer': {
    options: { proposerSeed: 'lastBlock' },
    act: reader => reader.at(1_500).send(n1, { type: 'grind', isGrinding: true }),
  },
  'Make a loyal lieutenant disobey a loyal commander': { nodes: '3' },
  'Retry without paying twice': { options: { semantics: 'exactlyOnce' } },
  'Trip a circuit breaker': {
    act(reader) {
      reader.at(3_000).inject({ type: 'cut', from: n1, to: null })
      for (let order = 10; order < 20; order++) reader.at(300 * order).send(n2, { type: 'pay', order })
    },
  },
  'Lose finished work': { act: reader => reader.at(3_500).inject(crash(n4)).at(3_800).inject(restart(n4)) },
  'Make a later write lose': {
    act(reader) {
      reader.inject({ type: 'skew', node: n3, byMs: -2_000 })
      reader.at(2_500).send(n1, { type: 'assign', value: 'noon' })
      reader.at(3_500).send(n3, { type: 'assign', value: 'evening' })
    },
  },
  'Get a tombstone collected': {
    act(reader) {
      reader.at(1_000).send(n1, { type: 'insertText', at: 0, text: 'a draft' })
      reader.at(1_500).send(n1, { type: 'deleteText', at: 0, count: 2 })
    },
  },
  'Depose a leader': { act: reader => reader.at(1_000).inject(...isolate(reader.leader)) },
  'Elect a leader for term 3': {
    act(reader) {
      const first = reader.at(1_000).leader
      reader.inject(crash(first)).at(2_000).inject(restart(first))
      reader.at(2_500).inject(crash(reader.leader))
    },
  },
  'Rent one bike twice': {
    options: { prefers: 'availability' },
    act(reader) {
      reader.inject(partition([n1, n2], [n3, n4, n5]))
      reader.at(500).send(n3, { type: 'rent', bike: 1, rider: 'Emil' })
    },
  },
  'Cause a false positive': { act: reader => reader.at(1_500).inject({ type: 'cut', from: n3, to: null }) },
  'Hide a key': { options: { pathCount: 1 } },
  'Forge a value': {
    act(reader) {
      const { session } = reader.at(3_900)
      const attacks = session.members.map(peer => session.lab.attacksOn!(peer, session.replayedNode(peer).node))
      reader.inject(...attacks.find(({ surround }) => surround.length > 0)!.surround)
    },
  },
  'Make a leader step down': { act: reader => reader.at(5_000).inject(restart(n1)) },
  'Violate monotonicity': { options: { partitioning: 'remainder' } },
  'Overtake a migration': {
    act(reader) {
      reader.at(1_400).inject(...isolate(n1))
      reader.at(1_550).send(n2, { type: 'upload', key: 'Mia', version: 2 }).at(1_800).inject(heal)
    },
  },
  'Reject a fast clock': { options: { offsetMaxMs: 2_000 } },
  'Violate the clock condition': { options: { clock: 'physical' } },
  'Make the coordinator abort': { act: reader => reader.at(50).send(n4, { type: 'book', traveler: 'Tom' }) },
  'Abort without the coordinator': {
    act: reader => reader.inject({ type: 'cut', from: n1, to: n4 }).at(300).inject(crash(n1)),
  },
}

/** `attributes` are those of the chapter's workshop lab. */
export async function playSolution(
  title: string,
  link: string,
  protocol: string,
  attributes: LabAttributes,
): Promise<LabSession> {
  if (solutions[title] === undefined) return (await openFromTextLink(link, protocol, 'en')).session
  const { options = {}, nodes = null, act } = solutions[title]
  const session = await openFromAttributes(
    protocol,
    { ...attributes, nodes, options: JSON.stringify(options) },
    'setup',
  )
  session.goToTime(0)
  act?.(new Reader(session))
  return session
}
