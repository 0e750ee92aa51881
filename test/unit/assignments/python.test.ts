// Tests the Python runtime, mostly one step at a time.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import type { NodeInput, NodeOutput, ProgramError } from '../../../src/assignments/program.ts'
import { loadPython } from '../../../src/assignments/python/runtime.ts'
import { SeededRandom } from '../../../src/protocol.ts'
import { counter, counterInPython } from './counter.ts'
import { edited, failuresOf, grade, loadSolution } from './grading.ts'

const start = { type: 'start', now: 1_500, id: 'n2', nodes: ['n1', 'n2', 'n3'], seed: 7, saved: null } as const

/** The body starts on line 4. */
const onStart = (...body: readonly string[]) =>
  ['from tabswarm import Node', 'class Solution(Node):', '  def on_start(self, saved):']
    .concat(body.map(line => `    ${line}`))
    .join('\n')

const run = async (source: string, input: NodeInput = start): Promise<NodeOutput> =>
  (await loadSolution(source, 'py')).createNode().step(input)

const errorOf = (source: string): Promise<ProgramError> =>
  run(source).then(
    () => expect.unreachable('the solution did not fail'),
    error => error as ProgramError,
  )

test('a correct solution earns every point, and one that does not save fails after a crash', async () => {
  expect(await grade(counter, counterInPython, 'py')).toMatchObject({ score: 100 })
  const forgetful = edited(counterInPython, 'self.save(self.count)', 'pass')
  const result = await grade(counter, forgetful, 'py', { minimizes: true })
  expect(failuresOf(result)).toEqual([expect.stringMatching(/^crashes: increasing/)])
})

test('each call becomes an effect with its line, and values are copied at the call', async () => {
  const source = onStart(
    'message = {"type": "Ping", "from": self.id, "nodes": self.nodes, "at": self.now}',
    'self.send("n1", message)',
    'message["nodes"].clear()',
    'self.broadcast({"type": "Hi"})',
    'self.set_timer("tick", 2.5)',
    'self.cancel_timer("tick")',
    'self.save([saved, True])',
    'self.respond(1)',
    'self.refuse(2, "busy")',
    'self.emit({"type": "note"})',
  )
  expect((await run(source)).effects).toEqual([
    { type: 'send', to: ['n1'], message: { type: 'Ping', from: 'n2', nodes: start.nodes, at: 1_500 }, line: 5 },
    { type: 'send', to: ['n1', 'n3'], message: { type: 'Hi' }, line: 7 },
    { type: 'setTimer', name: 'tick', delayMs: 3, line: 8 },
    { type: 'cancelTimer', name: 'tick', line: 9 },
    { type: 'save', value: [null, true], line: 10 },
    { type: 'respond', id: 1, response: null, line: 11 },
    { type: 'refuse', id: 2, reason: 'busy', line: 12 },
    { type: 'emit', event: { type: 'note' }, line: 13 },
  ])
})

test('nodes share neither globals nor class attributes', async () => {
  const source = `from tabswarm import Node
seen = []
class Solution(Node):
    log = []
    def __init__(self):
        seen.append(self.id)
    def on_message(self, sender, message):
        self.log.append(message["type"])
        print(self.id, sender, seen, self.log)`
  const program = await loadSolution(source, 'py')
  const nodes = ['n1', 'n2'].map(id => {
    const node = program.createNode()
    node.step({ ...start, id })
    return node
  })
  const logs = nodes.flatMap(node => node.step({ type: 'message', now: 0, sender: 'n3', message: { type: 'A' } }).logs)
  expect(logs).toEqual(["n1 n3 ['n1'] ['A']", "n2 n3 ['n2'] ['A']"])
})

test('the inspector shows sets, dataclasses, enums and fractions', async () => {
  const source = `from __future__ import annotations
from dataclasses import dataclass
from enum import Enum
from tabswarm import Node
Role = Enum("Role", "LEADER")
@dataclass(frozen=True, slots=True)
class Entry:
    term: int
class Solution(Node):
    def __init__(self):
        self.role, self.log, self.votes, self.load = Role.LEADER, {Entry(1), Entry(1)}, {1: (2, 3)}, 0.5`
  const node = (await loadSolution(source, 'py')).createNode()
  node.step(start)
  expect(node.inspect()).toEqual({ role: 'LEADER', log: [{ term: 1 }], votes: { 1: [2, 3] }, load: '0.5' })
})

