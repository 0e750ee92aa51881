// One player of the DHT challenge. A round is one lookup of the player's node, in which the player picks each node to ask.

import type { PeerId } from '../../../engine/core/ids.ts'
import { type Candidate, type Lookup, nextToAsk } from '../../../protocols/kademlia/lookup.ts'
import type { KademliaNode } from '../../../protocols/kademlia/protocol.ts'
import { contactsOf, sharedPrefixLength } from '../../../protocols/kademlia/routing-table.ts'
import type { Kademlia } from '../../../protocols/kademlia/schemas.ts'
import { idOf } from '../../../protocols/shared/distributed-hash-tables/hashed-id.ts'
import { dhtChallengeOptions } from '../../node/protocol-options.ts'
import type { NameContext, Seat, SeatContext } from '../challenge.ts'
import type { Step } from '../schedule.ts'
import type { SeatNode } from '../seat-node.ts'
import { cardOf } from './card.ts'
import { Network } from './network.ts'
import { choiceCount, type DhtParts, type LookupReport, protocol, replicaCount, requestsMax } from './rules.ts'

type Move = DhtParts['move']

export interface Query {
  /** The node updates its status. */
  readonly asked: Candidate
  /** What the player could choose from, closest first. */
  readonly offered: readonly Candidate[]
  /** The length of the shortlist before the reply. */
  readonly knownBefore: number
}

export interface Search {
  readonly key: string
  readonly lookup: Lookup
  readonly queries: Query[]
  isFound: boolean
  hasGivenUp: boolean
}

export class DhtSeat implements Seat<DhtParts> {
  readonly searches: Search[] = []
  /** The seat behind each request that this node has answered. */
  readonly askers: number[] = []
  step: Step = { type: 'opening', tick: 0 }
  readonly #context: SeatContext<DhtParts['message']>
  #network: Network | undefined
  #startedNode: SeatNode<Kademlia, KademliaNode> | undefined
  #hasContinued = false

  constructor(context: SeatContext<DhtParts['message']>) {
    this.#context = context
  }

  get network(): Network {
    this.#network ??= new Network(this.#context.setup)
    return this.#network
  }

  /** Most bots are never asked, so a node starts on first use. */
  get #node(): SeatNode<Kademlia, KademliaNode> {
    this.#startedNode ??= this.#startNode()
    return this.#startedNode
  }

  get search(): Search | undefined {
    return this.searches.at(-1)
  }

  /** The closest nodes that the lookup has heard of and has not asked yet, closest first. */
  get offered(): readonly Candidate[] {
    return this.search?.lookup.candidates.filter(({ status }) => status === 'new').slice(0, choiceCount) ?? []
  }

  get isWaiting(): boolean {
    return this.search?.queries.at(-1)?.asked.status === 'asked'
  }

  get isSearching(): boolean {
    const { search } = this
    if (search === undefined || search.isFound || search.hasGivenUp) return false
    return this.isWaiting || (this.offered.length > 0 && search.queries.length < requestsMax)
  }

  /** The round of someone who plays alone would otherwise end before they had seen their path. */
  get mustContinue(): boolean {
    return this.#context.setup.people === 1 && this.search !== undefined && !this.isSearching && !this.#hasContinued
  }

  get hasTurn(): boolean {
    return this.isSearching ? !this.isWaiting : this.mustContinue
  }

  get report(): DhtParts['report'] {
    return { lookups: this.searches.map(reportOf) }
  }

  enter(step: Step): void {
    this.step = step
    if (this.isWaiting) this.timeOut()
    const { seat, setup } = this.#context
    if (step.type === 'choosing' && seat < setup.people) this.#startSearch(this.#pickKey(step.round))
  }

  move(move: Move): void {
    const { search, offered } = this
    if (search === undefined) return
    if (!this.isSearching) this.#hasContinued = true
    else if (move.type === 'giveUp') search.hasGivenUp = true
    else if (move.type === 'ask') {
      const asked = offered.find(({ peer }) => this.network.seatOf(peer) === move.seat)
      if (asked === undefined) return
      search.queries.push({ asked, offered, knownBefore: search.lookup.candidates.length })
      this.#node.request({ type: 'query', key: search.key, peer: asked.peer })
    }
  }

  /** The protocol's own choice. It gives up once the k closest nodes that it knows have all answered. */
  botMove(): Move {
    if (!this.isSearching) return { type: 'continue' }
    const [next] = nextToAsk(this.search?.lookup.candidates ?? [], replicaCount, dhtChallengeOptions.parallelism)
    return next === undefined ? { type: 'giveUp' } : { type: 'ask', seat: this.network.seatOf(next.peer) }
  }

  /** If the node finished the lookup, the result would compare the protocol with itself. */
  missedMove(): null {
    return null
  }

  receive(from: number, message: DhtParts['message']): void {
    const { network } = this
    if (network.crashed.has(network.nodeOf(this.#context.seat))) return
    if (message.type === 'findValue') this.askers.push(from)
    else if (message.type !== 'findValueReply') return // A modified page could otherwise store values here.
    this.#node.receive(network.nodeOf(from), message)
  }

  timeOut(): void {
    this.#context.passTime(dhtChallengeOptions.timeoutMs)
  }

  card(context: NameContext) {
    return cardOf(this, context)
  }

  /** The node starts with its replicas on its disk, as if they had been stored before the game. */
  #startNode(): SeatNode<Kademlia, KademliaNode> {
    const { network } = this
    const { seat, runNode, send } = this.#context
    const self = network.nodeOf(seat)
    const values = network.keys
      .filter(key => network.isReplica(self, key))
      .map(key => ({
        key,
        version: { value: key, sequence: 1, signature: null },
        expiresAtMs: dhtChallengeOptions.lifetimeMs,
      }))
    return runNode({
      protocol,
      self,
      members: network.membersFor(seat),
      durable: { values },
      send: (to: PeerId, message) => send(network.seatOf(to), message),
    })
  }

  /** Prefers a key that is far from all contacts. Its bucket alternates, so that the best first request does too. */
  #pickKey(round: number): string {
    const { network, searches } = this
    const { random, seat } = this.#context
    const { state } = this.#node
    const bucket = round % 2
    const isFar = (key: string) =>
      sharedPrefixLength(idOf(key), state.ownId) === bucket &&
      contactsOf(state).every(({ id }) => sharedPrefixLength(idOf(key), id) <= bucket + 1)
    const keys = random
      .shuffle(network.keys)
      .filter(key => !state.values.has(key) && searches.every(one => one.key !== key))
    const byPreference = new Set([...keys.filter(isFar), ...keys])
    return [...byPreference].find(key => network.hasRoute(network.nodeOf(seat), key)) ?? random.pick(keys)
  }

  #startSearch(key: string): void {
    const { state } = this.#node
    const id = state.nextLookupId
    this.#node.request({ type: 'get', key }, outcome => {
      const search = this.searches.find(search => search.key === key)
      if (search !== undefined) search.isFound = outcome.type === 'answered' && outcome.response !== null
    })
    const lookup = state.lookups.get(id)
    if (lookup !== undefined) this.searches.push({ key, lookup, queries: [], isFound: false, hasGivenUp: false })
    this.#hasContinued = false
  }
}

const reportOf = ({ isFound, queries }: Search): LookupReport => ({
  isFound,
  requests: queries.length,
  timeouts: queries.filter(({ asked }) => asked.status === 'silent').length,
  closest: queries.filter(({ asked, offered }) => asked === offered[0]).length,
})
