// Describes the public API in Markdown: the declarations that the package publishes, its elements and its labs.

import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { join, posix } from 'node:path'
import type { Lab } from '../../../src/lab/define-lab.ts'
import { bundleTypes } from '../../../src/tooling/bundle-types.ts'
import { labNames } from '../../../src/tooling/lab-names.ts'
import { analyzeElements } from '../../../src/tooling/manifest/custom-elements-manifest.ts'
import { PublishedDeclarations } from './declarations.ts'

const root = join(import.meta.dirname, '../../..')
const labsSubpath = './protocols/*'

const introduction = `# Public API

\`npm run api-report\` generates this file. Before you commit a change to it, check the change against the
[compatibility policy](../../../demo/docs/pages/compatibility.md).`

/** Builds the declarations as `npm run build` does, and throws if they do not compile. */
export async function apiReport(): Promise<string> {
  // Inside the repository, so that the declarations find the types of yjs and libp2p.
  mkdirSync(join(root, 'test-results'), { recursive: true })
  const folder = mkdtempSync(join(root, 'test-results/api-report-'))
  try {
    await bundleTypes(folder, ['--noCheck', '--outDir', join(folder, 'declarations')])
    return `${(await sectionsOf(folder)).join('\n\n')}\n`
  } finally {
    rmSync(folder, { recursive: true })
  }
}

async function sectionsOf(distFolder: string): Promise<string[]> {
  const exports: Record<string, { types?: string }> = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  ).exports
  const fileOf = (subpath: string) => join(distFolder, posix.relative('dist', exports[subpath]!.types!))
  const fileOfLab = (name: string) => fileOf(labsSubpath).replace('*', name)
  const subpaths = Object.keys(exports).filter(subpath => exports[subpath]!.types && subpath !== labsSubpath)
  const declarations = new PublishedDeclarations(distFolder, [...subpaths.map(fileOf), ...labNames().map(fileOfLab)])
  const errors = declarations.errors()
  if (errors.length > 0) throw new Error(`The published declarations do not compile:\n${errors.join('\n')}`)

  return [
    introduction,
    ...subpaths.flatMap(subpath => {
      const entryPoint = posix.join('tabswarm', subpath)
      return [`## \`${entryPoint}\``, codeBlock(declarations.printEntryPoint(entryPoint, fileOf(subpath)))]
    }),
    '## Types that are not exported',
    'The declarations above mention these types. Their shapes are part of the API, but their names are not.',
    codeBlock(declarations.printUnexported()),
    ...elementSections(),
    '## Labs',
    ...(await Promise.all(
      labNames().map(name => labSection(name, declarations.printFieldsOfDefault(fileOfLab(name), 'defaultOptions'))),
    )),
  ]
}

function elementSections(): string[] {
  const elements = analyzeElements().sort((a, b) => (a.tagName! < b.tagName! ? -1 : 1))
  return [
    '## Elements',
    list('CSS property', namesOf(elements[0]!.cssProperties)).join('\n'),
    ...elements.map(({ tagName, attributes, members, events, slots, cssParts }) =>
      [
        `### \`<${tagName}>\`\n`,
        ...list('attribute', namesOf(attributes)),
        ...list('property', namesOf(members?.filter(({ kind }) => kind === 'field'))),
        ...list('method', namesOf(members?.filter(({ kind }) => kind === 'method'))),
        ...list('event', namesOf(events)),
        ...list('slot', namesOf(slots)),
        ...list('part', namesOf(cssParts)),
      ].join('\n'),
    ),
  ]
}

/** A lab's messages, node state and decisions are left out, because they change whenever its code does. */
async function labSection(name: string, options: readonly string[]): Promise<string> {
  const module: { readonly default: Lab } = await import(`../../../src/protocols/${name}/lab.ts`)
  const lab = module.default
  return [
    `### \`tabswarm/protocols/${name}\`\n`,
    ...list('export', Object.keys(module)),
    ...list('option', options),
    ...list('request', Object.keys(lab.protocol().schema.requests)),
    ...list('scenario', namesOf(lab.scenarios)),
    ...list('mutant', namesOf(lab.mutants)),
  ].join('\n')
}

const namesOf = (items: readonly { readonly name: string }[] = []): string[] =>
  items.map(({ name }) => name || '(default)')

const list = (kind: string, items: readonly string[]): string[] => items.toSorted().map(item => `- ${kind} \`${item}\``)

const codeBlock = (declarations: readonly string[]): string => `\`\`\`ts\n${declarations.join('\n\n')}\n\`\`\``
