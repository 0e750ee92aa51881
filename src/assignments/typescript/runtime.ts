// Runs a compiled TypeScript solution. It provides the `Node` class, and deterministic stand-ins for the clock and randomness.

import { MalformedError } from '../../engine/core/byte-reader-writer.ts'
import { SeededRandom } from '../../engine/core/seeded-random.ts'
import { deepClone } from '../../engine/core/state-value.ts'
import { type WireValue, wireValue } from '../../engine/core/wire-value.ts'
import type { Node, Tagged } from '../node.ts'
import {
  effectsMax,
  logsMax,
  type NodeInput,
  type NodeOutput,
  type Program,
  ProgramError,
  type ProgramNode,
} from '../program.ts'
import { ExecutionMeter, InfiniteLoopError } from './execution-meter.ts'

type Start = Extract<NodeInput, { readonly type: 'start' }>

const timerFunctions = ['setTimeout', 'setInterval', 'queueMicrotask'] as const
const globalObjectNames = ['globalThis', 'global', 'self'] as const
const replacedGlobals = ['console', 'Math', 'Date', 'performance', ...timerFunctions, ...globalObjectNames]
const parameters = ['exports', 'require', '$meter', '$file', ...replacedGlobals]

/** Takes the output of `compileTypeScript`. Throws `ProgramError` if the JavaScript engine rejects it. */
export function loadTypeScript(compiled: string): Program {
  try {
    // The inner function lets a solution declare its own variables with the parameters' names.
    const evaluate = new Function(...parameters, `(() => {${compiled}\n})()`) as (...values: unknown[]) => void
    return { createNode: () => new TypeScriptNode(evaluate) }
  } catch (error) {
    throw new ProgramError('syntax', (error as Error).message, null)
  }
}

class TypeScriptNode implements ProgramNode {
  readonly #evaluate: (...values: unknown[]) => void
  readonly #meter = new ExecutionMeter()
  #node: Node | undefined
  #now = 0
  #effects: object[] = []
  #logs: string[] = []

  constructor(evaluate: (...values: unknown[]) => void) {
    this.#evaluate = evaluate
  }

