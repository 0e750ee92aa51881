// Finds every built-in wire format in the source. A list kept by hand would miss new ones, and most schemas are not
// exported, so this loads a copy of the code in which each module hands over its declarations.

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'rolldown'
import ts from 'typescript'
import { isRecord, type Schema } from '../../../src/engine/core/schema.ts'
import { fingerprint, isSchema } from './fingerprint.ts'

const root = join(import.meta.dirname, '../../..')
const sources = join(root, 'src')
const searchedFiles = /^(network|services)\/.*(?<!worker)\.ts$|^protocols\/.*\/(protocol|schemas)\.ts$/
/** Calls that pair a name with schemas. */
const openers = /(^|\.)(channel|records|record|RoomGroup|OwnerRecord|signedFormat)$/

/** What a module hands over. A part that refers to a local variable throws. */
interface Declaration {
  readonly file: string
  readonly name: string
  readonly kind: 'constant' | 'call' | 'saved'
  readonly parts: Readonly<Record<string, () => unknown>>
}

/** Returns fingerprints by where they were found. The parameters let a test try out changes to a few files in `src`. */
export async function collectWireFormats(
  files = filesWithFormats(),
  edit = (_file: string, source: string) => source,
): Promise<Record<string, string>> {
  const declarations = await loadDeclarations(files, edit)
  const found = declarations.map(declaration => ({ ...declaration, value: evaluate(declaration) }))
  // A schema that is part of another one, or of a saved format, needs no entry. Extracting one is then not a change.
  const nested = new Set<unknown>()
  let current: unknown
  for (const schema of new Set(found.map(({ value }) => value).filter(isSchema))) {
    const { write } = schema
    const spy: Schema<unknown>['write'] = (value, to) => {
      if (schema !== current) nested.add(schema)
      write(value, to)
    }
    Object.assign(schema, { write: spy })
  }
  const hashes = new Map<unknown, string>()
  for (current of new Set(found.map(({ value }) => value)))
    if (current !== null) hashes.set(current, fingerprint(current))
  const formats: Record<string, string> = {}
  for (const { file, name, kind, value } of found) {
    const hash = hashes.get(value)
    if (hash === undefined || kind === 'saved' || nested.has(value) || Object.values(formats).includes(hash)) continue
    formats[`${file} ${name}` in formats ? `${file} ${name} ${hash}` : `${file} ${name}`] = hash
  }
  return formats
}

/** Returns null unless the declaration describes a format. */
function evaluate({ file, name, kind, parts }: Declaration): unknown {
  const values = Object.entries(parts).flatMap(([key, read]) => {
    try {
      return [[key, read()] as const]
    } catch {
      return []
    }
  })
  if (kind !== 'constant') {
    const known = values.filter(([, value]) => typeof value === 'string' || isSchema(value) || isChannelOptions(value))
    return known.length > 0 ? Object.fromEntries(known) : null
  }
  const value = values[0]?.[1]
  if (file.startsWith('protocols/')) return [value, isRecord(value) && value.schema].find(isProtocolSchema) ?? null
  const isName = typeof value === 'string' && /(ChannelName|Topic|Protocol)$/.test(name)
  return isName || isSchema(value) || isChannelOptions(value) ? value : null
}

const isChannelOptions = (value: unknown): boolean =>
  isRecord(value) && [value.message, value.request, value.response].some(isSchema)

/** All of it travels, because nodes send their logs to observers. */
const isProtocolSchema = (value: unknown): boolean => isRecord(value) && 'messages' in value && isSchema(value.durable)

const filesWithFormats = (): string[] =>
  readdirSync(sources, { recursive: true, encoding: 'utf8' })
    .filter(file => searchedFiles.test(file))
    .filter(file => /schema|channel|records|protocol/i.test(readFileSync(join(sources, file), 'utf8')))
    .sort()

async function loadDeclarations(
  files: readonly string[],
  edit: (file: string, source: string) => string,
): Promise<Declaration[]> {
  mkdirSync(join(root, 'test-results'), { recursive: true })
  const folder = mkdtempSync(join(root, 'test-results/wire-format-')) // From here, Node finds the packages.
  const entry = [
    ...files.map((file, index) => `import { $declarations as $${index} } from ${JSON.stringify(join(sources, file))}`),
    `export default [${files.map((_, index) => `...$${index}`)}]`,
  ]
  try {
    await build({
      input: '\0entry',
      logLevel: 'silent',
      external: /^[^./\0]/,
      output: { dir: folder, entryFileNames: 'entry.js' },
      plugins: [
        {
          name: 'hand-over-declarations',
          resolveId: id => (id === '\0entry' ? id : null),
          load(id) {
            if (id === '\0entry') return entry.join('\n')
            const file = id.slice(sources.length + 1)
            const source = edit(file, readFileSync(id, 'utf8'))
            return files.includes(file)
              ? `${source}\nexport const $declarations = [${declarationsIn(file, source)}]`
              : source
          },
        },
      ],
    })
    return (await import(/* @vite-ignore */ pathToFileURL(join(folder, 'entry.js')).href)).default
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Returns the source code of a `Declaration` for each top-level constant, and for each call that opens a channel or topic. */
function declarationsIn(file: string, source: string): string[] {
  const tree = ts.createSourceFile(file, source, ts.ScriptTarget.Latest)
  const declarations: string[] = []
  const add = (kind: Declaration['kind'], name: string, parts: readonly (readonly [key: string, code: string])[]) => {
    const readers = parts.filter(([, code]) => !/\b(this|await|super)\b|=>/.test(code))
    const fields = readers.map(([key, code]) => `${JSON.stringify(key)}: () => (${code})`)
    declarations.push(`{ ...${JSON.stringify({ file, name, kind })}, parts: { ${fields} } }`)
  }
  const partsOf = (argument: ts.Expression, index: number): [string, string][] => {
    if (ts.isTemplateExpression(argument)) {
      const pattern = [argument.head, ...argument.templateSpans.map(({ literal }) => literal)].map(({ text }) => text)
      return [[`${index}`, JSON.stringify(pattern.join('*'))]]
    }
    if (!ts.isObjectLiteralExpression(argument)) return [[`${index}`, argument.getText(tree)]]
    return argument.properties.flatMap((property): [string, string][] => {
      if (ts.isSpreadAssignment(property)) return [['...', property.expression.getText(tree)]]
      const key = property.name.getText(tree)
      if (!['message', 'request', 'response'].includes(key)) return []
      return [[key, ts.isPropertyAssignment(property) ? property.initializer.getText(tree) : key]]
    })
  }
  const visit = (node: ts.Node): void => {
    if ((ts.isCallExpression(node) || ts.isNewExpression(node)) && node.arguments !== undefined) {
      const callee = node.expression.getText(tree)
      const parts = () => node.arguments!.flatMap(partsOf)
      const name = node.arguments.find(argument => argument.getText(tree) !== 'room')?.getText(tree)
      if (callee === 'SavedFormat') add('saved', callee, parts())
      else if (openers.test(callee) && callee !== 'record') add('call', `${callee.split('.').at(-1)}(${name})`, parts())
    }
    node.forEachChild(visit)
  }
  for (const statement of tree.statements.filter(ts.isVariableStatement))
    for (const { name } of statement.declarationList.declarations)
      if (ts.isIdentifier(name))
        add(/^(saved|stored)[A-Z]/.test(name.text) ? 'saved' : 'constant', name.text, [['value', name.text]])
  if (!file.startsWith('protocols/')) visit(tree)
  return declarations
}
