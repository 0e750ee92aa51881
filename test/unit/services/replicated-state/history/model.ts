// A model of replicas that follow the epoch rules, over an idealized Raft. It explores random histories of partitions, lost
// disks, deposed leaders, recoveries and restored backups, and returns the properties that they violate.

import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import {
  type epochRules,
  greatest,
  type History,
} from '../../../../../src/services/replicated-state/history/epoch-rules.ts'
import {
  emptyLineage,
  headOf,
  type Lineage,
  withCommand,
} from '../../../../../src/services/replicated-state/history/lineage.ts'

export type Rules = typeof epochRules

export const properties = {
  convergence: 'If any of them has a history, connected replicas agree on the epoch and follow its leader.',
  noSilentLoss: 'An acknowledged command that a replica holds stays in its history or in one of its archives.',
  noEmptyWinner: 'A history never displaces one that has all of its commands and an acknowledged one more.',
  noFalseArchive: 'Every archive has a command that the current history lacks.',
  recoveryHolds: 'All reachable replicas follow a recovery.',
  recoveryKeeps: "A recovery keeps the epoch's acknowledged commands that a reachable replica holds.",
} as const
export type Property = keyof typeof properties

interface Entry {
  readonly term: number
  /** Null for a leader's first entry. */
  readonly command: number | null
}

interface Node {
  readonly epoch: number
  floor: number
  log: readonly Entry[]
  committedCount: number
  /** Terms are unique in this model, so a leader's term also serves as its segment. */
  leaderTerm: number | null
  isFenced: boolean
}

interface Replica {
  /** The first one is running. */
  nodes: Node[]
  side: number
}

const commandsOf = (log: readonly Entry[]) => log.flatMap(({ command }) => command ?? [])
const committedOf = ({ log, committedCount }: Node) => log.slice(0, committedCount)

/** An entry determines the log up to it. */
const lineagesByEntry = new WeakMap<Entry, Lineage>()

function lineageOf(log: readonly Entry[]): Lineage {
  const last = log.at(-1)
  if (last === undefined) return emptyLineage
  if (!lineagesByEntry.has(last)) {
    const earlier = lineageOf(log.slice(0, -1))
    lineagesByEntry.set(last, last.command === null ? earlier : withCommand(earlier, last.term))
  }
  return lineagesByEntry.get(last)!
}

const emptyNode = (epoch: number): Node => ({
  epoch,
  floor: 0,
  log: [],
  committedCount: 0,
  leaderTerm: null,
  isFenced: false,
})

function historyOf(node: Node): History {
  const { epoch, floor, log, committedCount } = node
  const positionAt = (index: number) => ({ index, term: log[index - 1]!.term })
  const [head, reach] = [headOf(lineageOf(committedOf(node))), Math.max(floor, commandsOf(log).length)]
  return { epoch, head, reach, committed: positionAt(committedCount), last: positionAt(log.length) }
}

const hasState = ({ log, isFenced }: Node) => log.length > 0 && !isFenced

