// The runs of a class that one page has open: every group's on the instructor's page, and at most one on a student's.

import { ClassCluster, type ClassClusterOptions } from './class-cluster.ts'
import type { LiveRuns } from './lesson.ts'

interface Entry {
  readonly opening: Promise<ClassCluster>
  readonly controller: AbortController
  run: ClassCluster | null
}

export type OpenRunsOptions = Pick<
  ClassClusterOptions,
  'room' | 'session' | 'loadLab' | 'words' | 'onChange' | 'onError'
>

/** Runs open independently, so a group that is slow to get ready does not hold back the others. */
export class OpenRuns {
  readonly #options: OpenRunsOptions
  readonly #entries = new Map<string, Entry>()
  #closing: Promise<unknown> = Promise.resolve()

  constructor(options: OpenRunsOptions) {
    this.#options = options
  }

  /** Null until the run is open. */
  get(runId: string): ClassCluster | null {
    return this.#entries.get(runId)?.run ?? null
  }

  get all(): readonly ClassCluster[] {
    return [...this.#entries.values()].flatMap(({ run }) => run ?? [])
  }

  /** Creates or joins a group's run, unless that has been done already. Rejects with an `AbortError` if it is closed first. */
  open({ attributes, groups }: LiveRuns, groupIndex: number, isNew = false): Promise<ClassCluster> {
    const { runId, hosts, nodes } = groups[groupIndex]!
    const known = this.#entries.get(runId)
    if (known !== undefined) return known.opening
    const [controller, closing] = [new AbortController(), this.#closing]
    const opening = ClassCluster.open({
      ...this.#options,
      runId,
      hosts,
      groupIndex,
      isNew,
      attributes: { ...attributes, nodes },
      signal: controller.signal,
      // A group's runs share one cluster name, so the previous one must be closed first.
      prepare: async () => void (await closing),
    }).then(
      run => {
        entry.run = run
        this.#options.onChange()
        return run
      },
      error => {
        if (this.#entries.get(runId) === entry) this.#entries.delete(runId)
        throw controller.signal.reason ?? error
      },
    )
    const entry: Entry = { opening, controller, run: null }
    this.#entries.set(runId, entry)
    return opening
  }

  /** Closes all other runs, including those that are still opening. */
  async keepOnly(runIds: readonly string[]): Promise<void> {
    for (const [runId, { opening, controller }] of this.#entries) {
      if (runIds.includes(runId)) continue
      this.#entries.delete(runId)
      controller.abort()
      this.#closing = Promise.allSettled([this.#closing, opening.then(run => run.close())])
    }
    await this.#closing
  }
}
