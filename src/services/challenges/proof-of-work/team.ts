// The attackers mine as a pool. A bot operates its nodes and hands out block templates, and the people hash and vote.

import type { BlockHeader } from '../../../algorithms/blockchain/block-header.ts'
import type { Message } from '../../../engine/core/protocol.ts'
import { deepEqual } from '../../../engine/core/state-value.ts'
import type { ProofOfWork } from '../../../protocols/proof-of-work/schemas.ts'
import type { GameNumber, NameContext, Seat } from '../challenge.ts'
import type { Step } from '../schedule.ts'
import { nodeOf } from '../seat-node.ts'
import { attackerCardOf } from './card.ts'
import {
  blocksOf,
  type ChainNode,
  heightOf,
  isQuietTick,
  Miner,
  runChainNode,
  sendToNode,
  templateOf,
  type WorkContext,
} from './chain.ts'
import {
  type Attack,
  customerOf,
  isOnTeam,
  leadOf,
  type Plan,
  plans,
  points,
  type Roles,
  rolesOf,
  type TeamStatus,
  type WorkParts,
} from './rules.ts'

type Move = WorkParts['move']

const teamAddress = 'team'
const startingStatus: TeamStatus = {
  attack: { fork: 0, publicBlocks: 0, secretBlocks: 0, targets: 0, loot: 0 },
  ended: null,
  votes: [],
  stolen: 0,
}

/** What a bot would do. A minority cashes in or starts over at once, while a majority can afford to wait. */
function adviceFor(attack: Attack, game: GameNumber): Plan {
  const lead = leadOf(attack)
  const isRipe = game === 1 || attack.publicBlocks >= 6
  if (lead > 0) return attack.loot > 0 && isRipe ? 'publish' : 'mine'
  const deficitMax = game === 1 || attack.targets === 0 ? 0 : 4
  return -lead > deficitMax ? 'restart' : 'mine'
}

/** The plan with the most votes. Bots have no vote, and only break a tie. */
function winnerOf(votes: readonly Plan[], advice: Plan): Plan {
  const countOf = (plan: Plan) => votes.filter(vote => vote === plan).length
  return plans.reduce((best, plan) => (countOf(plan) > countOf(best) ? plan : best), advice)
}

/** A second node, which starts from a copy of the public node's chain and then hears nothing from the network. */
interface Branch {
  readonly node: ChainNode
  readonly fork: number
  readonly targets: Set<string>
  /** The node's messages about its latest block. */
  readonly withheld: Map<string, Message<ProofOfWork>>
}

export class OperatorSeat implements Seat<WorkParts> {
  readonly hasTurn = false
  readonly #context: WorkContext
  readonly #roles: Roles
  readonly #miner: Miner
  /** The team's customers that have paid a merchant, and whether their goods have shipped. */
  readonly #customers = new Map<string, boolean>()
  readonly #votes = new Map<number, Plan>()
  readonly #attacks: Attack[] = []
  #public: ChainNode
  #branch: Branch
  #round = -1
  #ended: TeamStatus['ended'] = null
  #stolen = 0
  #job: object | null = null
  #jobCount = 0

  constructor(context: WorkContext) {
    this.#context = context
    this.#roles = rolesOf(context.setup)
    this.#miner = new Miner(context)
    this.#public = runChainNode(context, {})
    this.#branch = this.#fork()
  }

