// Opens each activity's model on a student's device, with the settings that a class needs. Every kind loads on first use.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Schema } from '../../engine/core/schema.ts'
import { sleep } from '../../network/base/async/sleep.ts'
import type { ActivityModel, ModelOptions } from '../activities/activity-model.ts'
import type { ChainOptions } from '../activities/chains/chain-model.ts'
import type { GossipModel } from '../activities/gossip/gossip-model.ts'
import { canReach, reachablePeers } from '../reachability.ts'
import type { ActivityKind, ActivitySettings, ClassActivity } from './class-activity.ts'

export interface ClassModelOptions extends ModelOptions {
  /** The lesson's activity, which changes while the model runs. */
  activity(): ClassActivity
  /** The student's group, in the instructor's order. Empty if the whole class takes part. */
  members(): readonly PeerId[]
}

interface ClassModel {
  open(options: ClassModelOptions): Promise<ActivityModel<unknown>>
  /** Applies the settings that can change without a restart. */
  configure?(model: any, settings: ActivitySettings): void
  reportSchema(): Promise<Schema<any>>
}

/** The other students get coins from the faucet, and become validators by staking them. */
const foundersMax = 4
/** How long a student waits to meet the first classmates before it looks for the group's chain. */
const meetingMs = 10_000
/** The group's first student starts its chain. Each further one waits this much longer before doing so instead. */
const turnMs = 8000

export const classModels: Readonly<Record<ActivityKind, ClassModel>> = {
  gossip: {
    open: options => load(import('../activities/gossip/gossip-model.ts'), options, it => new it.GossipModel(options)),
    configure(model: GossipModel, { fanout, paceMs }) {
      if (fanout !== model.settings.fanout) model.configure({ fanout })
      model.setPace(paceMs)
    },
    reportSchema: async () => (await import('../activities/gossip/report.ts')).gossipReport,
  },
  dht: {
    open: options => load(import('../activities/dht/dht-model.ts'), options, it => new it.DhtModel(options)),
    reportSchema: async () => (await import('../activities/dht/report.ts')).dhtReport,
  },
  document: {
    open(options) {
      const { text } = options.activity().settings
      const settings = text === '' ? {} : { starterText: text }
      const module = import('../activities/document/document-model.ts')
      return load(module, options, it => new it.DocumentModel(options, settings))
    },
    reportSchema: async () => (await import('../activities/document/report.ts')).documentReport,
  },
  'proof-of-work': {
    open: options =>
      load(import('../activities/chains/miner-model.ts'), options, async it =>
        it.MinerModel.open(await chainOptionsOf(options)),
      ),
    reportSchema: async () => (await import('../activities/chains/miner-model.ts')).minerReport,
  },
  'proof-of-stake': {
    open: options =>
      load(import('../activities/chains/validator-model.ts'), options, async it =>
        it.ValidatorModel.open(await chainOptionsOf(options)),
      ),
    reportSchema: async () => (await import('../activities/chains/stake-report.ts')).stakeReport,
  },
  vote: {
    open: options => load(import('./group-vote.ts'), options, it => new it.GroupVote(options)),
    reportSchema: async () => (await import('../activities/vote/report.ts')).voteReport,
  },
}

/** The class may have moved on during the download. */
async function load<Module, Model>(
  loading: Promise<Module>,
  { signal }: ModelOptions,
  open: (module: Module) => Model | Promise<Model>,
): Promise<Model> {
  const module = await loading
  signal.throwIfAborted()
  return await open(module)
}

/** A latecomer is last in turn, so it finds the chain long before it would start another. */
async function chainOptionsOf(options: ClassModelOptions): Promise<ChainOptions> {
  const { room, signal } = options
  const members = options.members()
  const deadlineMs = performance.now() + meetingMs
  const hasMetEnough = () => reachablePeers(room).length >= Math.min(members.length, foundersMax) - 1
  while (!hasMetEnough() && performance.now() < deadlineMs && !signal.aborted) await sleep(100, signal)
  return {
    ...options,
    discoveryMs: 500 + turnMs * members.indexOf(room.self),
    isExpected: peer => canReach(room, peer),
    foundersMax: Math.min(foundersMax, Math.ceil(members.length / 3)),
  }
}