export function explore(rules: Rules, seed: number): Set<Property> {
  const random = new SeededRandom(seed)
  const violated = new Set<Property>()
  const check = (property: Property, holds: boolean) => holds || violated.add(property)
  const replicas: Replica[] = [0, 1, 2, 3].map(() => ({ nodes: [emptyNode(0)], side: 0 }))
  const acknowledged = new Set<number>()
  /** The disk of a leader that has been its epoch's only one since. */
  let backup: { replica: Replica; node: Node } | null = null
  const restoredEpochs = new Set<number>()
  let lastNumber = 0

  const sideOf = ({ side }: Replica) => replicas.filter(other => other.side === side)
  const groupOf = (replica: Replica) =>
    sideOf(replica).filter(({ nodes }) => nodes[0]!.epoch === replica.nodes[0]!.epoch)
  const historiesAt = (replica: Replica) =>
    [...replica.nodes, ...sideOf(replica).map(({ nodes }) => nodes[0]!)].filter(hasState).map(historyOf)
  const bestOf = ({ nodes }: Replica) =>
    greatest(nodes.filter(hasState), (left, right) => rules.compare(historyOf(left), historyOf(right)))
  const fateOf = (node: Node, best: Node) =>
    node === best ? 'keep' : rules.fateOf(headOf(lineageOf(node.log)), lineageOf(committedOf(best)))
  const heldBy = (nodes: readonly Node[]) =>
    nodes.flatMap(({ log }) => commandsOf(log)).filter(command => acknowledged.has(command))

  function lead(node: Node): void {
    node.leaderTerm = ++lastNumber
    node.log = [...node.log, { term: node.leaderTerm, command: null }]
    node.committedCount = node.log.length
  }

  function startGroup(replica: Replica): Node {
    const epoch = rules.nextEpoch(historiesAt(replica), random.between(0, 2 ** 31))
    const founder = { ...emptyNode(0), ...epoch, log: replica.nodes[0]!.log }
    lead(founder)
    replica.nodes.unshift(founder)
    return founder
  }

  function replicate(leader: Node, replica: Replica): void {
    const node = replica.nodes[0]!
    const own = { lineage: lineageOf(committedOf(leader)), compactedIndex: 0 }
    const termAt = (index: number) => leader.log[index - 1]?.term ?? null
    if (hasState(node) && rules.isForked({ ...own, termAt }, historyOf(node))) {
      if (rules.winsFork(historyOf(node), headOf(own.lineage))) return void startGroup(replica)
      node.isFenced = true
      replica.nodes.unshift(emptyNode(leader.epoch))
    }
    const { log, committedCount, floor } = leader
    const follower = replica.nodes[0]!
    // Raft refuses to overwrite committed entries.
    if (committedOf(follower).some((entry, index) => entry.term !== log[index]?.term)) return
    Object.assign(follower, { log, committedCount, floor })
  }

  function followGreatest(replica: Replica): void {
    const epoch = greatest(historiesAt(replica), rules.compare)?.epoch
    if (epoch === undefined || epoch === replica.nodes[0]!.epoch) return
    const next = replica.nodes.find(node => node.epoch === epoch && !node.isFenced) ?? emptyNode(epoch)
    replica.nodes = [next, ...replica.nodes.filter(node => node !== next && node.log.length > 0)]
  }

  function settle(): void {
    for (let round = 0; round < 4; round++) {
      for (const replica of replicas) followGreatest(replica)
      for (const replica of replicas) {
        const leader = groupOf(replica).find(({ nodes }) => nodes[0]!.leaderTerm !== null)
        if (leader !== undefined && leader !== replica) replicate(leader.nodes[0]!, replica)
      }
      for (const replica of replicas) {
        const [best, [current, ...suspended]] = [bestOf(replica), replica.nodes]
        const kept = suspended.filter(node => best === undefined || fateOf(node, best) !== 'delete')
        replica.nodes = [current!, ...kept]
      }
    }
  }

  function checkSettled(replica: Replica, heldBefore: readonly number[]): void {
    const [current, best] = [replica.nodes[0]!, bestOf(replica)]
    if (sideOf(replica).some(({ nodes }) => nodes.some(hasState)))
      check('convergence', groupOf(replica).length === sideOf(replica).length)
    check(
      'noSilentLoss',
      heldBefore.every(command => heldBy(replica.nodes).includes(command)),
    )
    const leader = groupOf(replica).find(({ nodes }) => nodes[0]!.leaderTerm !== null)?.nodes[0]
    if (leader === undefined || best === undefined) return
    check('convergence', current.log === leader.log)
    const commands = commandsOf(current.log)
    for (const node of replica.nodes.slice(1)) {
      const others = commandsOf(node.log)
      if (fateOf(node, best) === 'archive')
        check(
          'noFalseArchive',
          others.some(other => !commands.includes(other)),
        )
      else
        check(
          'noSilentLoss',
          heldBy([node]).every(command => commands.includes(command)),
        )
      const isExtension = commands.every((command, index) => command === others[index])
      if (current.floor <= commands.length)
        check('noEmptyWinner', !isExtension || !acknowledged.has(others[commands.length]!))
    }
  }

  const actions: Record<string, (replica: Replica, node: Node) => void> = {
    move: replica => void (replica.side = random.between(0, 2)),
    heal: () => replicas.forEach(replica => void (replica.side = 0)),
    commit(_, node) {
      if (node.leaderTerm === null) return
      node.log = [...node.log, { term: node.leaderTerm, command: ++lastNumber }]
      node.committedCount = node.log.length
      acknowledged.add(lastNumber)
    },
    /** The followers get the entry, but the leader loses its disk before it tells them of the commit. */
    commitAndDie(replica, node) {
      if (node.leaderTerm === null || restoredEpochs.has(node.epoch)) return
      actions.commit!(replica, node)
      for (const { nodes } of groupOf(replica)) nodes[0]!.log = node.log
      replica.nodes = [emptyNode(0)]
      backup = null
    },
    /** The leader is cut off with entries that never commit. Its successor may commit a command without learning of it, and stops. */
    depose(replica, node) {
      const successor = groupOf(replica).find(other => other !== replica)?.nodes[0]
      if (node.leaderTerm === null || successor === undefined || restoredEpochs.has(node.epoch)) return
      node.log = [...node.log, ...[0, 1, 2].map(() => ({ term: node.leaderTerm!, command: ++lastNumber }))]
      lead(successor)
      if (random.chance(0.5)) {
        successor.log = [...successor.log, { term: successor.leaderTerm!, command: ++lastNumber }]
        acknowledged.add(lastNumber)
      }
      node.leaderTerm = successor.leaderTerm = backup = null
    },
    recover(replica) {
      const group = groupOf(replica).filter(({ nodes }) => hasState(nodes[0]!))
      const running = group.map(({ nodes }) => nodes[0]!)
      if (group.length === 0 || running.some(({ leaderTerm }) => leaderTerm !== null)) return
      const recency = (left: Replica, right: Replica) =>
        rules.compareRecency(historyOf(left.nodes[0]!), historyOf(right.nodes[0]!))
      const founder = startGroup(greatest(group, recency)!)
      if (!restoredEpochs.has(running[0]!.epoch))
        check(
          'recoveryKeeps',
          heldBy(running).every(command => heldBy([founder]).includes(command)),
        )
      for (const other of sideOf(replica)) followGreatest(other)
      check(
        'recoveryHolds',
        sideOf(replica).every(({ nodes }) => nodes[0]!.epoch === founder.epoch),
      )
    },
    /** A restart or a membership change adds an entry without a command. */
    restart(_, node) {
      if (node.leaderTerm !== null) lead(node)
    },
    backUp(replica, node) {
      if (node.leaderTerm !== null) backup = { replica, node: { ...node } }
    },
    restore() {
      if (backup === null) return
      backup.replica.nodes = [backup.node]
      restoredEpochs.add(backup.node.epoch)
      lead(backup.node)
      backup = null
    },
  }

  startGroup(replicas[0]!)
  settle()
  const weighted = [
    ...Object.keys(actions),
    'move',
    'move',
    'commit',
    'commit',
    'commit',
    'commit',
    'recover',
    'recover',
    'restart',
    'backUp',
  ]
  for (let step = 0; step < 40; step++) {
    const replica = random.pick(replicas)
    actions[random.pick(weighted)]!(replica, replica.nodes[0]!)
    const heldBefore = replicas.map(({ nodes }) => heldBy(nodes))
    settle()
    for (const [index, each] of replicas.entries()) checkSettled(each, heldBefore[index]!)
  }
  return violated
}
