// Runs inside the sandboxed iframe. It tries the code in a worker first, and shows it in a <swarm-lab> if that succeeds.

import * as lit from 'lit'
import { css } from 'lit'
import { ExecutionMeter } from '../../../src/assignments/typescript/execution-meter.ts'
import { loadElement } from '../../../src/elements/element-loaders.ts'
import type { SwarmLab } from '../../../src/elements/lab/swarm-lab.ts'
import { adoptStyles } from '../../../src/elements/shared/lazy-loading.ts'
import type { Lab } from '../../../src/lab/define-lab.ts'
import { evaluateLab } from './evaluate-lab.ts'
import { onPageCommand, reportToPage, startWorker } from './inside-frame.ts'
import type { SandboxCommand, SandboxReport, Task } from './messages.ts'
import { problemOf, usableSettingsOf } from './run-protocol.ts'

const meter = new ExecutionMeter()
let worker: Worker | null = null
let element: SwarmLab | null = null
let isCounterexample = false

const report: (message: SandboxReport) => void = reportToPage

const reportError = (error: unknown): void => report({ type: 'failed', problem: problemOf(error, meter) })

/**
 * Links cannot be followed from the sandbox, and the editor replaces the Code panel. The diagram gets a fixed height
 * because the iframe grows with its content, so viewport units would feed back into themselves.
 */
const labOverrides = css`
  #section-share, #section-captions, #section-code, .introduce-bug, .breadcrumb, footer[part='references'] { display: none; }
  .lab { --diagram-height: 18rem; }
`

function startTask(task: Task): void {
  worker = startWorker()
  worker.onmessage = ({ data }: MessageEvent<SandboxReport>) => {
    if (data.type !== 'progress' && data.type !== 'heartbeat') stopTask()
    if (data.type === 'running' || data.type === 'violation') showLab(task, data).then(() => report(data), reportError)
    else report(data)
  }
  worker.postMessage(task)
}

/** A rerun stays on the scenario and settings that the reader is looking at. A counterexample's settings are not the reader's. */
function withShownRun(task: Task): Task {
  if (element === null) return task
  const { scenario, options, nodes, seed } = element
  const settings = isCounterexample ? {} : { options, nodes: nodes?.toString() ?? null, seed: seed?.toString() ?? null }
  return { ...task, scenario: scenario ?? task.scenario, settings }
}

function stopTask(): void {
  worker?.terminate()
  worker = null
}

async function showLab(task: Task, result: Extract<SandboxReport, { type: 'running' | 'violation' }>): Promise<void> {
  await loadElement('swarm-lab')
  const lab = adaptToSandbox(evaluateLab(task.program, meter, { lit }), task)
  element = document.createElement('swarm-lab') as SwarmLab
  element.runOn = 'off' // The sandbox cannot reach other peers.
  element.setAttribute('loading', 'eager')
  element.lab = lab
  isCounterexample = result.type === 'violation'
  if (result.type === 'running') Object.assign(element, { scenario: result.scenario }, usableSettingsOf(task, lab))
  location.replace(result.type === 'violation' ? `#swarm-lab=1&${result.link}` : '#')
  document.body.replaceChildren(element)
  await element.updateComplete
  adoptStyles(element, labOverrides)
}

/** Drops the features that need other labs or the mining elements, which are not in the sandbox, and adds the translations. */
function adaptToSandbox({ alternatives: _, hasMiners: __, ...lab }: Lab, { language, catalog }: Task): Lab {
  return { ...lab, translations: { [language]: catalog, ...lab.translations } }
}

onPageCommand<SandboxCommand>(command => {
  if (command.type === 'theme') return document.documentElement.style.setProperty('color-scheme', command.colorScheme)
  stopTask()
  if (command.type === 'cancel') return
  document.documentElement.lang = command.language
  startTask(withShownRun(command))
})
// Code can also fail later, such as when the reader injects a fault.
addEventListener('error', ({ error }) => error && reportError(error))
addEventListener('unhandledrejection', ({ reason }) => reportError(reason))

new ResizeObserver(() =>
  report({ type: 'height', height: Math.ceil(document.body.getBoundingClientRect().height) }),
).observe(document.body)
report({ type: 'ready' })
