// The configurations that services run on real peers, each as a lab with one scenario, so that the simulator can check
// the protocol's properties under random faults. To add one, export its options from src/services/node/protocol-options.ts
// and list it here.

import { propertiesFor } from '../../../src/engine/checkers/properties/property.ts'
import { memberIds, type PeerId, peerId } from '../../../src/engine/core/ids.ts'
import type { FaultSchedule } from '../../../src/engine/faults/fault-schedule.ts'
import type { ScriptLine } from '../../../src/engine/trace/script-line.ts'
import type { Workload } from '../../../src/engine/trace/workload.ts'
import { baseScenarioOf, type Lab, worstFaultScheduleOf } from '../../../src/lab/define-lab.ts'
import type { Scenario } from '../../../src/lab/scenario.ts'
import files from '../../../src/protocols/files/lab.ts'
import { metainfoOf, scenesOf } from '../../../src/protocols/files/sample-films.ts'
import { titles } from '../../../src/protocols/files/scenarios.ts'
import gossip from '../../../src/protocols/gossip/lab.ts'
import type { Gossip } from '../../../src/protocols/gossip/schemas.ts'
import kademlia from '../../../src/protocols/kademlia/lab.ts'
import type { KademliaNode } from '../../../src/protocols/kademlia/protocol.ts'
import type { Kademlia } from '../../../src/protocols/kademlia/schemas.ts'
import pbft from '../../../src/protocols/pbft/lab.ts'
import proofOfStake from '../../../src/protocols/proof-of-stake/lab.ts'
import proofOfWork from '../../../src/protocols/proof-of-work/lab.ts'
import raft from '../../../src/protocols/raft/lab.ts'
import type { Raft } from '../../../src/protocols/raft/schemas.ts'
import { keyValueWorkload } from '../../../src/protocols/raft/workload.ts'
import { fanoutMax, gossipActivity } from '../../../src/services/activities/gossip/definition.ts'
import { pieceBytesMax, pieceBytesOf } from '../../../src/services/files/pieces.ts'
import {
  dhtOptions,
  dhtWidgetOptions,
  fileSharingOptions,
  gossipOptions,
  minerOptions,
  pacedGossipOptions,
  replicatedStateOptions,
  validatorOptions,
  voteOptions,
} from '../../../src/services/node/protocol-options.ts'

interface Shipped extends Pick<Lab, 'variedOptions' | 'variedNodeCounts'> {
  /** Exactly what the service passes to the protocol. They replace the options of the lab's base scenario. */
  readonly options: object
  /** Real timeouts are longer than a lab's, so the lab's faults are stretched by this factor. */
  readonly slowdown: number
  /** The time from the last fault to the check of the liveness properties. */
  readonly recoveryMs: number
  /** Changes to the lab's base scenario, which loses its script. */
  readonly scenario?: Partial<Scenario>
  readonly properties?: Lab['properties']
}

function shipped(lab: Lab, { options, slowdown, recoveryMs, scenario, ...changes }: Shipped): Lab {
  const worst = worstFaultScheduleOf(lab)
  const faultSchedule: FaultSchedule = {
    ...worst,
    everyMs: [slowdown * worst.everyMs[0], slowdown * worst.everyMs[1]],
    untilMs: slowdown * worst.untilMs,
  }
  const { variedOptions, variedNodeCounts, variedScenarios, ...fixed } = lab
  const durationMs = faultSchedule.untilMs + recoveryMs
  const scenarios = [{ ...baseScenarioOf(lab), script: [], ...scenario, options, durationMs }]
  return { ...fixed, ...changes, scenarios, faultSchedule, mutants: [] }
}

/** The base scenario's clients, with longer pauses so that a long run stays cheap. */
function slowClients(lab: Lab, factor: number): Workload {
  const workload = baseScenarioOf(lab).workload!
  const [low, high] = workload.thinkTimeMs
  return {
    ...workload,
    thinkTimeMs: [factor * low, factor * high],
    attemptTimeoutMs: factor * workload.attemptTimeoutMs,
  }
}

const range = (count: number): number[] => Array.from({ length: count }, (_, index) => index)
const servers = memberIds(5)
const [n1] = servers as [PeerId]
const slowestTimeoutMs = 800
const pacesMs = Object.keys(gossipActivity.settings.pace.choiceLabels).map(seconds => 1000 * Number(seconds))
const pacedGossip = pacesMs.filter(paceMs => paceMs > 0).map(pacedGossipOptions)