  step(input: NodeInput): NodeOutput {
    this.#now = input.now
    this.#effects = []
    this.#logs = []
    try {
      const result: unknown = this.#handle(deepClone(input))
      if (result instanceof Promise) {
        result.catch(() => {})
        throw new Error('Handlers cannot be async. Keep what you are waiting for in a field, and return.')
      }
      return { effects: this.#effects, logs: this.#logs }
    } catch (error) {
      const line = this.#meter.locate(error)?.line ?? null
      if (error instanceof InfiniteLoopError) throw new ProgramError('endlessLoop', error.message, line, this.#logs)
      if (error instanceof MalformedError) throw new ProgramError('invalidValue', error.message, line, this.#logs)
      const message = error instanceof Error ? `${error.name}: ${error.message}` : format(error)
      throw new ProgramError('exception', message, line, this.#logs)
    }
  }

  inspect(): unknown {
    try {
      return toJson(this.#node, 8)
    } catch {
      return null // A getter threw.
    }
  }

  #handle(input: NodeInput): void {
    switch (input.type) {
      case 'start':
        this.#node = this.#construct(input)
        return this.#node.onStart(input.saved)
      case 'message':
        return this.#node!.onMessage(input.sender, input.message as Tagged)
      case 'timer':
        return this.#node!.onTimer(input.name)
      case 'request':
        return this.#node!.onRequest(input.id, input.request as Tagged)
    }
  }

  #construct(start: Start): Node {
    const random = new SeededRandom(start.seed)
    const now = () => this.#now
    const Base = nodeClass(start, now, random, effect => {
      if (this.#effects.length >= effectsMax) throw new RangeError(`more than ${effectsMax} effects in one handler`)
      this.#effects.push({ ...effect, line: this.#meter.line })
    })
    const require = (name: string) => {
      if (name === 'tabswarm/assignment') return { Node: Base }
      throw new Error(`Cannot import '${name}'. A solution is one file that imports only 'tabswarm/assignment'.`)
    }
    const log = (...values: unknown[]) => {
      if (this.#logs.length < logsMax) this.#logs.push(values.map(format).join(' '))
    }
    const globals = globalObject(now, random, log)
    const exports: { default?: new () => Node } = {}
    const meter = this.#meter
    const caller = meter.enter(meter.addFile('solution') + 1)
    try {
      this.#evaluate(exports, require, meter, 0, ...replacedGlobals.map(name => globals[name]))
      if (exports.default?.prototype instanceof Base) return new exports.default()
      throw new Error('The file needs a default export: export default class extends Node { … }')
    } catch (error) {
      throw meter.failed(error)
    } finally {
      meter.leave(caller)
    }
  }
}

/** A node's own `globalThis`. It can read the built-ins, but other nodes and later incarnations never see what it assigns. */
function globalObject(now: () => number, random: SeededRandom, log: (...values: unknown[]) => void) {
  const own: Record<string, unknown> = {
    console: { log, info: log, debug: log, warn: log, error: log },
    Math: Object.create(Math, { random: { value: () => random.float() } }),
    Date: dateAt(now),
    performance: { now },
    // Browsers refuse to call this as a method of any object but the real global one.
    structuredClone: (value: unknown) => structuredClone(value),
  }
  for (const name of timerFunctions)
    own[name] = () => {
      throw new Error(`${name} is not available in the simulator. Use this.setTimer.`)
    }
  const globals = new Proxy(own, { get: (_, name) => Reflect.get(name in own ? own : globalThis, name) })
  for (const name of globalObjectNames) own[name] = globals
  return globals
}

/** Each node has its own base class, so `this.id` and the rest already work in field initializers. */
function nodeClass({ id, nodes }: Start, now: () => number, random: SeededRandom, perform: (effect: object) => void) {
  const peers = nodes.filter(node => node !== id)
  const copy = (value: unknown, path: string): WireValue => wireValue.check(value, path)
  return class implements Node {
    get id() {
      return id
    }
    get nodes() {
      return [...nodes]
    }
    get peers() {
      return [...peers]
    }
    get now() {
      return now()
    }
    onStart() {}
    onMessage() {}
    onTimer() {}
    onRequest() {}
    send(to: string, message: Tagged) {
      perform({ type: 'send', to: [to], message: copy(message, 'message') })
    }
    broadcast(message: Tagged) {
      perform({ type: 'send', to: peers, message: copy(message, 'message') })
    }
    setTimer(name: string, delayMs: number) {
      perform({ type: 'setTimer', name, delayMs: Math.ceil(delayMs) })
    }
    cancelTimer(name: string) {
      perform({ type: 'cancelTimer', name })
    }
    save(value: unknown) {
      perform({ type: 'save', value: copy(value, 'saved') })
    }
    respond(id: number, response: unknown = null) {
      perform({ type: 'respond', id, response: copy(response, 'response') })
    }
    refuse(id: number, reason = 'refused') {
      perform({ type: 'refuse', id, reason })
    }
    emit(event: Tagged) {
      perform({ type: 'emit', event: copy(event, 'event') })
    }
    random(low: number, high: number) {
      if (Number.isSafeInteger(low) && Number.isSafeInteger(high) && low <= high) return random.between(low, high)
      throw new RangeError(`random(${low}, ${high}) needs two integers, the smaller one first`)
    }
  }
}

const dateAt = (now: () => number) =>
  class extends Date {
    static override now = now
    constructor(...values: [] | [number]) {
      super(...((values.length === 0 ? [now()] : values) as [number]))
    }
  }

const format = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(toJson(value, 6)))

function toJson(value: unknown, depth: number): unknown {
  if (value === undefined || value === null) return null
  if (typeof value === 'boolean' || Number.isSafeInteger(value)) return value
  if (typeof value === 'function') return 'function'
  if (typeof value !== 'object') return String(value)
  if (depth === 0) return '…'
  if (Array.isArray(value) || value instanceof Set) return [...value].map(item => toJson(item, depth - 1))
  const entries = value instanceof Map ? [...value] : Object.entries(value)
  return Object.fromEntries(entries.map(([key, item]) => [format(key), toJson(item, depth - 1)]))
}
