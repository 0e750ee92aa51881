// Parses a TypeScript file into its imports, and its code without comments and strings.

import { type ESTree, parseSync, Visitor } from 'vite'
import type { SourceFile } from './source-tree.ts'

export interface ParsedSource {
  /** Specifiers of imports, exports, import types, dynamic imports, globs and workers. */
  readonly imports: readonly string[]
  /** The imports that are evaluated before the file itself: static ones, except `import type` and `export type`. */
  readonly runtimeImports: readonly string[]
  /** The text with comments, strings and regular expressions replaced by spaces; line numbers stay the same. */
  readonly bare: string
}

const read = new WeakMap<SourceFile, ParsedSource>()

export function parseSource(file: SourceFile): ParsedSource {
  const known = read.get(file)
  if (known) return known
  const code = parse(file)
  read.set(file, code)
  return code
}

function parse({ path, text }: SourceFile): ParsedSource {
  const { program, comments, errors } = parseSync(path, text)
  if (errors.length > 0) throw new SyntaxError(`${path}: ${errors[0]!.message}`)
  const imports: string[] = []
  const blanks: { start: number; end: number }[] = [...comments]
  const name = (source: ESTree.Node | null): void => {
    if (source?.type === 'Literal' && typeof source.value === 'string') imports.push(source.value)
    if (source?.type === 'ArrayExpression') source.elements.forEach(name)
  }
  new Visitor({
    ImportDeclaration: node => name(node.source),
    ExportNamedDeclaration: node => name(node.source),
    ExportAllDeclaration: node => name(node.source),
    ImportExpression: node => name(node.source),
    TSImportType: node => name(node.source),
    CallExpression: node => {
      if (text.slice(node.callee.start, node.callee.end) === 'import.meta.glob') name(node.arguments[0] ?? null)
    },
    NewExpression: node => {
      const [address, base] = node.arguments
      if (base && text.slice(base.start, base.end) === 'import.meta.url') name(address ?? null)
    },
    Literal: node => {
      if (typeof node.value === 'string' || 'regex' in node) blanks.push(node)
    },
    TemplateElement: node => blanks.push(node),
  }).visit(program)
  return { imports, runtimeImports: program.body.flatMap(runtimeImportOf), bare: blankOut(text, blanks) }
}

/** With `verbatimModuleSyntax`, `import { type A }` still loads its module. */
function runtimeImportOf(statement: ESTree.Node): string[] {
  switch (statement.type) {
    case 'ImportDeclaration':
      return statement.importKind === 'type' ? [] : [statement.source.value]
    case 'ExportNamedDeclaration':
    case 'ExportAllDeclaration':
      return statement.exportKind === 'type' || !statement.source ? [] : [statement.source.value]
    default:
      return []
  }
}

function blankOut(text: string, ranges: readonly { start: number; end: number }[]): string {
  const characters = text.split('')
  for (const { start, end } of ranges) {
    for (let at = start; at < end; at++) if (characters[at] !== '\n') characters[at] = ' '
  }
  return characters.join('')
}

export const isTypeScript = ({ path }: SourceFile): boolean => /\.tsx?$/.test(path)

/** Reports every match outside comments and strings, with its line number. The patterns must be global. */
export function forbiddenCodeIn(
  file: SourceFile,
  patterns: readonly { readonly pattern: RegExp; readonly reason: string }[],
): string[] {
  const { bare } = parseSource(file)
  return patterns.flatMap(({ pattern, reason }) =>
    [...bare.matchAll(pattern)].map(({ 0: found, index }) => `${file.path}:${lineOf(bare, index)} ${found}: ${reason}`),
  )
}

const lineOf = (text: string, index: number): number => text.slice(0, index).split('\n').length
