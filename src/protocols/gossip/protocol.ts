// Rumor mongering spreads updates like an epidemic, and anti-entropy repairs whatever it misses. Demers et al.,
// "Epidemic Algorithms for Replicated Database Maintenance", 1987, §1.3 to §1.5. The paper calls a round a cycle.

import { type Context, defineProtocol, enumOf, intBetween, type PeerId, protocolOptions } from '../../protocol.ts'
import { type GossipDecisions, gossipDecisions } from './decision-functions.ts'
import { parametersOf, rumorMongeringVariants } from './rumor-mongering-variants.ts'
import { coldRumor, endCycle, freshRumor, type Rumor, recordContact } from './rumor-state.ts'
import { type Gossip, type GossipUpdate, keysMax, schema, type UpdateVersion } from './schemas.ts'
import { compareVersions } from './update-version.ts'

export interface GossipNode {
  /** All updates that the node knows, by key. */
  readonly rumors: Map<string, Rumor>
  /** How many updates we have sent since we started. The paper calls this traffic. */
  traffic: number
}

const options = protocolOptions({
  /** According to Table 3, pull with k = 2 misses fewer than one node in a thousand. */
  variant: [enumOf(...rumorMongeringVariants), 'push-pull-feedback-counter'],
  /** A node loses interest after k useless cycles: exactly k with a counter, or k on average with a coin. */
  k: [intBetween(1, 1_000), 2],
  /** The number of peers that a node contacts in a cycle. */
  fanout: [intBetween(1, 1_000), 1],
  /** A cycle should outlast three message delays, so that feedback arrives in the cycle that it is about. */
  cycleMs: [intBetween(1, 60_000), 100],
  /**
   * The time between anti-entropy exchanges, or 0 for none. They cost more than rumors, so they run less often (§1.5).
   */
  antiEntropyIntervalMs: [intBetween(0, 600_000), 400],
})
export type GossipOptions = typeof options.defaultOptions

/** Options for applications that run gossip indefinitely. The lab does not offer them. */
interface GossipApplication {
  /** Keeps only this many keys, those that sort last. With null, a full node refuses new keys instead. */
  readonly keptKeysMax: number | null
  /** A node that only pushes skips its cycles while it has no rumors to spread, or no peers. */
  readonly sleepsWhenIdle: boolean
  /** Runs anti-entropy this long after the node starts or its peers change. With null, it keeps its regular interval. */
  readonly catchUpDelayMs: number | null
  /** A node stops pulling once it has any update, which suits a single rumor. */
  readonly pullsOnlyWhenEmpty: boolean
}
const application: GossipApplication = {
  keptKeysMax: null,
  sleepsWhenIdle: false,
  catchUpDelayMs: null,
  pullsOnlyWhenEmpty: false,
}

type GossipContext = Context<
  Gossip,
  GossipOptions & GossipApplication & ReturnType<typeof parametersOf>,
  GossipDecisions
>

