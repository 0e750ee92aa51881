// Edits the playground's starters, and checks that the resulting bugs are found and located.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { evaluateLab } from '../../../../demo/playground/sandbox/evaluate-lab.ts'
import type { SandboxReport, Task } from '../../../../demo/playground/sandbox/messages.ts'
import { loadStarter, type StarterName } from '../../../../demo/playground/starters.ts'
import { ExecutionMeter } from '../../../../src/assignments/typescript/execution-meter.ts'
import { findCounterexample } from '../../../../src/lab/find-counterexample.ts'
import { compile, perform } from './compile.ts'

interface Attempt {
  readonly starter: StarterName
  /** The reader's edits. */
  readonly changes?: readonly (readonly [before: string, after: string])[]
  readonly task: Task['type']
}

async function attempt({ task, ...changed }: Attempt): Promise<{ result: SandboxReport; text: string }> {
  const text = await changeStarter(changed)
  return { result: perform(task, compile(text)), text }
}

async function changeStarter({ starter, changes = [] }: Omit<Attempt, 'task'>): Promise<string> {
  let text = await loadStarter(starter)
  for (const [before, after] of changes) {
    expect(text).toContain(before)
    text = text.replace(before, after)
  }
  return text
}

test('the properties of broadcast hold', async () => {
  const lab = evaluateLab(compile(await loadStarter('broadcast')), new ExecutionMeter())
  expect(findCounterexample(lab, { seeds: 5 })).toBeNull()
})

describe('Find a counterexample', () => {
  test('finds nothing in ping', async () => {
    const { result } = await attempt({ starter: 'ping', task: 'search' })
    expect(result).toEqual({ type: 'noViolation', runs: 101 })
  })

  test('finds two tokens in the token ring', async () => {
    const { result } = await attempt({ starter: 'token-ring', task: 'search' })
    const description = 'At most one node holds the token at a time.'
    expect(result).toMatchObject({
      type: 'violation',
      description,
      link: expect.stringContaining('&scenario=two-rounds&'),
    })
  })
})

test.each([
  {
    problem: 'an exception',
    change: ['node.round++', 'ctx.peers.at(99)!.length'],
    found: { reason: 'error', line: 'ctx.peers.at(99)' },
  },
  {
    problem: 'an exception in a property',
    change: ['const { round } = input.message', 'const { round } = null as any'],
    found: { reason: 'error', line: 'null as any' },
  },
  {
    problem: 'an invalid message',
    change: ['ctx.send(from, {', 'ctx.send(from, { more: 1,'],
    found: { reason: 'error', line: 'more: 1' },
  },
  {
    problem: 'an infinite loop',
    change: ['node.round++', 'while (true) node.round++'],
    found: { reason: 'infiniteLoop', line: 'while (true)' },
  },
  {
    problem: 'a message that causes others',
    change: ["ctx.send(from, { type: 'pong', round })", "ctx.broadcast({ type: 'ping', round })"],
    found: { reason: 'tooManySteps', line: 'ping(_node' },
  },
  {
    problem: 'a state that is too large',
    change: ['trusted: new Set()', 'trusted: new Set(Array(200_000).keys()) as never'],
    found: { reason: 'largeState', line: 'start(ctx' },
  },
] as const)('$problem is found at its line', async ({ change, found: { reason, line } }) => {
  const { result, text } = await attempt({ starter: 'ping', changes: [change], task: 'run' })
  const number = text.slice(0, text.indexOf(line)).split('\n').length
  expect(result).toMatchObject({ type: 'failed', problem: { reason, line: number } })
})
