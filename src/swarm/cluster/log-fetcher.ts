// Fetches the log entries of other pages that did not arrive here, from the page that wrote them.

import type { PeerId } from '../../core/ids.ts'
import { AskError } from '../messaging/request-response.ts'
import type { Channel } from '../messaging/typed-channel.ts'
import type { LocalReplica } from './local-replica.ts'
import type { ClusterAnswer, ClusterAsk, ClusterMessage } from './messages.ts'

export class LogFetcher {
  readonly #channel: Channel<ClusterAsk, ClusterAnswer, ClusterMessage>
  readonly #fetchingFrom = new Set<PeerId>()

  constructor(channel: Channel<ClusterAsk, ClusterAnswer, ClusterMessage>) {
    this.#channel = channel
  }

  /** Unless all `count` entries that the writer has sent are here. */
  async fetchMissingEntries(
    replica: LocalReplica<any, any>,
    from: PeerId,
    writer: string,
    count: number,
  ): Promise<void> {
    if (this.#fetchingFrom.has(from) || !replica.mergedLog.isMissingEntries(writer, count)) return
    this.#fetchingFrom.add(from)
    try {
      for (;;) {
        const first = replica.mergedLog.nextIndexOf(writer)
        const answer = await this.#channel.ask(from, { type: 'logEntries', writer, first })
        if (answer.type !== 'logEntries') return
        replica.receiveLogBatch(writer, first, answer)
        const isStuck = replica.mergedLog.nextIndexOf(writer) === first // there is no place for more
        if (answer.entries.length === 0 || isStuck) return
      }
    } catch (error) {
      if (!(error instanceof AskError)) throw error // otherwise the page left: after a reload it will have a new writer
    } finally {
      this.#fetchingFrom.delete(from)
    }
  }
}
