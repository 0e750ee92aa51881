// Checks that runs with and without mutants are verified, recorded and reproducible.

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { runExperiment } from '../../../../src/lab/experiment.ts'
import ping from '../../../../src/protocols/ping/lab.ts'
import { runCommand, runCommandWith, temporaryFolder } from '../run-command.ts'

const files = temporaryFolder()

test('a run without violations exits with 0 and has a reproducible digest', async () => {
  const { code, out } = await runCommand('simulate', 'ping', '--seed', '7')
  expect(code).toBe(0)
  expect(out).toMatch(/^ping: scenario calm, seed 7$/m)
  expect(out).toMatch(/^ {2}fresh-responses +holds {8}A node starts trusting a peer/m)
  expect(out).toMatch(/^ {2}false-positive +not reached {2}A node suspects a peer/m)
  expect(out).toContain(`digest ${runExperiment({ lab: ping, seed: 7 }).digest}\n`)
})

test('every option changes the run', async () => {
  const typed = ['--nodes', '4', '--for', '2s', '--set', 'timeoutMs=3', '--scenario', 'one-way', '--seed', '2']
  const { out } = await runCommand('simulate', 'ping', ...typed, '--json')
  const said = JSON.parse(out)
  expect(said).toMatchObject({
    protocol: 'ping',
    nodes: ['n1', 'n2', 'n3', 'n4'],
    durationMs: 2_000,
    options: { timeoutMs: 3 },
    scenario: 'one-way',
    seeds: { first: 2, count: 1 },
    verdict: 'holds',
    violated: null,
  })
  const { digest, counts } = runExperiment({
    lab: ping,
    seed: 2,
    nodeCount: 4,
    durationMs: 2_000,
    options: { timeoutMs: 3 },
    scenario: 'one-way',
  })
  expect(said).toMatchObject({ digest, counts })
})

test('aggregates `sometimes` properties and counts across seeds', async () => {
  const { code, out } = await runCommand('simulate', 'ping', '--seeds', '5', '--faults', 'random', '--json')
  const said = JSON.parse(out)
  expect(code).toBe(0)
  expect(said.properties.map(({ id, verdict }: any) => `${id} ${verdict}`)).toEqual([
    'fresh-responses holds',
    'unique-rounds holds',
    'eventually-perfect holds',
    'false-positive holds',
  ])
  expect(said.counts.simulatedMs).toBeGreaterThan(5 * 12_000)
  expect(said.seeds).toEqual({ first: 1, count: 5 })
})

test('a violated property is printed with its seed, its counterexample and the command that repeats it', async () => {
  const { code, out } = await runCommand(
    'simulate',
    'ping',
    '--seeds',
    '15',
    '--faults',
    'random',
    '--scenario',
    'closed-lid',
    '--mutant',
    'forgetsItsRound',
  )
  expect(code).toBe(1)
  const [, seed] = out.match(/^unique-rounds \(seed (\d+)\): /m)!
  expect(out).toContain(
    `ping, 2 nodes, seed ${seed}, scenario closed-lid, mutant forgetsItsRound, 2 faults in addition to the scenario's\n`,
  )
  expect(out).toMatch(/^to repeat it:\n {2}tabswarm simulate ping .* --nodes 2 .*"type":"crash".* --idle/m)
  const repeat = out.trimEnd().split('\n').at(-1)!.trim().split(' ')
  const again = await runCommand(...repeat.slice(1))
  expect(again.code).toBe(1)
  expect(again.out).toMatch(/unique-rounds +violated/)
})

test('the reproduction command includes the run’s faults and options', async () => {
  const faults =
    '[{"atMs":600,"fault":{"type":"crash","node":"n1","disk":"synced"}},{"atMs":900.5,"fault":{"type":"restart","node":"n1"}}]'
  const typed = [
    '--faults',
    files.write('faults.json', faults),
    '--mutant',
    'forgetsItsRound',
    '--set',
    'intervalMs=400',
    '--planned-end',
    '2s',
  ]
  const first = JSON.parse((await runCommand('simulate', 'ping', ...typed, '--json')).out)
  expect(first.verdict).toBe('violated')
  expect(first.plannedEndMs).toBe(2_000)
  expect(first.violated.full).toContain(`--faults '${faults}' --planned-end 2000ms`)
  const [before, after] = first.violated.full.split(` --faults '${faults}' `)
  const again = await runCommand(...`${before} ${after} --json`.split(' ').slice(1), '--faults', faults)
  expect(JSON.parse(again.out).digest).toBe(first.digest)
})

