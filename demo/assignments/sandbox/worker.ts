// Runs a solution in a worker inside the sandbox. It returns recordings to the grader, and single steps to a live node.

import { assignmentLoaders } from '../../../src/assignments/catalog.ts'
import type { Assignment } from '../../../src/assignments/define-assignment.ts'
import { LiveNodes } from '../../../src/assignments/live/live-protocol.ts'
import { performTask } from '../../../src/assignments/perform-task.ts'
import { clipText, type Program, ProgramError } from '../../../src/assignments/program.ts'
import { loadPython, pyodideOptions } from '../../../src/assignments/python/runtime.ts'
import { loadTypeScript } from '../../../src/assignments/typescript/runtime.ts'
import type { Call, PyodideFiles, SandboxReport } from './messages.ts'

const heartbeatIntervalMs = 1_000

const report = (message: SandboxReport): void => postMessage(message)

let loadProgram: (code: string) => Program = loadTypeScript
let loaded: { readonly assignment: Assignment; readonly program: Program }
const liveNodes = new LiveNodes()

/** Pyodide needs a base URL for its files. Nothing is ever requested from it. */
const indexURL = 'https://pyodide.invalid/'

/** Starts Pyodide from files in memory, because the sandbox's policy blocks every request. Returns a solution loader. */
async function startPython(files: PyodideFiles): Promise<(source: string) => Program> {
  globalThis.fetch = async url => {
    const content = files[String(url).slice(indexURL.length)]
    if (content === undefined) throw new TypeError('The sandbox has no network access.')
    return new Response(content, { headers: { 'content-type': 'application/wasm' } }) // Only the .wasm file's type matters.
  }
  const importFile = (name: string) =>
    import(URL.createObjectURL(new Blob([files[name]!], { type: 'text/javascript' })))
  const [{ loadPyodide }, { default: createPyodideModule }] = await Promise.all([
    importFile('pyodide.mjs'),
    importFile('pyodide.asm.mjs'),
  ])
  const pyodide = await loadPyodide({ ...pyodideOptions, indexURL, createPyodideModule })
  return source => loadPython(pyodide, source)
}

async function answer(call: Call): Promise<unknown> {
  if (call.type === 'perform') return performTask(loaded.assignment, loaded.program, call.task)
  if (call.type === 'step') return liveNodes.run(loaded.program, call.node, call.inputs)
  if (call.type === 'load') {
    const { default: assignment } = await assignmentLoaders[call.assignment]!()
    loaded = { assignment, program: withHeartbeats(loadProgram(call.code)) }
  } else if (call.pyodide !== null) {
    loadProgram = await startPython(call.pyodide)
  }
  return null
}

/** A task can take minutes on a slow device, so the page times out only when a single handler is stuck. */
function withHeartbeats(program: Program): Program {
  let lastBeatMs = performance.now()
  return {
    createNode() {
      const node = program.createNode()
      return {
        step(input) {
          if (performance.now() - lastBeatMs > heartbeatIntervalMs) {
            lastBeatMs = performance.now()
            report({ type: 'heartbeat' })
          }
          return node.step(input)
        },
        inspect: () => node.inspect(),
        dispose: () => node.dispose?.(),
      }
    },
  }
}

addEventListener('message', async ({ data }: MessageEvent<Call & { readonly id: number }>) => {
  const { id } = data
  try {
    report({ type: 'returned', id, value: await answer(data) })
  } catch (error) {
    if (error instanceof ProgramError) report({ type: 'rejected', id, failure: error.failure })
    else report({ type: 'crashed', id, message: clipText(String(error), 1_000) })
  }
})
