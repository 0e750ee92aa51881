// Every built-in lab must compile, link and run in the playground, and behave there exactly as it does on the site.

// @module-tag ci

import * as lit from 'lit'
import { expect, test } from 'vitest'
import { ProtocolProject } from '../../../../demo/playground/compiler/protocol-project.ts'
import { evaluateLab } from '../../../../demo/playground/sandbox/evaluate-lab.ts'
import { loadStarter } from '../../../../demo/playground/starters.ts'
import { ExecutionMeter } from '../../../../src/assignments/typescript/execution-meter.ts'
import { loadLab } from '../../../../src/cli/protocol-loader.ts'
import { defaultSeed, type Lab, openingScenarioOf } from '../../../../src/lab/define-lab.ts'
import { runExperiment } from '../../../../src/lab/experiment.ts'
import { labNames } from '../../../../src/tooling/lab-names.ts'
import { readLabSources } from '../../../../src/tooling/lab-sources-plugin.ts'
import { protocolDeclarations } from '../../../../src/tooling/protocol-declarations.ts'
import { isInSample } from '../../../support/tiers.ts'
import { compile, perform } from './compile.ts'

const digestOf = (lab: Lab) => runExperiment({ lab, seed: defaultSeed, scenario: openingScenarioOf(lab).name }).digest

test.each(labNames().filter(isInSample))('%s compiles, links and runs', async name => {
  const program = compile(readLabSources(name), `${name}/lab.ts`)
  const lab = evaluateLab(program, new ExecutionMeter(), { lit })
  await Promise.all([lab.nodeView?.(), lab.papers?.(), lab.exercises?.()]) // These link their modules on demand.
  expect(digestOf(lab)).toBe(digestOf(await loadLab(name)))
  const { name: scenario, breaks = [] } = openingScenarioOf(lab)
  expect(perform('run', program)).toMatchObject({ type: 'running', scenario, violated: { length: breaks.length } })
})

test('the editor resolves imports of the API, shared files and Lit, and reports only real type errors', {
  tags: ['full'],
}, async () => {
  const project = new ProtocolProject(await protocolDeclarations())
  const files = { ...readLabSources('raft'), 'protocol.ts': await loadStarter('ping') }
  expect(Object.keys(files).flatMap(file => project.findErrors(files, file))).toEqual([])
  const wrong = { 'a/b.ts': "import { majority } from '../../algorithms.ts'\nmajority('five')" }
  expect(project.findErrors(wrong, 'a/b.ts')).toMatchObject([{ line: 2 }])
})