describe('a list of faults', () => {
  const crash = (node: string) => `[{"atMs":1,"fault":{"type":"crash","node":"${node}","disk":"synced"}}]`
  const part = (...groups: string[][]) => JSON.stringify([{ atMs: 1, fault: { type: 'partition', groups } }])

  test.each([
    [crash('n4'), "faults.0.fault: expected a node of n1 to n3 or one that joins, got 'n4'"],
    [part(['n1', 'n9'], ['n2']), "faults.0.fault: expected a node of n1 to n3 or one that joins, got 'n9'"],
    [part(['n1', 'n2'], ['n2', 'n3']), 'faults.0.fault.groups: expected n2 once'],
  ])('is rejected if invalid: %s', async (faults, why) => {
    expect(await runCommand('simulate', 'ping', '--faults', faults)).toEqual({
      code: 2,
      out: '',
      err: `--faults: ${why}\n`,
    })
  })

  test('may name nodes that join later, and may come from a file with a byte order mark', async () => {
    const joined = `[{"atMs":0,"fault":{"type":"join","node":"n9"}},${crash('n9').slice(1)}`
    for (const faults of [joined, files.write('marked.json', `\ufeff${crash('n1')}`)]) {
      const { out, err } = await runCommand('simulate', 'ping', '--faults', faults, '--json')
      expect({ err, faults: JSON.parse(out).counts.faults }).toEqual({ err: '', faults: faults === joined ? 2 : 1 })
    }
  })
})

test('a mutant runs in its own scenario by default', async () => {
  const { out } = await runCommand('simulate', 'ping', '--mutant', 'takesOldAnswers', '--json')
  expect(JSON.parse(out).scenario).toBe(ping.mutants[0]!.scenario ?? 'calm')
})

test('a trace file is written even if the run violates a property', async () => {
  const path = files.path('run.jsonl')
  const { out } = await runCommand('simulate', 'ping', '--for', '3s', '--trace', path, '--json')
  const lines = readFileSync(path, 'utf8').trimEnd().split('\n')
  expect(lines).toHaveLength(1 + JSON.parse(out).counts.events)
})

test('an interrupt prints the results so far and exits with 3', async () => {
  let interrupt = (): void => {}
  const { code, out, err } = await runCommandWith(
    {
      onInterrupt(stop) {
        interrupt = stop
        return () => {}
      },
      rewriteProgress: () => interrupt(),
    },
    'simulate',
    'ping',
    '--seeds',
    '100000',
    '--faults',
    'random',
  )
  expect(code).toBe(3)
  expect(err).toMatch(/^interrupted after \d+ of 100000 seeds$/m)
  expect(out).toMatch(/^ping: scenario calm, seeds 1 to \d+, random faults$/m)
})

describe('expected violations', () => {
  const simulate = (line: string) => runCommand('simulate', ...line.split(' '))

  test('reports a property that the options give up as expected, with the reason', async () => {
    const { code, out } = await simulate('broadcast --seeds 5 --faults random')
    expect(out).toMatch(/^ {2}validity +violated \(expected\) /m)
    expect(out).toMatch(/^validity \(seed \d\): n\d broadcast .*, but .*\n {2}This is expected\. .*sequencer/m)
    expect(out).not.toMatch(/But |to repeat it/)
    expect(code).toBe(0)
  })

  test('still fails when a mutant violates the property that must catch it', async () => {
    const { code, out } = await simulate('broadcast --mutant neverRelays --set guarantee=bestEffort')
    expect(out).toMatch(/^\[agreement\] /m)
    expect(code).toBe(1)
  })

  test('expects the violation that a scenario demonstrates, but only with the scenario’s settings', async () => {
    const { code, out } = await simulate('quorum-store --scenario tell-one-ask-one --json')
    expect(code).toBe(0)
    expect(JSON.parse(out)).toMatchObject({ verdict: 'expected', violated: null })
    expect((await simulate('quorum-store --scenario tell-one-ask-one --set timeoutMs=999')).code).toBe(1)
  })
})
