// Finds an assignment by its name or by the path of an instructor's module, and the starter code of a built-in one.

import { existsSync, readFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { assignmentLoaders } from '../../assignments/catalog.ts'
import type { Assignment } from '../../assignments/define-assignment.ts'
import { toError } from '../../engine/core/to-error.ts'
import { BadArgument } from '../arguments.ts'
import { sourceFolder } from '../template-files.ts'
import { extensions, type Language } from './languages.ts'

const isBuiltIn = (name: string): boolean => Object.hasOwn(assignmentLoaders, name)
const builtInNames = (): string => Object.keys(assignmentLoaders).join(', ')

export async function loadAssignment(nameOrPath: string): Promise<Assignment> {
  if (isBuiltIn(nameOrPath)) return (await assignmentLoaders[nameOrPath]!()).default
  if (!existsSync(nameOrPath))
    throw new BadArgument('ASSIGNMENT', `expected one of ${builtInNames()} or a module's path, got '${nameOrPath}'`)
  const module = await import(pathToFileURL(nameOrPath).href).catch(cause => {
    const error: NodeJS.ErrnoException = toError(cause)
    const reason =
      error.code === 'ERR_UNKNOWN_FILE_EXTENSION'
        ? 'expected JavaScript, or TypeScript with Node.js 22.18 or later'
        : error.message
    throw new BadArgument('ASSIGNMENT', `cannot load '${nameOrPath}': ${reason}`)
  })
  if (Array.isArray(module.default?.stages)) return module.default
  throw new BadArgument('ASSIGNMENT', `expected '${nameOrPath}' to export default defineAssignment({ … })`)
}

export function readStarter(name: string, language: Language): string {
  if (!isBuiltIn(name)) throw new BadArgument('ASSIGNMENT', `expected one of ${builtInNames()}, got '${name}'`)
  return readFileSync(`${sourceFolder}../assignments/${name}/starter${extensions[language]}`, 'utf8')
}