export const gossip = defineProtocol({
  name: 'gossip',
  schema,
  options,
  decisions: gossipDecisions,
  internalOptions: ({ variant }) => ({ ...application, ...parametersOf(variant) }),

  start(ctx, saved = { updates: [] }): GossipNode {
    ctx.setTimer({ type: 'cycle' }, ctx.options.cycleMs)
    if (ctx.options.antiEntropyIntervalMs > 0)
      ctx.setTimer(
        { type: 'antiEntropy' },
        ctx.options.catchUpDelayMs ?? ctx.random.between(1, ctx.options.antiEntropyIntervalMs),
      )
    // After a restart, our saved updates are cold. Anti-entropy will deliver them to any node that lacks them.
    return { rumors: new Map(saved.updates.map(update => [update.key, coldRumor(update)])), traffic: 0 }
  },

  onMessage: {
    rumors(node, { updates }, from, ctx) {
      receiveUpdates(node, updates, ctx)
      if (!ctx.options.isBlind)
        ctx.send(from, { type: 'feedback', responses: updates.map(update => feedbackOn(node, update, ctx)) })
    },

    pull: (node, _message, from, ctx) => sendRumors(node, updatesToSpread(node, ctx), from, ctx),

    feedback(node, { responses }) {
      for (const { key, version, isUseful } of responses) {
        const rumor = node.rumors.get(key)
        if (rumor !== undefined && hasVersion(rumor, version)) recordContact(rumor, isUseful)
      }
    },

    versionSummary(node, { versions }, from, ctx) {
      const remoteVersions = new Map(versions.map(({ key, version }) => [key, version]))
      const updates = updatesOf(node).filter(({ key, version }) =>
        ctx.decisions.needsRepair(version, remoteVersions.get(key)),
      )
      const wanted = versions.filter(({ key, version }) => ctx.decisions.needsRepair(version, versionOf(node, key)))
      if (updates.length === 0 && wanted.length === 0) return
      if (updates.length > 0) node.traffic += ctx.decisions.trafficOf(updates)
      ctx.send(from, { type: 'reconcile', updates, wanted: wanted.map(({ key }) => key) })
    },

    reconcile(node, { updates, wanted }, from, ctx) {
      const repairs = updatesOf(node).filter(({ key }) => wanted.includes(key))
      if (repairs.length > 0) {
        node.traffic += ctx.decisions.trafficOf(repairs)
        ctx.send(from, { type: 'repair', updates: repairs })
      }
      receiveUpdates(node, updates, ctx)
    },

    repair: (node, { updates }, _from, ctx) => receiveUpdates(node, updates, ctx),
  },

  onTimer: {
    cycle(node, _timer, ctx) {
      ctx.setTimer({ type: 'cycle' }, ctx.options.cycleMs)
      const hasLostInterest = (uselessCycles: number) =>
        ctx.decisions.hasLostInterest(
          uselessCycles,
          { lossOfInterest: ctx.options.lossOfInterest, k: ctx.options.k },
          ctx.random,
        )
      for (const rumor of node.rumors.values()) {
        if (!endCycle(rumor, hasLostInterest)) continue
        const { key, version } = rumor.update
        ctx.emit({ type: 'lostInterest', key, version })
      }
      if (canSleep(ctx) && (isIdle(node) || ctx.peers.length === 0)) ctx.cancelTimer({ type: 'cycle' })
      const updates = ctx.options.isPushing ? updatesToSpread(node, ctx) : []
      const isPulling = ctx.options.isPulling && !(ctx.options.pullsOnlyWhenEmpty && node.rumors.size > 0)
      if (updates.length === 0 && !isPulling) return
      for (const peer of ctx.decisions.contacts(ctx.peers, ctx.options.fanout, ctx.random)) {
        sendRumors(node, updates, peer, ctx)
        if (isPulling) ctx.send(peer, { type: 'pull' })
      }
    },

    antiEntropy(node, _timer, ctx) {
      ctx.setTimer({ type: 'antiEntropy' }, ctx.options.antiEntropyIntervalMs)
      if (ctx.peers.length === 0) return
      const versions = updatesOf(node).map(({ key, version }) => ({ key, version }))
      ctx.send(ctx.random.pick(ctx.peers), { type: 'versionSummary', versions })
    },
  },

  onRequest: {
    write(node, { key, value }, requestId, ctx) {
      if (!hasRoomFor(node, key, ctx))
        return ctx.refuse(requestId, `the node stores at most ${ctx.options.keptKeysMax ?? keysMax} keys`)
      const version = { count: (versionOf(node, key)?.count ?? 0) + 1, by: ctx.self }
      storeUpdate(node, { key, value, version }, ctx)
      ctx.save({ updates: updatesOf(node) })
      ctx.respond(requestId, version)
    },

    read: (node, { key }, requestId, ctx) => ctx.respond(requestId, node.rumors.get(key)?.update.value ?? null),
  },

  // An `onPeers` handler costs a step on every node for each join, which a simulation of thousands cannot afford.
  wrap(protocol, { sleepsWhenIdle, catchUpDelayMs }) {
    if (!sleepsWhenIdle && catchUpDelayMs === null) return protocol
    return { ...protocol, onPeers: (node, _peers, ctx) => handlePeersChange(node, ctx as GossipContext) }
  },
})

