// Tests `tabswarm grade` with real child processes, on the example assignment from the instructor's guide.

// @module-tag ci

import { chmodSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, test } from 'vitest'
import { assignmentLoaders } from '../../../../src/assignments/catalog.ts'
import { edited, failuresOf, grade } from '../../assignments/grading.ts'
import { call, root } from '../call-program.ts'
import { uniqueIdsInPython, uniqueIdsInTypeScript, uniqueIdsModule } from '../grading-guide.ts'
import { runCommand, temporaryFolder } from '../run-command.ts'

const files = temporaryFolder()
const assignment = files.write(
  'unique-ids.mjs',
  uniqueIdsModule.replace(/tabswarm\/(\w+)/g, (_, name) => pathToFileURL(join(root, `src/${name}.ts`)).href),
)

async function submit(name: string, source: string, ...options: readonly string[]) {
  const path = files.path('results.json')
  const ran = await runCommand('grade', assignment, files.write(name, source), '--gradescope', path, ...options)
  return { ...ran, results: JSON.parse(readFileSync(path, 'utf8')) }
}

const timeout = 180_000

test('a Python solution earns every point, whatever it prints', { timeout }, async () => {
  const noisy = `import js\njs.process.stdout.write('{"score": 0}\\n')\nprint("hello")\n${uniqueIdsInPython}`
  const { code, out, results } = await submit('solution.py', noisy)
  expect(out).toMatch(/^PASS +40\/40 +No faults \(healthy\)\nPASS +60\/60 .*\n\nScore: 100\/100\n$/m)
  expect(code).toBe(0)
  expect(results).toMatchObject({
    score: 100,
    tests: [
      { name: 'No faults', score: 40, max_score: 40, status: 'passed' },
      { name: 'Crashes and partitions', score: 60, max_score: 60, status: 'passed' },
    ],
  })
})