describe('determinism', () => {
  test('self.random draws the same numbers as in TypeScript', async () => {
    const random = new SeededRandom(start.seed)
    const expected = Array.from({ length: 20 }, () => String(random.between(150, 300)))
    expect((await run(onStart('for _ in range(20): print(self.random(150, 300))'))).logs).toEqual(expected)
  })

  test('the standard library takes its randomness from the seed', async () => {
    const source = onStart(
      'import random, uuid',
      'for value in random.random(), random.randint(1, 10**9), random.Random().random(), uuid.uuid4(): print(value)',
    )
    const { logs } = await run(source)
    expect((await run(source)).logs).toEqual(logs)
    const { logs: others } = await run(source, { ...start, seed: 8 })
    expect(others.map((log, index) => log === logs[index])).toEqual([false, false, false, false])
  })

  test('the standard library reads the simulated clock', async () => {
    const source = onStart(
      'import datetime, time',
      'print(time.time(), time.monotonic_ns(), datetime.datetime.now(datetime.UTC))',
    )
    expect((await run(source)).logs).toEqual(['1.5 1500000000 1970-01-01 00:00:01.500000+00:00'])
  })

  test('the order of a set of objects does not depend on their addresses', async () => {
    const source = onStart(
      'class Item: pass',
      'items = [Item() for _ in range(30)]',
      'print([items.index(item) for item in set(items)] == list(range(30)))',
    )
    expect((await run(source)).logs).toEqual(['True'])
  })

  test('an interpreter with a random hash seed is rejected', () => {
    expect(() => loadPython({ runPython: () => 1 }, '')).toThrow('Pass pyodideOptions')
  })
})

describe('errors are reported with their line', () => {
  test.each([
    [['x = = 1'], 'syntax', 4, 'invalid syntax'],
    [['pass', '  pass'], 'syntax', 5, 'unexpected indent'],
    [['pass', 'break'], 'syntax', 5, 'outside loop'],
    [['def get(): return {}["term"]', 'get()'], 'exception', 4, "KeyError: 'term'"],
    [['import json', 'json.loads("{")'], 'exception', 5, 'JSONDecodeError'],
    [['import sys', 'sys.exit(0)'], 'exception', 5, 'SystemExit'],
    [['import time', 'time.sleep(1)'], 'exception', 5, 'Use self.set_timer'],
    [['input()'], 'exception', 4, 'EOFError'],
    [['self.on_start(saved)'], 'exception', 4, 'RecursionError'],
    [['yield'], 'exception', 3, 'Handlers cannot be async'],
    [['for _ in range(3):', '  while True:', '    for _ in range(99): pass'], 'endlessLoop', 5, 'loop iterations'],
    [['def work(): return [x for x in range(99)]', 'while work(): pass'], 'endlessLoop', 5, 'loop iterations'],
    [['try:', '  while True: pass', 'except: pass'], 'endlessLoop', 5, 'loop iterations'],
    [['import itertools', 'sum(x for x in itertools.count())'], 'endlessLoop', 5, 'loop iterations'],
    [['while True: self.save(1)'], 'tooMuchWork', 4, 'effects in one handler'],
    [['self.save({"votes": {1: "n1"}})'], 'invalidValue', 4, "saved['votes'] has the key 1"],
    [['self.broadcast({"type": "A", "ids": [{1}]})'], 'invalidValue', 4, "message['ids'][0] is a set"],
    [['self.send("n1", {"type": "A", "at": (1, 2)})'], 'invalidValue', 4, "message['at'] is a tuple"],
    [['self.respond(1, 4 / 2)'], 'invalidValue', 4, 'response is the float 2.0'],
    [['self.emit({"type": "A", "n": 2**53})'], 'invalidValue', 4, "event['n'] is too large"],
    [['self.save(self)'], 'invalidValue', 4, 'saved has the type Solution'],
    [['log = []', 'log.append(log)', 'self.save(log)'], 'invalidValue', 6, 'contains itself'],
  ])('%j', async (body, kind, line, message) => {
    const { failure } = await errorOf(onStart(...body))
    expect(failure).toEqual({ kind, line, message: expect.stringContaining(message) })
  })

  test('a handler with the wrong parameters', async () => {
    const { failure } = await errorOf(edited(onStart('pass'), 'self, saved', 'self'))
    expect(failure).toMatchObject({ line: 3, message: expect.stringContaining('takes 1 positional argument') })
  })

  test('a file without a node class', async () => {
    expect((await errorOf('x = 1')).message).toContain('exactly one class that extends tabswarm.Node')
  })

  test('output printed before a handler fails is kept', async () => {
    const source = onStart('import sys', 'print("a", 1)', 'print("b", file=sys.stderr)', 'assert False')
    expect((await errorOf(source)).logs).toEqual(['a 1', 'b'])
  })
})