/** A group starts with one voter, gains learners and then voters. Each server keeps changing its election timeout. */
const replicatedStateScript: readonly ScriptLine<Raft>[] = [
  { atMs: 100, node: n1, request: { type: 'reconfigure', voters: [n1], learners: servers.slice(1) } },
  { atMs: 3000, node: n1, request: { type: 'reconfigure', voters: servers, learners: [] } },
  ...range(100).map((turn): ScriptLine<Raft> => {
    const timeoutMs = [500, 650, slowestTimeoutMs][turn % 3]!
    const electionTimeoutMs = [timeoutMs, 2 * timeoutMs] as const
    return { atMs: 400 * turn, node: servers[turn % 5]!, request: { type: 'setElectionTimeout', electionTimeoutMs } }
  }),
]

/** More messages than a node keeps, with keys that sort from oldest to newest. */
const chat: Workload<Gossip, { readonly name: string }> = {
  clientCount: 3,
  thinkTimeMs: [100, 1500],
  attemptTimeoutMs: 500,
  initialMemory: name => ({ name }),
  nextOperation: ({ name }, _random, { nowMs }) =>
    nowMs > 16_000 ? null : { f: 'write', key: `${String(Math.floor(nowMs)).padStart(6, '0')} ${name}`, value: name },
  requestFor: (_memory, { key, value }) => ({ type: 'write', key: key!, value: value as string }),
}

/** Downloads start only while faults occur, because a lost announcement is repeated only in the next round. */
function fileClients(): Workload {
  const workload = slowClients(files, 5)
  return {
    ...workload,
    thinkTimeMs: [50, 2000],
    nextOperation: (memory, random, run) => (run.nowMs > 24_000 ? null : workload.nextOperation(memory, random, run)),
  }
}

/** The service saves pieces in the background, so a peer can lose those that it has announced. */
const filesWithLostDisks: Lab = { ...files, faultSchedule: { ...worstFaultScheduleOf(files), disksLostMax: 3 } }

/** The seeder loses the file just before the first requests for it, and has to reject them. */
const forgetfulSeeder: readonly ScriptLine[] = [
  { atMs: 1, node: n1, request: { type: 'share', contents: scenesOf(titles[0]!) } },
  { atMs: 2, node: servers[3]!, request: { type: 'download', metainfo: metainfoOf(titles[0]!) } },
  { atMs: 75, fault: { type: 'crash', node: n1, disk: 'lost' } },
  { atMs: 76, fault: { type: 'restart', node: n1 } },
]

const kademliaProperties = (...ids: string[]) => kademlia.properties.filter(({ id }) => ids.includes(id))
/** The other properties assume the paper's bucket maintenance, or the lab's short timeouts and lifetimes. */
const dhtSafety = ['closest-nodes', 'monotonic-versions', 'justified-not-found']

/** The simulator does not tell a node that a member is down or cut off, so here only republishing repairs those faults. */
const dhtUnderAllFaults = (options: typeof dhtOptions | typeof dhtWidgetOptions): Lab =>
  shipped(kademlia, {
    options,
    slowdown: 5,
    recoveryMs: 2 * options.republishMs + 60_000,
    scenario: { workload: slowClients(kademlia, 10) },
    properties: kademliaProperties(...dhtSafety, 'store-acknowledged', 'replication'),
  })

const valuesSurvive = propertiesFor<Kademlia, KademliaNode>().liveness({
  id: 'values-survive',
  description: 'Every value that a node has stored is still on some member after any number of members were replaced.',
  memory: () => ({ keys: new Set<string>() }),
  observe({ keys }, event) {
    if (event.type !== 'step') return
    for (const effect of event.effects)
      if (effect.type === 'emit' && effect.event.type === 'stored') keys.add(effect.event.key)
  },
  check({ keys }, cluster) {
    const lost = [...keys].filter(key => cluster.members.every(peer => !cluster.node(peer)?.values.has(key)))
    return keys.size === 0 ? 'nothing was stored' : lost.length === 0 || `lost ${lost.join(', ')}`
  },
})

/** The first member hands over and leaves. After that, members join or vanish, too quickly for republishing to keep up. */
function dhtUnderChurn(options: typeof dhtOptions | typeof dhtWidgetOptions, faults: FaultSchedule['weights']): Lab {
  const faultSchedule: FaultSchedule = {
    ...worstFaultScheduleOf(kademlia),
    everyMs: [3000, 6000],
    untilMs: 280_000,
    weights: { join: 10, leave: 10, delay: 1, duplicate: 1, heal: 2, ...faults },
    // Nothing restarts here, so a crashed node would stay a member forever. `dhtUnderAllFaults` covers crashes.
    crashWhileSavingPerMille: 0,
  }
  const puts = range(20).map(index => ({ type: 'put', key: `key ${index}`, value: 'value' }) as const)
  const script: readonly ScriptLine<Kademlia>[] = [
    ...puts.map(request => ({ atMs: 100, node: n1, request })),
    { atMs: 1000, node: n1, request: { type: 'leave' } },
    { atMs: 1500, fault: { type: 'leave', node: n1 } },
  ]
  const { workload: _, ...withoutClients } = baseScenarioOf(kademlia)
  return shipped(
    { ...kademlia, faultSchedule, scenarios: [withoutClients] },
    {
      options,
      slowdown: 1,
      recoveryMs: 10_000,
      scenario: { script },
      properties: [...kademliaProperties(...dhtSafety), valuesSurvive],
    },
  )
}

