// A server (the wall) polls laptops for their photos. An option makes it rely on one of the eight fallacies.

import {
  assignRoles,
  bool,
  bytesOf,
  type Context,
  type Durable,
  defineProtocol,
  empty,
  enumOf,
  handlersByRole,
  type Infer,
  intBetween,
  type PeerId,
  type ProtocolSchema,
  peer,
  peerId,
  protocolOptions,
  type RequestId,
  record,
  uint,
  variantOf,
} from '../../protocol.ts'

const subject = enumOf('cat', 'dog', 'sea', 'cake', 'bus')
export type Subject = Infer<typeof subject>

const smallBytes = 40
const largeBytes = 4_000

const schema = {
  messages: {
    /** A conditional request: the peer sends a photo only if it is newer than `knownVersion`. */
    getPhoto: { knownVersion: uint, isSmall: bool },
    photo: { owner: peer, version: uint, subject, pixels: bytesOf(largeBytes) },
    unchanged: {},
    /** The peer's administrator has turned off sharing. */
    forbidden: {},
  },
  timers: {
    poll: {},
    /** A viewer has waited long enough and gets a partial result. */
    requestTimeout: { id: uint },
  },
  requests: {
    /** Sent to the server, which responds with the number of photos on the wall. */
    look: { request: {}, response: record({ count: uint }) },
    takePhoto: { request: { subject }, response: empty },
    forbid: { request: {}, response: empty },
  },
  events: {
    shown: { count: uint, missing: uint },
    cached: { owner: peer, subject },
    refused: { owner: peer },
  },
  durable: variantOf({
    server: { nothing: empty },
    owner: { subject, version: uint, isPrivate: bool },
  }),
} as const satisfies ProtocolSchema

export type Fallacies = typeof schema

/** Most of these decisions guard against a fallacy. `fallacies` has the shortcuts that replace them. */
const fallaciesDecisions = {
  /** Peers come and go, so we use the current peers instead of those we started with. */
  peersToPoll: ({ forbidden }: Server, peers: readonly PeerId[]): readonly PeerId[] =>
    peers.filter(peer => !forbidden.has(peer)),

  /** Messages get lost, so we poll a peer in every round, even if we have polled it before. */
  mustPoll: (_wasPolled: boolean): boolean => true,

  /** Round trips take time, so we poll all remaining peers in parallel. */
  nextBatch: (peers: readonly PeerId[]): readonly PeerId[] => peers,

  /** Bandwidth is limited and transfers cost money, so we ask for a thumbnail, and only if our version is outdated. */
  photoRequest: (cachedVersion: number) => ({ knownVersion: cachedVersion, isSmall: true }),

  /** A peer can lie, so we accept a photo only from its owner. */
  isAuthentic: (sender: PeerId, owner: PeerId): boolean => sender === owner,

  /** Other administrators set their own policies, so a peer's first refusal is final. */
  mustStopPolling: (owner: PeerId, forbidden: ReadonlySet<PeerId>): boolean => !forbidden.has(owner),

  /** Some machines are much slower than others, so a viewer gets a partial result after a timeout. */
  limitWait: (ctx: Pick<Context<Fallacies>, 'setTimer'>, id: number, timeoutMs: number): void =>
    ctx.setTimer({ type: 'requestTimeout', id }, timeoutMs),

  /** A photo can arrive after a newer version. */
  isNewer: (version: number, cachedVersion: number): boolean => version > cachedVersion,

  /** A photo can arrive after its owner's refusal. */
  isAllowed: (owner: PeerId, forbidden: ReadonlySet<PeerId>): boolean => !forbidden.has(owner),
}
export type FallaciesDecisions = typeof fallaciesDecisions

export const fallacies = {
  reliable: { mustPoll: wasPolled => !wasPolled },
  noLatency: { nextBatch: peers => peers.slice(0, 1) },
  endlessBandwidth: { photoRequest: cachedVersion => ({ knownVersion: cachedVersion, isSmall: false }) },
  secure: { isAuthentic: () => true },
  fixedTopology: { peersToPoll: ({ firstPeers, forbidden }) => firstPeers.filter(peer => !forbidden.has(peer)) },
  oneAdministrator: { mustStopPolling: () => false },
  noCost: { photoRequest: () => ({ knownVersion: 0, isSmall: true }) },
  homogeneous: { limitWait: () => {} },
} as const satisfies Readonly<Record<string, Partial<FallaciesDecisions>>>
type Fallacy = keyof typeof fallacies

/** @public */
export interface Server {
  readonly role: 'server'
  readonly photos: Map<PeerId, { readonly version: number; readonly subject: Subject }>
  /** The peers that have refused. */
  readonly forbidden: Set<PeerId>
  readonly firstPeers: readonly PeerId[]
  readonly asked: Set<PeerId>
  /** The peers that we have yet to poll in this round. */
  unasked: readonly PeerId[]
  readonly pendingReads: Map<number, RequestId<'look'>>
  nextReadId: number
}

interface Owner {
  readonly role: 'owner'
  saved: Extract<Durable<Fallacies>, { readonly type: 'owner' }>
}

export type FallaciesNode = Server | Owner

export const server = peerId('n1')
export const roles = assignRoles({ server: 1, owner: 'rest' })

const options = protocolOptions({
  fallacy: [enumOf('none', ...(Object.keys(fallacies) as Fallacy[])), 'none'],
  /** The time between polling rounds. */
  askMs: [intBetween(10, 60_000), 1_500],
  timeoutMs: [intBetween(1, 60_000), 3_000],
})
export type FallaciesOptions = typeof options.defaultOptions

