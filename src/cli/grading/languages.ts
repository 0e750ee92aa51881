// The languages of solutions. Each needs a large optional package, which is loaded only when a solution uses it.

import { createRequire } from 'node:module'
import { extname } from 'node:path'
import type { Program } from '../../assignments/program.ts'
import { BadArgument } from '../arguments.ts'

export const extensions = { typescript: '.ts', python: '.py' } as const
export type Language = keyof typeof extensions
export const languages = Object.keys(extensions) as readonly Language[]

/**
 * TypeScript 7 lacks the JavaScript API that instruments a solution. package.json accepts any version of both packages,
 * because a conflict would also stop projects that never grade anything from installing Tabswarm.
 */
const packages = {
  typescript: { name: 'typescript', major: 6 },
  python: { name: 'pyodide', major: 314 },
} as const

export function languageOf(path: string): Language {
  const language = languages.find(language => extensions[language] === extname(path))
  if (language === undefined) throw new BadArgument('FILE', `expected a .ts or .py file, got '${path}'`)
  return language
}

/** Throws an error that says what to install. */
export function requirePackageFor(language: Language): void {
  const { name, major } = packages[language]
  const version = installedVersion(name)
  if (version?.startsWith(`${major}.`)) return
  const found = version === null ? 'which is not installed' : `but ${version} is installed`
  const problem = `grading a ${extensions[language]} file needs version ${major} of ${name}, ${found}`
  throw new BadArgument('FILE', `${problem}. Run: npm install ${name}@${major}`)
}

function installedVersion(name: string): string | null {
  try {
    return createRequire(import.meta.url)(`${name}/package.json`).version
  } catch {
    return null
  }
}

/** Returns a function that loads a solution, and throws `ProgramError` for a syntax error. */
export async function startRuntime(language: Language): Promise<(source: string) => Program> {
  if (language === 'python') {
    const { loadPyodide } = await import('pyodide')
    const { loadPython, pyodideOptions } = await import('../../assignments/python/runtime.ts')
    const pyodide = await loadPyodide(pyodideOptions)
    // The first call also sets up the interpreter, which should not count toward a solution's time limit.
    loadPython(pyodide, '')
    return source => loadPython(pyodide, source)
  }
  const { compileTypeScript } = await import('../../assignments/typescript/compile.ts')
  const { loadTypeScript } = await import('../../assignments/typescript/runtime.ts')
  return source => loadTypeScript(compileTypeScript(source))
}
