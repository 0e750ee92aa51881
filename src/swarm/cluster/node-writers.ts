// Tells, from the merged log, which writer may record the steps of each node, and whether another one may take it over.

import type { PeerId } from '../../core/ids.ts'

export interface NodeWritersOptions {
  readonly otherWriters: () => readonly string[]
  /** Whether the page of this writer is present and says that it hosts the node. */
  readonly isHostedBy?: (node: PeerId, writer: string) => boolean
}

interface NodeWriter {
  /** The writer that has started the node last. */
  readonly writer: string
  /** `offered` is down, and may start on another page. */
  state: 'running' | 'down' | 'offered'
}

export class NodeWriters {
  readonly #options: NodeWritersOptions
  readonly #byNode = new Map<PeerId, NodeWriter>()

  constructor(options: NodeWritersOptions) {
    this.#options = options
  }

  /** Also while the node is down. */
  latestOf(node: PeerId): string | undefined {
    return this.#byNode.get(node)?.writer
  }

  runningOf(node: PeerId): string | undefined {
    const latest = this.#byNode.get(node)
    return latest?.state === 'running' ? latest.writer : undefined
  }

  /**
   * A page may end or start the node of another one only when that page has left, or has offered the node. The log tells of
   * offers, because the status that does so too can arrive after the start.
   */
  isHostedElsewhere(node: PeerId, writer: string): boolean {
    const latest = this.#byNode.get(node)
    if (latest === undefined || latest.writer === writer || latest.state === 'offered') return false
    return this.#options.isHostedBy?.(node, latest.writer) === true
  }

  /** A page that has left may have taken the end of its node with it: then the node is not waited for. */
  isRunningOnPresentPage(node: PeerId): boolean {
    const running = this.runningOf(node)
    return running !== undefined && this.#options.otherWriters().includes(running)
  }

  started(node: PeerId, writer: string): void {
    this.#byNode.set(node, { writer, state: 'running' })
  }

  stopped(node: PeerId, isOffered: boolean): void {
    const latest = this.#byNode.get(node)
    if (latest !== undefined && latest.state !== 'offered') latest.state = isOffered ? 'offered' : 'down'
  }

  stopAllOf(writer: string): void {
    for (const node of this.#byNode.keys()) if (this.runningOf(node) === writer) this.stopped(node, false)
  }

  left(node: PeerId): void {
    this.#byNode.delete(node)
  }
}