  get report(): WorkParts['report'] {
    return { type: 'operator', attacks: [...this.#attacks, this.#attack] }
  }

  get #attack(): Attack {
    const { node, fork, targets } = this.#branch
    const secretBlocks = heightOf(node) - fork
    const refunds = blocksOf(node)
      .slice(0, secretBlocks)
      .flatMap(({ payments }) => payments)
    const loot = refunds.filter(({ payer }) => this.#customers.get(payer)).length
    return { fork, publicBlocks: Math.max(0, heightOf(this.#public) - fork), secretBlocks, targets: targets.size, loot }
  }

  enter(step: Step): void {
    if (step.type === 'choosing') this.#round = step.round
    if (isQuietTick(step) && step.type !== 'opening') this.#decide(step.type === 'ending')
    const { node } = this.#branch
    const solution = this.#miner.work(step, heightOf(this.#public), () => templateOf(node, this.#context.seat))
    if (solution !== null) node.request({ type: 'submitNonce', ...solution })
    this.#sendJob()
  }

  move(): void {}

  botMove(): Move {
    return { type: 'wait' }
  }

  receive(from: number, message: WorkParts['message']): void {
    const { team } = this.#roles
    if (message.type === 'protocol') {
      this.#public.receive(nodeOf(from), message.message)
      if (message.message.type === 'payments')
        for (const { payer } of message.message.payments) this.#notePayment(payer)
    }
    if (message.type === 'shipped') this.#customers.set(customerOf(message.shop, message.order), true)
    if (team.includes(from)) {
      if (message.type === 'solution') this.#branch.node.request({ ...message, type: 'submitNonce' })
      if (message.type === 'vote' && message.round === this.#round) this.#votes.set(from, message.plan)
    }
    this.#sendJob()
  }

  card({ t }: NameContext) {
    return { goal: '', question: t('Mining…') }
  }

  /** After the last round, the team publishes as soon as that takes something back. */
  #decide(isEnding: boolean): void {
    const attack = this.#attack
    const finalPlan = attack.loot > 0 ? 'publish' : 'mine'
    const plan = isEnding ? finalPlan : winnerOf([...this.#votes.values()], adviceFor(attack, this.#context.setup.game))
    this.#votes.clear()
    this.#round = -1
    this.#ended = null
    if (plan === 'mine' || (plan === 'publish' && leadOf(attack) <= 0)) return
    if (plan === 'publish') {
      this.#stolen += attack.loot
      // Announcing the tip is enough: the other nodes fetch its ancestors, headers first.
      this.#public = this.#branch.node
      for (const [to, message] of this.#branch.withheld) sendToNode(this.#context, to, message)
    }
    this.#ended = { plan, attack }
    this.#attacks.push(attack)
    this.#branch = this.#fork()
    for (const customer of this.#customers.keys()) this.#spendAgain(customer)
  }

  #fork(): Branch {
    const withheld: Branch['withheld'] = new Map()
    const node: ChainNode = runChainNode(this.#context, {
      durable: { type: 'fullNode', blockchain: this.#public.state.blockchain, mempool: [] },
      send: (to, message) => {
        if (node === this.#public) sendToNode(this.#context, to, message)
        else if (message.type === 'blocks') withheld.set(to, message)
      },
    })
    return { node, fork: heightOf(node), targets: new Set(), withheld }
  }

  #notePayment(customer: string): void {
    if (!isOnTeam(this.#context.setup, customer)) return
    this.#customers.set(customer, this.#customers.get(customer) ?? false)
    this.#spendAgain(customer)
  }

  /** The secret node refuses this payment if the coin was spent before the fork. */
  #spendAgain(payer: string): void {
    const { node, targets } = this.#branch
    node.request({ type: 'pay', payer, payee: teamAddress, amount: points.goods, fee: 0 })
    if (node.state.mempool.some(payment => payment.payer === payer)) targets.add(payer)
  }

  #sendJob(): void {
    const { team } = this.#roles
    if (team.length === 0) return
    const status = { attack: this.#attack, ended: this.#ended, votes: [...this.#votes.values()], stolen: this.#stolen }
    const job = { type: 'job', header: templateOf(this.#branch.node, this.#context.seat), status } as const
    if (deepEqual(job, this.#job)) return
    this.#job = job
    this.#jobCount++
    for (const seat of team) this.#context.send(seat, { ...job, number: this.#jobCount })
  }
}

export class AttackerSeat implements Seat<WorkParts> {
  readonly report = { type: 'attacker' } as const
  step: Step = { type: 'opening', tick: 0 }
  /** It stands still while the nodes run, so that the card does not flicker. */
  shown = startingStatus
  vote: Plan | null = null
  readonly #context: WorkContext
  readonly #operator: number
  readonly #miner: Miner
  #job: { readonly number: number; readonly header: BlockHeader | null; readonly status: TeamStatus } = {
    number: 0,
    header: null,
    status: startingStatus,
  }

  constructor(context: WorkContext) {
    this.#context = context
    this.#operator = rolesOf(context.setup).operator
    this.#miner = new Miner(context)
  }

  get hasTurn(): boolean {
    return this.vote === null
  }

  enter(step: Step): void {
    const { header, status } = this.#job
    this.step = step
    if (step.type === 'choosing') this.vote = null
    this.#show()
    const solution = this.#miner.work(step, status.attack.fork + status.attack.publicBlocks, () => header)
    if (solution !== null) this.#context.send(this.#operator, { type: 'solution', ...solution })
  }

  move(move: Move): void {
    this.vote = move.type === 'vote' ? move.plan : 'mine'
    if ('round' in this.step)
      this.#context.send(this.#operator, { type: 'vote', round: this.step.round, plan: this.vote })
  }

  botMove(): Move {
    return { type: 'vote', plan: adviceFor(this.shown.attack, this.#context.setup.game) }
  }

  /** A silent person abstains, and so cannot outvote a teammate. */
  missedMove(): null {
    return null
  }

  receive(from: number, message: WorkParts['message']): void {
    if (message.type === 'job' && from === this.#operator && message.number > this.#job.number) this.#job = message
    this.#show()
  }

  card(context: NameContext) {
    return attackerCardOf(this, this.#context.setup, context)
  }

  #show(): void {
    if (this.step.type === 'choosing' || this.step.type === 'over') this.shown = this.#job.status
  }
}
