// The TypeScript compiler of the playground, in a worker: calls `ProtocolProject` there. A worker that fails or does not
// answer is ended, and the next call starts another one.

import type { ProtocolProject } from './protocol-project.ts'
import type { CompilerRequest, CompilerResponse, ProjectMethod } from './worker.ts'

/** For one call, without the time to load the compiler and that of earlier calls. As long as the sandbox may be silent. */
export const callTimeoutMs = 30_000

export class Compiler {
  /** Of the unanswered messages, in the order in which the worker answers them. */
  readonly #pending: ((result?: any) => void)[] = []
  #worker: Worker | null = null
  #ready: Promise<unknown> = Promise.resolve()
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor() {
    this.#start()
  }

  /** Undefined if the worker was ended before it answered. */
  async call<Method extends ProjectMethod>(
    method: Method,
    ...args: Parameters<ProtocolProject[Method]>
  ): Promise<ReturnType<ProtocolProject[Method]> | undefined> {
    const worker = this.#worker ?? this.#start()
    await this.#ready
    if (worker !== this.#worker) return undefined
    return await new Promise(resolve => {
      if (this.#pending.push(resolve) === 1) this.#restartTimer()
      worker.postMessage({ method, args } satisfies CompilerRequest)
    })
  }

  #start(): Worker {
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
    this.#worker = worker
    this.#ready = new Promise(resolve => this.#pending.push(resolve))
    worker.onmessage = ({ data: { result } }: MessageEvent<CompilerResponse>) => {
      if (worker !== this.#worker) return // sent before it was ended
      this.#pending.shift()!(result)
      this.#restartTimer()
    }
    worker.onerror = () => this.#end(worker)
    import('virtual:playground-declarations').then(
      ({ declarations }) => worker.postMessage(declarations),
      () => this.#end(worker),
    )
    return worker
  }

  #restartTimer(): void {
    clearTimeout(this.#timer)
    if (this.#pending.length > 0) this.#timer = setTimeout(() => this.#end(this.#worker!), callTimeoutMs)
  }

  #end(worker: Worker): void {
    if (worker !== this.#worker) return // it has failed twice
    worker.terminate()
    this.#worker = null
    clearTimeout(this.#timer)
    for (const resolve of this.#pending.splice(0)) resolve()
  }
}