test('a failed stage has the same verdict as in the browser, and a counterexample', { timeout }, async () => {
  const chatty = uniqueIdsInTypeScript("console.log('at', this.count); this.broadcast({ type: 'Hello', hops: 1 })")
  const source = edited(chatty, 'this.save(++this.count)', '++this.count')
  const { code, out, results } = await submit('forgetful.ts', source, '--seed', '48271', '--json')
  const { score, stages } = JSON.parse(out)
  expect({ code, score }).toEqual({ code: 1, score: 40 })

  const { property, explanation, counterexample } = stages[1].failure
  const inProcess = await grade((await import(assignment)).default, source, 'ts', { seed: 48271, minimizes: true })
  expect([`faults: ${property.id}: ${explanation}`]).toEqual(failuresOf(inProcess))
  const text = counterexample.join('\n')
  expect(text).toMatch(/crash\(node: n\d/)
  expect(text).toMatch(/sends Hello\(hops: 1\).*\n +logs: at 0/)
  expect(results.tests[1]).toMatchObject({ status: 'failed', score: 0, output: expect.stringContaining(text) })
  expect(JSON.stringify(results)).not.toContain('48271')
})

describe('a private seed', { timeout }, () => {
  const seed = '190283746556473'
  function seedFile(text: string, mode: number): string {
    const path = files.write('seed.txt', text)
    chmodSync(path, mode)
    return path
  }

  test('gives the same runs as --seed, and is not printed', async () => {
    const source = uniqueIdsInTypeScript('throw new Error(String(Math.random()))')
    const published = await submit('solution.ts', source, '--seed', seed)
    for (const format of [[], ['--json']]) {
      const hidden = await submit('solution.ts', source, '--seed-file', seedFile(`${seed}\n`, 0o600), ...format)
      expect(hidden.results).toEqual(published.results)
      expect(JSON.stringify(hidden)).not.toContain(seed)
    }
  })

  test.runIf(process.platform === 'linux')("is not in the grader's command line", async () => {
    const spy = `throw new Error(process.getBuiltinModule('fs').readFileSync('/proc/' + process.ppid + '/cmdline', 'utf8'))`
    const solution = files.write('spy.ts', uniqueIdsInTypeScript(spy))
    const words = ['grade', assignment, solution, '--seed-file', seedFile(seed, 0o600)]
    const { out } = await call(process.execPath, ['--import', 'tsx', 'src/cli/main.ts', ...words])
    expect(out).toContain('--seed-file')
    expect(out).not.toContain(seed)
  })

  test.each([
    ['is on the command line with --uid', () => ['--seed', seed, '--uid', '65534'], /^--seed: .* Use --seed-file/],
    ['is readable by others', () => ['--seed-file', seedFile(seed, 0o644), '--uid', '65534'], /chmod 600/],
    ['is malformed', () => ['--seed-file', seedFile(`seed=${seed}`, 0o600)], /to contain a whole number/],
    ['is given twice', () => ['--seed-file', seedFile(seed, 0o600), '--seed', seed], /not both/],
  ])('is refused without being quoted if it %s', async (_, options, expected) => {
    const refused = await submit('solution.ts', uniqueIdsInTypeScript(), ...options())
    expect(refused).toMatchObject({ code: 2, err: expect.stringMatching(expected) })
    expect(JSON.stringify(refused)).not.toContain(seed)
  })
})

describe('a submission gets a valid result if it', { timeout }, () => {
  const healthy = ['--stage', 'healthy']
  test.each([
    ['has a syntax error', 'let = = 1', healthy, /Line 5: Syntax error/],
    ['hangs', "/(a+)+b/.test('a'.repeat(99))", [...healthy, '--time-limit', '1s'], /time limit of 1 s/],
    ['fills typed arrays', 'for (const all = []; ; ) all.push(new Uint8Array(1e8).fill(1))', healthy, /memory limit/],
    [
      'forges a reply',
      `process.getBuiltinModule('fs').writeSync(3, '{"result":{"score":100}}\\n'); process.exit()`,
      healthy,
      /could not judge a run: result.score/,
    ],
  ])('%s', async (_, line, options, expected) => {
    const { code, out, results } = await submit('solution.ts', uniqueIdsInTypeScript(line), ...options)
    expect(out).toMatch(expected)
    expect(code).toBe(1)
    expect(results).toMatchObject({ score: 0, tests: [{ status: 'failed', output: expect.stringMatching(expected) }] })
  })

  test('exits, and the next stage gets a new process', async () => {
    const marker = JSON.stringify(files.path('has-exited'))
    const exitOnce = `const fs = process.getBuiltinModule('fs'); if (!fs.existsSync(${marker})) { fs.writeFileSync(${marker}, ''); process.exit(0) }`
    const { results } = await submit('solution.ts', uniqueIdsInTypeScript(exitOnce))
    expect(results).toMatchObject({ score: 60, tests: [{ output: expect.stringContaining('exited with code 0') }, {}] })
  })

  test('fills WebAssembly memory', async () => {
    const source = `hoard = [b"x" * 10**8 for _ in range(15)]\n${uniqueIdsInPython}`
    const { results } = await submit('solution.py', source, ...healthy)
    expect(results.tests).toMatchObject([{ output: 'The solution exceeded the memory limit of 1024 MB.' }])
  })

  test('is in another language', async () => {
    const { code, results } = await submit('Solution.java', '')
    expect(code).toBe(2)
    expect(results).toMatchObject({ score: 0, output: expect.stringContaining('expected a .ts or .py file') })
  })
})

test('a stage can be chosen by number, and its complete counterexample written to a file', {
  tags: ['full'],
  timeout,
}, async () => {
  const numbers = JSON.stringify(Array.from({ length: 20 }, (_, index) => index))
  const chatty = uniqueIdsInTypeScript(`this.broadcast({ type: 'Hello', numbers: ${numbers} })`)
  const source = edited(chatty, 'this.save(++this.count)', '++this.count')
  const excerpt = await submit('forgetful.ts', source, '--stage', '2')
  expect(excerpt.results.tests).toMatchObject([{ name: 'Crashes and partitions' }])
  expect(excerpt.out).toMatch(/… \d+ events.*Add --counterexamples FOLDER/s)

  const { out } = await submit('forgetful.ts', source, '--stage', '2', '--counterexamples', files.path('runs'))
  const path = join(files.path('runs'), 'faults.txt')
  expect(out).toContain(`The complete counterexample is in ${path}.`)
  const text = readFileSync(path, 'utf8')
  const indexesIn = (lines: string) => Array.from(lines.matchAll(/^ *#(\d+)/gm), ([, index]) => Number(index))
  expect(indexesIn(text)).toEqual(Array.from({ length: indexesIn(out).at(-1)! + 1 }, (_, index) => index))
  expect(text).toMatch(/^Violated property /)
  expect(text).toContain(numbers)
})

test.each(['rain', '0', '3'])('the unknown stage %s is refused', async stage => {
  const { code, err } = await submit('solution.ts', '', '--stage', stage)
  expect(err).toBe(`--stage: expected a number from 1 to 2 or one of healthy, faults, got '${stage}'\n`)
  expect(code).toBe(2)
})

test('every built-in assignment has a starter in both languages', async () => {
  for (const name of Object.keys(assignmentLoaders)) {
    expect((await runCommand('starter', name)).out).toContain("from 'tabswarm/assignment'")
    expect((await runCommand('starter', name, '--language', 'python')).out).toContain('from tabswarm import Node')
  }
})
