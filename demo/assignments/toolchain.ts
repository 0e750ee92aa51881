// The TypeScript compiler and the Python runtime. Both are large, so each loads on first use, and only once per page.

import { ProgramError } from '../../src/assignments/program.ts'
import { Lazy } from '../../src/elements/shared/lazy-loading.ts'
import { siteUrl } from '../../src/elements/shared/site-url.ts'
import { EventEmitter } from '../../src/network/base/async/event-emitter.ts'
import { Compiler } from '../playground/compiler/compiler.ts'
import { downloadPyodide } from './download-pyodide.ts'
import { type Extension, extensions } from './programming-languages.ts'
import type { PyodideFiles } from './sandbox/messages.ts'

export interface Solution {
  readonly extension: Extension
  readonly source: string
}

export const solutionBytesMax = 1 << 18

/** Reads the file that the user has chosen. Returns undefined if they chose none, and null if it cannot be a solution. */
export async function readSolutionFile(input: HTMLInputElement): Promise<Solution | null | undefined> {
  const [file] = input.files ?? []
  input.value = '' // Otherwise, choosing the same file again would do nothing.
  if (file === undefined) return undefined
  const extension = extensions.find(one => file.name.toLowerCase().endsWith(`.${one}`))
  const text = extension === undefined || file.size > solutionBytesMax ? null : await file.text().catch(() => null)
  return text === null ? null : { extension: extension!, source: text.replace(/\r\n?/g, '\n') }
}

export class CompilerStoppedError extends Error {
  override readonly name = 'CompilerStoppedError'
}

let sharedCompiler: Compiler | undefined
export const compiler = (): Compiler => (sharedCompiler ??= new Compiler())

/** Returns what the sandbox loads. Throws `ProgramError` for a syntax error in TypeScript. */
export async function compile({ extension, source }: Solution): Promise<string> {
  if (extension === 'py') return source
  const result = await compiler().call('compileSolution', source)
  if (result === undefined) throw new CompilerStoppedError('the compiler crashed or timed out')
  if (typeof result === 'string') return result
  throw new ProgramError(result.kind, result.message, result.line)
}

const downloads = new EventEmitter<{ progress: number | null }>()

/** The listener gets the fraction of Pyodide that has arrived, and then null. */
export const onPythonDownload = (listener: (fraction: number | null) => void) => downloads.on('progress', listener)

const pyodide = new Lazy(async () => {
  let isDownloading = true
  downloads.emit('progress', 0)
  try {
    return await downloadPyodide(siteUrl('pyodide/')!, done => isDownloading && downloads.emit('progress', done))
  } finally {
    isDownloading = false
    downloads.emit('progress', null)
  }
})

/** What a new worker needs in order to run this language. */
export const runtimeFor = async (extension: Extension): Promise<PyodideFiles | null> =>
  extension === 'py' ? await pyodide.load() : null
