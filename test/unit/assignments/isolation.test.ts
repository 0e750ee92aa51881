// Tests that a node can learn about requests only from its own inputs: not by guessing, and not from shared variables.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { assignmentLoaders } from '../../../src/assignments/catalog.ts'
import gossip from '../../../src/assignments/gossip-broadcast/assignment.ts'
import { gradeAssignment } from '../../../src/assignments/grade.ts'
import { performTask } from '../../../src/assignments/perform-task.ts'
import type { Program } from '../../../src/assignments/program.ts'
import register from '../../../src/assignments/quorum-register/assignment.ts'
import { deriveSeed } from '../../../src/engine/core/seeded-random.ts'
import { counter, counterSolution } from './counter.ts'
import { type Extension, grade, loadSolution, localRunner, referenceOf } from './grading.ts'

/** The distinct values that clients send to the reference solution in one run. */
async function requestedValues(name: string, stage: string, seed: number): Promise<unknown[]> {
  const { default: assignment } = await assignmentLoaders[name]!()
  const reference = await loadSolution(referenceOf(assignment, 'ts'), 'ts')
  const values = new Set<unknown>()
  const observed: Program = {
    createNode() {
      const node = reference.createNode()
      return {
        inspect: () => null,
        step(input) {
          if (input.type === 'request')
            for (const [field, value] of Object.entries(input.request!)) if (field !== 'type') values.add(value)
          return node.step(input)
        },
      }
    },
  }
  performTask(assignment, observed, { type: 'run', stage, seed })
  return [...values]
}

describe('workloads', () => {
  test.each([
    ['exactly-once-rpc', 'reliable-network'],
    ['gossip-broadcast', 'reliable-network'],
    ['causal-broadcast', 'any-order'],
    ['crdt-set', 'partition'],
    ['quorum-register', 'reads-and-writes'],
    ['quorum-register', 'random-faults'],
    ['raft', 'replication'],
  ])('%s uses different values in each run of %s', async (name, stage) => {
    const first = await requestedValues(name, stage, 1)
    const second = await requestedValues(name, stage, 2)
    const repeated = first.filter(value => second.includes(value))
    expect(repeated.length).toBeLessThan(Math.min(first.length, second.length) / 2)
  })

  test('a gossip solution that recites the values of another run earns nothing', async () => {
    const source = `import { Node } from 'tabswarm/assignment'
      const values = ${JSON.stringify(await requestedValues(gossip.name, 'reliable-network', 1))}
      export default class extends Node {
        onStart() { values.forEach((value, index) => this.setTimer(String(value), 150 * (index + 2))) }
        onTimer(name) { this.emit({ type: 'deliver', value: Number(name) }) }
        onRequest(id) { this.respond(id) }
      }`
    expect((await grade(gossip, source, 'ts')).score).toBe(0)
  })

  test("a run's seed does not reveal a substitute for the grading seed", async () => {
    const runner = localRunner(counter, await loadSolution(counterSolution, 'ts'))
    const runSeeds = new Set<number>()
    // `deriveSeed` folds its input into 32 bits, which a student could search for an equivalent seed such as this one.
    const [privateSeed, substitute] = [2 ** 32, 3_785_480_971]
    expect(deriveSeed(substitute)).toBe(deriveSeed(privateSeed))
    const observed: typeof runner = task => {
      runSeeds.add(task.seed)
      return runner(task)
    }
    for (const seed of [privateSeed, substitute])
      await gradeAssignment(counter, observed, { seed, stages: ['healthy'] })
    expect(runSeeds.size).toBe(2)
  })
})

/** Starts two nodes and a second incarnation of the first, and returns what each logs when its timer fires twice. */
async function logsOfNodes(source: string, extension: Extension): Promise<string[]> {
  const program = await loadSolution(source, extension)
  const nodes = ['n1', 'n2', 'n1'].map(id => {
    const node = program.createNode()
    node.step({ type: 'start', now: 0, id, nodes: ['n1', 'n2'], seed: 1, saved: null })
    return node
  })
  return [...nodes, ...nodes].flatMap(node => node.step({ type: 'timer', now: 0, name: 'count' }).logs)
}

const separateCounts = ['1', '1', '1', '2', '2', '2']

describe('TypeScript', () => {
  test.each(['state', 'Solution', 'Node', 'globalThis', 'global', 'self'])('each node has its own %s', async holder => {
    const source = `import { Node } from 'tabswarm/assignment'
      const state = {}
      export default class Solution extends Node {
        onTimer() { console.log(${holder}.count = (${holder}.count ?? 0) + 1) }
      }`
    expect(await logsOfNodes(source, 'ts')).toEqual(separateCounts)
  })

  test('globalThis provides the built-ins and the simulated clock', async () => {
    const source = `import { Node } from 'tabswarm/assignment'
      export default class extends Node {
        onTimer() { console.log(globalThis.structuredClone(new globalThis.Set([globalThis.Date.now()]))) }
      }`
    expect(await logsOfNodes(source, 'ts')).toContain('[0]')
  })

  test.each(['{}', '(globalThis.register ??= {})'])('a register in `const state = %s` earns nothing', async state => {
    const source = `import { Node } from 'tabswarm/assignment'
      const state = ${state}
      export default class extends Node {
        onStart() { if (this.now === 0) state.value = null }
        onRequest(id, { type, value }) {
          if (type === 'write') state.value = value
          this.respond(id, type === 'read' ? { value: state.value ?? null } : null)
        }
      }`
    expect((await grade(register, source, 'ts')).score).toBe(0)
  })
})

describe('Python', { timeout: 120_000 }, () => {
  test.each(['solution', '__main__', 'tabswarm', 'builtins'])('each node has its own %s module', async name => {
    const source = `from tabswarm import Node
class Solution(Node):
    def on_timer(self, name):
        import ${name} as holder
        holder.count = getattr(holder, "count", 0) + 1
        print(holder.count)`
    expect(await logsOfNodes(source, 'py')).toEqual(separateCounts)
  })
})
