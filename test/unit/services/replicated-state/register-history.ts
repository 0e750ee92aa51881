// Generates operations for the register, records them in real-time order, and checks the history.

import { linearizable } from '../../../../src/engine/checkers/consistency/linearizable.ts'
import { casRegister } from '../../../../src/engine/checkers/models/cas-register.ts'
import { verdictOf } from '../../../../src/engine/checkers/time-slicing.ts'
import { parseHistory } from '../../../../src/engine/trace/operation-history/serialization.ts'
import { english } from '../../../../src/locales/translator.ts'
import type { Completion, initial, Operation } from './register.ts'

export class RegisterHistory {
  okCount = 0
  readonly #lines: object[] = [{ history: 1, model: 'cas-register', initial: 0 }]
  readonly #commands = new Map<number, Completion['type']>()
  #lastId = 0
  #lastSeen = 0

  /** Each operation is a process of its own, and writes a value that no other writes. */
  async record(perform: (operation: Operation) => Promise<Completion>): Promise<Completion> {
    const id = ++this.#lastId
    const operation: Operation =
      id % 5 < 2
        ? { id, f: 'read', value: null }
        : id % 5 === 2
          ? { id, f: 'write', value: id }
          : { id, f: 'cas', value: [this.#lastSeen, id] }
    const event = { process: id, f: operation.f, value: operation.value }
    this.#lines.push({ ...event, type: 'invoke' })
    const completion = await perform(operation)
    this.#lines.push({ ...event, ...completion })
    if (operation.f !== 'read') this.#commands.set(id, completion.type)
    if (completion.type !== 'ok') return completion
    this.okCount++
    if (completion.result !== false) this.#lastSeen = completion.value ?? id
    return completion
  }

  /** `final` must come from a read that began after the last operation had completed. */
  problems(final: typeof initial): string[] {
    const history = parseHistory(this.#lines.map(line => JSON.stringify(line)).join('\n'))
    const verdict = verdictOf(linearizable(history, casRegister))
    const explanation = verdict.type === 'violated' ? english(verdict.explanation) : verdict.type
    const problems = verdict.type === 'holds' ? [] : [`linearizability: ${explanation}`]
    return [...problems, ...this.lossesIn([final])]
  }

  /** After a recovery, all that holds is that each acknowledged command is in the final state or an archive, and in none twice. */
  lossesIn(states: readonly (typeof initial)[]): string[] {
    return [...this.#commands].flatMap(([id, outcome]) => {
      const count = Math.max(...states.map(({ applied }) => applied.filter(other => other === id).length))
      const isAllowed = { ok: [1], fail: [0], info: [0, 1] }[outcome].includes(count)
      return isAllowed ? [] : `command ${id} ended with ${outcome}, and was applied ${count} times`
    })
  }
}
