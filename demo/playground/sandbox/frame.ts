// Script of the sandbox: an iframe without an origin, which shows a protocol as a lab once it has run in a worker.

import { loadElement } from '../../../src/elements/element-loaders.ts'
import type { SwarmLab } from '../../../src/elements/lab/swarm-lab.ts'
import { adoptStyles } from '../../../src/elements/lazy-loading.ts'
import { evaluateLab } from './evaluate-lab.ts'
import { ExecutionMeter } from './execution-meter.ts'
import { hiddenSections } from './hidden-sections.ts'
import type { SandboxCommand, SandboxReport, WorkerTask } from './messages.ts'
import { problemOf } from './run-protocol.ts'

// Any site can frame this file without the attribute `sandbox`, and would then run its code with the origin of ours.
if (origin !== 'null') throw new Error('this page runs only in an iframe with sandbox="allow-scripts"')

const meter = new ExecutionMeter()
const workerUrl = URL.createObjectURL(new Blob([document.getElementById('worker')!.textContent]))
let worker: Worker | null = null

/** To any origin: the sandbox cannot know that of its page, and says nothing secret. */
const report = (message: SandboxReport): void => parent.postMessage(message, '*')

function startTask(task: WorkerTask): void {
  worker = new Worker(workerUrl)
  worker.onmessage = ({ data }: MessageEvent<SandboxReport>) => {
    if (data.type !== 'progress') stopTask()
    if (data.type === 'shown') void showLab(task.code, '', data)
    else if (data.type === 'propertyBroken') void showLab(task.code, `swarm-lab=1&${data.link}`, data)
    else report(data)
  }
  worker.postMessage(task)
}

function stopTask(): void {
  worker?.terminate()
  worker = null
}

/** `link` names a run as share links do. */
async function showLab(code: string, link: string, result: SandboxReport): Promise<void> {
  try {
    await loadElement('swarm-lab')
    const lab = document.createElement('swarm-lab') as SwarmLab
    lab.runOn = 'off' // The sandbox cannot reach other peers.
    lab.lab = evaluateLab(code, meter)
    location.replace(`#${link}`)
    document.body.replaceChildren(lab)
    await lab.updateComplete
    adoptStyles(lab, hiddenSections)
    report(result)
  } catch (error) {
    reportError(error)
  }
}

const reportError = (error: unknown): void => report({ type: 'failed', problem: problemOf(error, meter) })

addEventListener('message', ({ source, data }: MessageEvent<SandboxCommand>) => {
  if (source !== parent) return
  stopTask()
  if (data.type === 'cancel') return
  document.documentElement.lang = data.language
  startTask({ task: data.type, code: data.code })
})
// A handler may fail only once the reader changes the run.
addEventListener('error', ({ error }) => error && reportError(error))
addEventListener('unhandledrejection', ({ reason }) => reportError(reason))

new ResizeObserver(() =>
  report({ type: 'height', height: Math.ceil(document.body.getBoundingClientRect().height) }),
).observe(document.body)
report({ type: 'ready' })