function handlePeersChange(node: GossipNode, ctx: GossipContext): void {
  const { catchUpDelayMs, cycleMs } = ctx.options
  if (catchUpDelayMs !== null) ctx.setTimer({ type: 'antiEntropy' }, catchUpDelayMs)
  if (canSleep(ctx) && !isIdle(node)) ctx.setTimer({ type: 'cycle' }, cycleMs)
}

function receiveUpdates(node: GossipNode, updates: readonly GossipUpdate[], ctx: GossipContext): void {
  let isChanged = false
  for (const update of updates) {
    if (!ctx.decisions.replaces(update.version, versionOf(node, update.key)) || !hasRoomFor(node, update.key, ctx))
      continue
    storeUpdate(node, update, ctx)
    isChanged = true
  }
  if (isChanged) ctx.save({ updates: updatesOf(node) })
}

function feedbackOn(node: GossipNode, { key, version }: GossipUpdate, ctx: GossipContext) {
  const rumor = node.rumors.get(key)
  const isUseful = rumor !== undefined && hasVersion(rumor, version) && ctx.decisions.isUsefulContact(rumor)
  return { key, version, isUseful }
}

function updatesToSpread(node: GossipNode, ctx: GossipContext): readonly GossipUpdate[] {
  const updates: GossipUpdate[] = []
  for (const rumor of node.rumors.values()) if (ctx.decisions.isSpread(rumor)) updates.push(rumor.update)
  return updates
}

/** Without feedback every contact counts as useless. */
function sendRumors(node: GossipNode, updates: readonly GossipUpdate[], to: PeerId, ctx: GossipContext): void {
  if (updates.length === 0) return
  node.traffic += ctx.decisions.trafficOf(updates)
  ctx.send(to, { type: 'rumors', updates })
  if (ctx.options.isBlind) for (const { key } of updates) recordContact(node.rumors.get(key)!, false)
}

/** We spread a new update from the next cycle on, even if it arrived through anti-entropy (§1.5). */
function storeUpdate(node: GossipNode, update: GossipUpdate, ctx: GossipContext): void {
  if (canSleep(ctx) && isIdle(node)) ctx.setTimer({ type: 'cycle' }, ctx.options.cycleMs)
  node.rumors.set(update.key, freshRumor(update))
  if (node.rumors.size > (ctx.options.keptKeysMax ?? keysMax)) node.rumors.delete(firstKeyOf(node))
  ctx.emit({ type: 'infected', key: update.key, version: update.version })
}

function hasRoomFor(node: GossipNode, key: string, { options: { keptKeysMax } }: GossipContext): boolean {
  if (node.rumors.has(key) || node.rumors.size < (keptKeysMax ?? keysMax)) return true
  return keptKeysMax !== null && key > firstKeyOf(node)
}

const firstKeyOf = (node: GossipNode): string => [...node.rumors.keys()].sort()[0]!

const canSleep = ({ options }: GossipContext): boolean => options.sleepsWhenIdle && !options.isPulling

const isIdle = (node: GossipNode): boolean => [...node.rumors.values()].every(({ state }) => state.type === 'cold')

const hasVersion = ({ update }: Rumor, version: UpdateVersion): boolean =>
  compareVersions(update.version, version) === 0

const versionOf = (node: GossipNode, key: string): UpdateVersion | undefined => node.rumors.get(key)?.update.version

const updatesOf = (node: GossipNode): readonly GossipUpdate[] => [...node.rumors.values()].map(({ update }) => update)