/** The initial photos of n2, n3 and so on. Additional peers pick one at random. */
export const subjects: readonly Subject[] = ['cat', 'sea', 'cake', 'bus', 'dog']
const pendingReadsMax = 50

type FallaciesContext = Context<Fallacies, FallaciesOptions, FallaciesDecisions>

export const fallaciesProtocol = defineProtocol({
  name: 'fallacies',
  schema,
  options,
  decisions: fallaciesDecisions,
  ...handlersByRole<Fallacies, FallaciesNode, FallaciesContext>(schema, roles, {
    server: {
      start(ctx) {
        ctx.setTimer({ type: 'poll' }, Math.ceil(ctx.options.askMs / 3))
        return {
          role: 'server',
          photos: new Map(),
          forbidden: new Set(),
          firstPeers: [...ctx.peers],
          asked: new Set(),
          unasked: [],
          pendingReads: new Map(),
          nextReadId: 1,
        }
      },

      onPeers(node, peers, ctx) {
        for (const owner of node.photos.keys()) if (!peers.includes(owner)) node.photos.delete(owner)
        respondToReads(node, ctx)
      },

      onRequest: {
        look(node, _request, requestId, ctx) {
          if (node.pendingReads.size === pendingReadsMax) return ctx.refuse(requestId, 'there is a crowd at the wall')
          const id = node.nextReadId++
          node.pendingReads.set(id, requestId)
          ctx.decisions.limitWait(ctx, id, ctx.options.timeoutMs)
          respondToReads(node, ctx)
        },
      },

      onMessage: {
        photo(node, { owner, version, subject }, from, ctx) {
          if (!ctx.decisions.isAuthentic(from, owner) || !ctx.peers.includes(owner)) return
          if (!ctx.decisions.isAllowed(owner, node.forbidden)) return
          if (ctx.decisions.isNewer(version, node.photos.get(owner)?.version ?? 0)) {
            node.photos.set(owner, { version, subject })
            ctx.emit({ type: 'cached', owner, subject })
          }
          askNext(node, ctx)
          respondToReads(node, ctx)
        },
        unchanged: (node, _message, _from, ctx) => askNext(node, ctx),
        forbidden(node, _message, from, ctx) {
          if (ctx.decisions.mustStopPolling(from, node.forbidden)) {
            node.forbidden.add(from)
            node.photos.delete(from)
            ctx.emit({ type: 'refused', owner: from })
          }
          askNext(node, ctx)
          respondToReads(node, ctx)
        },
      },

      onTimer: {
        poll(node, _timer, ctx) {
          ctx.setTimer({ type: 'poll' }, ctx.options.askMs)
          node.unasked = expected(node, ctx).filter(peer => ctx.decisions.mustPoll(node.asked.has(peer)))
          askNext(node, ctx)
        },
        requestTimeout: (node, { id }, ctx) => respond(node, id, ctx),
      },
    },

    owner: {
      start(ctx, saved) {
        const subject = subjects[ctx.initialMembers.indexOf(ctx.self) - 1] ?? ctx.random.pick(subjects)
        const first = saved ?? { type: 'owner', subject, version: 1, isPrivate: false }
        if (saved === undefined) ctx.save(first)
        return { role: 'owner', saved: first }
      },

      onRequest: {
        takePhoto(node, { subject }, requestId, ctx) {
          node.saved = { ...node.saved, subject, version: node.saved.version + 1 }
          ctx.save(node.saved)
          ctx.respond(requestId, undefined)
        },
        forbid(node, _request, requestId, ctx) {
          node.saved = { ...node.saved, isPrivate: true }
          ctx.save(node.saved) // The server saves nothing, so it polls us again after a restart.
          ctx.respond(requestId, undefined)
        },
      },

      onMessage: {
        getPhoto({ saved: { isPrivate, version, subject } }, { knownVersion, isSmall }, from, ctx) {
          if (isPrivate) return ctx.send(from, { type: 'forbidden' })
          if (knownVersion >= version) return ctx.send(from, { type: 'unchanged' })
          const pixels = new Uint8Array(isSmall ? smallBytes : largeBytes)
          ctx.send(from, { type: 'photo', owner: ctx.self, version, subject, pixels })
        },
      },
    },
  }),

  // Believing a fallacy replaces the decisions that guard against it.
  wrap: (protocol, { fallacy }) =>
    fallacy === 'none' ? protocol : { ...protocol, decisions: { ...protocol.decisions, ...fallacies[fallacy] } },
})

function expected(node: Server, ctx: FallaciesContext): readonly PeerId[] {
  return ctx.decisions.peersToPoll(node, [...ctx.peers])
}

function askNext(node: Server, ctx: FallaciesContext): void {
  for (const peer of ctx.decisions.nextBatch(node.unasked)) {
    const request = ctx.decisions.photoRequest(node.photos.get(peer)?.version ?? 0)
    node.unasked = node.unasked.filter(other => other !== peer)
    node.asked.add(peer)
    ctx.send(peer, { type: 'getPhoto', ...request })
  }
}

function respondToReads(node: Server, ctx: FallaciesContext): void {
  if (expected(node, ctx).every(peer => node.photos.has(peer)))
    for (const id of node.pendingReads.keys()) respond(node, id, ctx)
}

function respond(node: Server, id: number, ctx: FallaciesContext): void {
  const requestId = node.pendingReads.get(id)
  if (requestId === undefined) return
  const count = node.photos.size
  const missing = expected(node, ctx).filter(peer => !node.photos.has(peer)).length
  node.pendingReads.delete(id)
  ctx.cancelTimer({ type: 'requestTimeout', id })
  ctx.respond(requestId, { count })
  ctx.emit({ type: 'shown', count, missing })
}
