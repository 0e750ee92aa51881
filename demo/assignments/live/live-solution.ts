// The solution that this page's live nodes run. It stays in this page's sandbox, and only the nodes' steps come out.

import type { Assignment } from '../../../src/assignments/define-assignment.ts'
import { gradeAssignment } from '../../../src/assignments/grade.ts'
import { type CodeRunner, failedStep, liveSteps } from '../../../src/assignments/live/live-protocol.ts'
import { type NodeInput, ProgramError, type ProgramFailure } from '../../../src/assignments/program.ts'
import type { RecordedStep } from '../../../src/assignments/recording.ts'
import type { PeerId } from '../../../src/engine/core/ids.ts'
import { enumOf, record, textOf } from '../../../src/engine/core/schema.ts'
import type { Text } from '../../../src/engine/core/text.ts'
import { toError } from '../../../src/engine/core/to-error.ts'
import { EventEmitter } from '../../../src/network/base/async/event-emitter.ts'
import { Semaphore } from '../../../src/network/base/async/semaphore.ts'
import { type Extension, extensions } from '../programming-languages.ts'
import type { Call } from '../sandbox/messages.ts'
import { NoAnswerError, SolutionSandbox } from '../sandbox/solution-sandbox.ts'
import { compile, runtimeFor, type Solution, solutionBytesMax } from '../toolchain.ts'

export const solutionSchema = record({ extension: enumOf(...extensions), source: textOf(solutionBytesMax) })

const outputLinesMax = 200

interface CompiledSolution extends Solution {
  readonly code: string
}

export class LiveSolution implements CodeRunner {
  /** The latest lines that this page's nodes have printed. */
  output: readonly { readonly node: PeerId; readonly text: string }[] = []
  /** The nodes that are down because of their code. */
  readonly failures = new Map<PeerId, ProgramFailure>()
  readonly #assignment: Assignment
  readonly #events = new EventEmitter<{ change: undefined }>()
  /** The sandbox handles one call at a time. */
  readonly #turns = new Semaphore(1)
  #onFirstLoad!: () => void
  readonly #firstLoad = new Promise<void>(resolve => void (this.#onFirstLoad = resolve))
  #sandbox: SolutionSandbox | undefined
  #current: CompiledSolution | null = null
  /** What the worker holds. It is null once the worker has been terminated. */
  #worker: { readonly extension: Extension; readonly solution: CompiledSolution | null } | null = null

  constructor(assignment: Assignment) {
    this.#assignment = assignment
  }

  /** What a node runs when it next starts. */
  get current(): Solution | null {
    return this.#current
  }

  /** Calls the listener when the output or the failures change. */
  subscribe(listener: () => void): () => void {
    return this.#events.on('change', listener)
  }

  /** Nodes wait until this is done. If it rejects, as it does with `ProgramError` for a syntax error, or is canceled, the earlier solution stays. */
  async load(solution: Solution, signal?: AbortSignal): Promise<void> {
    await this.#turns.run(async () => {
      const compiled = { ...solution, code: await compile(solution) }
      await this.#prepareWorker(compiled)
      signal?.throwIfAborted()
      this.#current = compiled
    })
    this.#onFirstLoad()
    this.output = []
    this.#events.emit('change', undefined)
  }

  /** Runs the ungraded stage. Returns why the solution failed it, or null. */
  async checkCompatibility(): Promise<Text | null> {
    const assignment = this.#assignment
    const options = { stages: [assignment.compatibilityStage!.name], minimizes: false }
    const { stages } = await gradeAssignment(assignment, task => this.#call({ type: 'perform', task }), options)
    return stages[0]!.violation?.explanation ?? null
  }

  async run(node: PeerId, inputs: readonly NodeInput[]): Promise<readonly RecordedStep[]> {
    await this.#firstLoad
    const hasRestarted = inputs[0]?.type === 'start' && this.failures.delete(node)
    const steps = await this.#call({ type: 'step', node, inputs })
      .then(result => liveSteps.check(result, 'steps'))
      .catch(error => [
        failedStep(
          new ProgramError(error instanceof NoAnswerError ? 'endlessLoop' : 'exception', toError(error).message, null),
        ),
      ])
    const printed = steps.flatMap(({ logs }) => logs.map(text => ({ node, text })))
    if (printed.length > 0) this.output = [...this.output, ...printed].slice(-outputLinesMax)
    if (printed.length > 0 || hasRestarted) this.#events.emit('change', undefined)
    // What a student prints is for them alone, so it stays out of the log that other pages read.
    return steps.map(step => ({ ...step, logs: [] }))
  }

  onFailure(node: PeerId, failure: ProgramFailure): void {
    this.failures.set(node, failure)
    this.#events.emit('change', undefined)
  }

  close(): void {
    this.#sandbox?.close()
  }

  #call(call: Call): Promise<unknown> {
    return this.#turns.run(async () => {
      await this.#prepareWorker(this.#current!)
      return await this.#callWorker(call)
    })
  }

  /** Python takes seconds to start, so its worker is kept for the next solution. */
  async #prepareWorker(solution: CompiledSolution): Promise<void> {
    const { extension, code } = solution
    if (this.#worker?.solution === solution) return
    if (this.#worker?.extension !== extension) {
      await this.#callWorker({ type: 'start', pyodide: await runtimeFor(extension) })
      this.#worker = { extension, solution: null }
    }
    await this.#callWorker({ type: 'load', assignment: this.#assignment.name, code })
    this.#worker = { extension, solution }
  }

  async #callWorker(call: Call): Promise<unknown> {
    this.#sandbox ??= new SolutionSandbox()
    try {
      return await this.#sandbox.call(call)
    } catch (error) {
      if (!(error instanceof ProgramError)) this.#worker = null
      throw error
    }
  }
}
