// A replica's branches: the one whose node runs, and the suspended ones, which it keeps as archives or to resume them.

import type { PeerId } from '../../engine/core/ids.ts'
import { type Branch, emptyBranch, historyOf, lastStateOf } from './branch.ts'
import { epochRules, greatest, type History } from './history/epoch-rules.ts'
import { contains, headOf } from './history/lineage.ts'
import type { Reducers } from './machine.ts'
import type { Checkpoint } from './messages.ts'

/** Suspended nodes that hold no commands of their own. Without one, its epoch may need a recovery, but loses nothing. */
const spareNodesMax = 4

export class Branches {
  #current: Branch
  #suspended: readonly Branch[]
  readonly #reducers: Reducers

  constructor(saved: readonly Branch[], reducers: Reducers) {
    this.#current = saved.find(({ last }) => last === null) ?? emptyBranch(0)
    this.#suspended = saved.filter(({ last }) => last !== null)
    this.#reducers = reducers
  }

  get current(): Branch {
    return this.#current
  }

  get all(): readonly Branch[] {
    return [this.#current, ...this.#suspended]
  }

  /** The histories that this replica could continue. */
  get histories(): History[] {
    return this.all.flatMap(branch => (!branch.isFenced && historyOf(branch)) || [])
  }

  /** The one to show. After a switch, that is the previous branch until the current one has caught up. */
  get best(): Branch {
    if (this.#suspended.length === 0) return this.#current
    const compare = (left: Branch, right: Branch) =>
      Number(right.isFenced) - Number(left.isFenced) || epochRules.compare(historyOf(left)!, historyOf(right)!)
    return greatest(
      this.all.filter(({ known }) => known !== null),
      compare,
    )!
  }

  /** The branches with commands that the best one lacks. */
  get archives(): Branch[] {
    return this.#suspended.filter(branch => this.#fateOf(branch) === 'archive')
  }

  setRaft(raft: NonNullable<Branch['raft']>): void {
    this.#current = { ...this.#current, raft }
    const { term, index, machine } = raft.snapshot
    // A later snapshot may include a command that is committed only once this save has finished.
    if (index > 0 && this.#current.known === null) this.learn({ term, index, machine } as Checkpoint)
  }

  /** Returns whether this is a later state of the current branch. A committed command is never forgotten silently. */
  learn(next: Checkpoint): boolean {
    const { known } = this.#current
    if (known !== null && (next.index <= known.index || contains(next.machine, headOf(known.machine)) === false))
      return false
    this.#current = { ...this.#current, known: next }
    this.#prune()
    return true
  }

  /** Suspends the current node, and resumes this replica's node in that epoch or starts a new one. */
  enter(epoch: number): void {
    const suspended = this.#suspended.find(branch => branch.epoch === epoch && !branch.isFenced)
    this.switchTo(suspended === undefined ? emptyBranch(epoch) : { ...suspended, last: null })
  }

  switchTo(next: Branch, { isFenced = false } = {}): void {
    const last = lastStateOf(this.#current, this.#reducers)
    const others = this.#suspended.filter(({ node }) => node !== next.node)
    this.#suspended = last === null ? others : [{ ...this.#current, last, isFenced }, ...others]
    this.#current = next
    this.#prune()
  }

  /** A recovery's floor reaches the other replicas through beacons, so that it outlives the replica that set it. */
  raiseFloor(floor: number): void {
    if (floor > this.#current.floor) this.#current = { ...this.#current, floor }
  }

  fenceSuspended(): void {
    this.#suspended = this.#suspended.map(branch => (branch.isFenced ? branch : { ...branch, isFenced: true }))
    this.#prune()
  }

  /** Keeps the latest state to show, but returns as a new node with an empty log. */
  forgetLog(): void {
    const { epoch, floor, known } = this.#current
    this.#current = { ...emptyBranch(epoch, floor), known }
  }

  /** The copies are fenced, because a crash may leave the same nodes on both disks. */
  adopt(archives: readonly Branch[]): void {
    const added = archives.filter(({ node }) => !this.all.some(branch => branch.node === node))
    this.#suspended = [...this.#suspended, ...added.map(branch => ({ ...branch, isFenced: true }))]
    this.#prune()
  }

  discard(node: PeerId): void {
    const archive = this.archives.find(branch => branch.node === node)
    this.#suspended = this.#suspended.filter(branch => branch !== archive)
  }

  #fateOf(branch: Branch): ReturnType<typeof epochRules.fateOf> {
    const { best } = this
    if (branch === best) return 'keep'
    const fate = epochRules.fateOf(headOf(branch.last!), best.known!.machine)
    return fate === 'keep' && branch.isFenced ? 'delete' : fate
  }

  #prune(): void {
    const { best } = this
    let spareCount = 0
    this.#suspended = this.#suspended.filter(branch => {
      const fate = this.#fateOf(branch)
      return branch === best || fate === 'archive' || (fate === 'keep' && ++spareCount <= spareNodesMax)
    })
  }
}
