// Compares the history at positions in any order with copies of the simulator's nodes taken after each event.

import { beforeAll, describe, expect, test } from 'vitest'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import { deepClone } from '../../../../src/engine/core/state-value.ts'
import { healthyNetwork } from '../../../../src/engine/faults/network-conditions.ts'
import { type Lab, worstFaultScheduleOf } from '../../../../src/lab/define-lab.ts'
import { type Experiment, prepareExperiment } from '../../../../src/lab/experiment.ts'
import { RunHistory } from '../../../../src/lab/recording/run-history.ts'
import { sampleLabFolders } from '../../protocols/all-labs.ts'

interface Recorded {
  readonly history: RunHistory
  /** The node in the simulator after the first `position` events. */
  truth(peer: PeerId, position: number): unknown
}

const durationMs = 2_000
const eventsMax = 20_000

function record(experiment: Experiment): Recorded {
  const { simulator, scenario } = prepareExperiment(experiment)
  const history = new RunHistory({
    protocol: simulator.protocol,
    initialMembers: simulator.members,
    isSimulated: true,
    isDiskSlow: experiment.faultSchedule != null || (scenario.saveMs?.[1] ?? 0) > 0,
    initialConditions: { ...healthyNetwork, ...scenario.network },
  })
  const seen = new Map<PeerId, { readonly from: number; readonly node: unknown }[]>()
  simulator.watch(event => {
    history.append(event, simulator.eventCount)
    const peers = event.type === 'step' ? [event.node] : event.type === 'fault' ? simulator.members : []
    for (const peer of peers.filter(isWatched)) {
      // The fault event precedes the crash.
      const isDown = event.type === 'fault' && event.fault.type === 'crash' && event.fault.node === peer
      const entry = { from: event.index + 1, node: isDown ? undefined : deepClone(simulator.node(peer)) }
      seen.set(peer, [...(seen.get(peer) ?? []), entry])
    }
  })
  simulator.runUntil(() => history.length >= eventsMax, durationMs)
  return {
    history,
    truth: (peer, position) => seen.get(peer)?.findLast(({ from }) => from <= position)?.node,
  }
}

/** The first seven names, of which some may join later. */
const isWatched = (peer: PeerId): boolean => Number(peer.slice(1)) <= 7

describe.each(sampleLabFolders.map(({ lab }) => [lab.name, lab] as const))('%s', (_, lab: Lab) => {
  describe.each<[string, Experiment]>([
    ['the base scenario', { lab, seed: 3 }],
    ['random faults', { lab, seed: 5, faultSchedule: worstFaultScheduleOf(lab) }],
  ])('%s', (_, experiment) => {
    let recorded: Recorded
    beforeAll(() => void (recorded = record(experiment)))

    test('node states match the simulation for positions visited in any order', () => {
      const { history, truth } = recorded
      const positions = Array.from({ length: 60 }, (_, step) => (step * 7_919) % (history.length + 1))
      for (const position of [...positions, history.length, 0, 1]) {
        for (const peer of history.membersAt(position).filter(isWatched))
          expect(history.nodeAt(peer, position).node, `${peer} at ${position}`).toEqual(truth(peer, position))
      }
    })

    test('messages in flight are sent and not yet received', () => {
      const { history } = recorded
      for (let step = 0; step < 40; step++) {
        const position = Math.floor((history.length * step) / 39)
        const expected = history.messages.filter(
          ({ sentIndex, end }) => sentIndex < position && (end === null || end.index >= position),
        )
        expect(new Set(history.messagesInFlightAt(position))).toEqual(new Set(expected))
      }
    })

    test('messages in flight between two positions are each listed once', () => {
      const { history } = recorded
      for (let step = 0; step < 20; step++) {
        const from = Math.floor((history.length * step) / 20)
        const to = Math.min(history.length, from + 1 + ((step * 37) % 200))
        const expected = history.messages.filter(
          ({ sentIndex, end }) => sentIndex < to && (sentIndex >= from || end === null || end.index >= from),
        )
        const found = history.messagesInFlightBetween(from, to)
        expect(found).toHaveLength(expected.length)
        expect(new Set(found)).toEqual(new Set(expected))
      }
    })

    test('each delivery matches exactly one recorded message', () => {
      const { history } = recorded
      const heard = history.events
        .filter(({ type }) => type === 'step')
        .filter(step => (step as any).input.type === 'message')
      const ends = history.messages.flatMap(({ end }) => (end !== null && end.lossReason === null ? [end.index] : []))
      expect(ends.toSorted((left, right) => left - right)).toEqual(heard.map(({ index }) => index))
    })
  })
})