export const shippedLabs: { readonly [name: string]: Lab } = {
  'replicated-state': shipped(raft, {
    options: replicatedStateOptions,
    variedOptions: { initialVoters: [[n1], null] },
    slowdown: 3,
    recoveryMs: 25 * slowestTimeoutMs + 1000,
    scenario: {
      script: replicatedStateScript,
      workload: { ...keyValueWorkload(5, { isChangingCluster: true }), thinkTimeMs: [50, 400], attemptTimeoutMs: 1500 },
    },
    // The time limits follow from the slowest timeout that the script sets.
    properties: raft.properties.map(property => ({
      ...property,
      memory: options => property.memory({ ...options, electionTimeoutMs: [slowestTimeoutMs, 2 * slowestTimeoutMs] }),
    })),
  }),

  'room-gossip': shipped(gossip, {
    options: gossipOptions,
    variedOptions: { fanout: range(fanoutMax).map(index => index + 1) },
    slowdown: 2,
    recoveryMs: 15 * gossipOptions.antiEntropyIntervalMs,
    scenario: { workload: chat },
  }),

  // A pace needs a longer recovery, which must not loosen the check above.
  'paced-gossip': shipped(gossip, {
    options: pacedGossip[0]!,
    variedOptions: {
      fanout: range(fanoutMax).map(index => index + 1),
      cycleMs: pacedGossip.map(({ cycleMs }) => cycleMs),
      antiEntropyIntervalMs: pacedGossip.map(({ antiEntropyIntervalMs }) => antiEntropyIntervalMs),
    },
    slowdown: 2,
    recoveryMs: 15 * Math.max(...pacedGossip.map(({ antiEntropyIntervalMs }) => antiEntropyIntervalMs)),
    scenario: { workload: chat },
  }),

  'file-sharing': shipped(filesWithLostDisks, {
    options: fileSharingOptions(pieceBytesOf(0)),
    variedOptions: { pipelining: [pieceBytesOf(0), pieceBytesMax].map(bytes => fileSharingOptions(bytes).pipelining) },
    slowdown: 3,
    recoveryMs: 120_000,
    scenario: { workload: fileClients(), script: forgetfulSeeder },
    // The first three are about choking, which pipelining replaces.
    properties: files.properties.filter(
      ({ id }) => !['upload-slots', 'tit-for-tat', 'endgame-mode', 'durability'].includes(id),
    ),
  }),

  dht: dhtUnderAllFaults(dhtOptions),
  'dht-churn': dhtUnderChurn(dhtOptions, { loss: 2, reorder: 1 }),
  'dht-widget': dhtUnderAllFaults(dhtWidgetOptions),
  // With two replicas, a lost STORE leaves a single copy until the next member vanishes.
  'dht-widget-churn': dhtUnderChurn(dhtWidgetOptions, {}),

  votes: shipped(pbft, {
    options: voteOptions,
    variedNodeCounts: [4, 5, 7],
    slowdown: 4,
    recoveryMs: 3 * voteOptions.viewChangeTimeoutMaxMs,
    scenario: { workload: slowClients(pbft, 30) },
  }),

  miners: shipped(proofOfWork, {
    options: minerOptions,
    slowdown: 3,
    recoveryMs: 20_000,
    scenario: {
      workload: slowClients(proofOfWork, 3),
      script: range(20).map(turn => ({ atMs: 500 + 1300 * turn, node: servers[turn % 5]!, request: { type: 'mine' } })),
    },
  }),

  validators: shipped(proofOfStake, {
    options: validatorOptions,
    slowdown: 5,
    recoveryMs: 40_000,
    scenario: {
      workload: slowClients(proofOfStake, 5),
      // A newcomer stakes the coins that it gets from the faucet.
      script: [
        { atMs: 3000, fault: { type: 'join', node: peerId('newcomer') } },
        { atMs: 14_000, node: peerId('newcomer'), request: { type: 'deposit', amount: 100 } },
      ],
    },
  }),
}
