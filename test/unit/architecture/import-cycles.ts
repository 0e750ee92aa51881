// Finds runtime import cycles in src and demo. In a cycle, one module runs before its imports are initialized, so
// whether it works depends on which file is loaded first. Biome's `noImportCycles` would also report dynamic imports,
// which have no such problem.

import { posix } from 'node:path'
import type { SourceFile } from './source-tree.ts'
import { isTypeScript, parseSource } from './typescript-parser.ts'

/** Returns one cycle for each import that leads back to a file on the path of a depth-first search. */
export function importCycles(files: readonly SourceFile[]): string[] {
  const modules = files.filter(file => isTypeScript(file) && /^(src|demo)\//.test(file.path))
  const unvisited = new Map(modules.map(file => [file.path, file]))
  const visit = (path: string, importers: readonly string[]): string[] => {
    if (importers.includes(path)) return [[...importers.slice(importers.indexOf(path)), path].join(' -> ')]
    const file = unvisited.get(path)
    if (!file) return []
    unvisited.delete(path)
    return parseSource(file)
      .runtimeImports.filter(specifier => specifier.startsWith('.'))
      .flatMap(specifier => visit(posix.join(posix.dirname(path), specifier), [...importers, path]))
  }
  return modules.flatMap(({ path }) => visit(path, []))
}
