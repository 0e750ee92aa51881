// `tabswarm new`: creates a protocol that passes its tests at once: a folder of this repository, or a project of its own.

import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { BadArgument } from '../arguments.ts'
import type { Command } from '../command-definition.ts'
import { copyPackageIfUnpublished, projectFiles } from '../new-project.ts'
import { moduleExtension, protocolsFolderUrl } from '../protocol-loader.ts'
import {
  readTemplate,
  renameTemplate,
  type TemplateFiles,
  toCamelCase,
  toPascalCase,
  writeFiles,
} from '../template-files.ts'

const nameLengthMax = 40

export const newProtocol: Command = {
  name: 'new',
  description: 'Creates a protocol that passes its tests at once, to begin from.',
  positionalsUsage: 'NAME',
  options: {
    calls: { description: 'Begins with calls between nodes, which are answered once or time out, not with messages.' },
  },

  async run(args, io) {
    const name = args.onlyPositional('NAME')
    if (name.length > nameLengthMax || !/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(name)) {
      throw new BadArgument('NAME', `expected at most ${nameLengthMax} small letters, digits and dashes, got '${name}'`)
    }
    if (isReservedName(name)) throw new BadArgument('NAME', `'${name}' is a word of the language`)
    const isCheckout = moduleExtension === '.ts'
    const folder = isCheckout ? fileURLToPath(new URL(name, protocolsFolderUrl)) : resolve(name)
    if (existsSync(folder)) throw new BadArgument('NAME', `'${name}' exists already`)
    // The second template has only the files in which it differs from the first.
    const protocol = {
      ...readTemplate('protocol-templates/messages'),
      ...(args.has('calls') ? readTemplate('protocol-templates/calls') : {}),
    }
    assertNameIsFree(name, protocol)
    if (isCheckout) createFolder(folder, name, protocol)
    else {
      writeFiles(folder, renameTemplate(projectFiles(protocol), name))
      copyPackageIfUnpublished(folder)
    }
    const nextStep = isCheckout
      ? `Begin with its README; then: npx vitest run test/unit/protocols/${name}`
      : `cd ${name} && npm install && npm start`
    io.writeOutput(args.has('json') ? JSON.stringify({ name, folder }) : `${folder}\n${nextStep}`)
    return 0
  },
}

function createFolder(folder: string, name: string, template: TemplateFiles): void {
  const files = Object.entries(template).map(([path, text]) => [path, text.replaceAll("'../../../", "'../../")])
  writeFiles(folder, renameTemplate(Object.fromEntries(files), name))
  // Another name sorts elsewhere among the imports, and makes other lines too long.
  formatFolder(folder)
  writeFiles(fileURLToPath(new URL(`../../test/unit/protocols/${name}`, protocolsFolderUrl)), {
    'contract.test.ts': contractTestOf(name),
  })
}

export const contractTestOf = (name: string): string => `// The acceptance suite of every protocol.

import { describeContract } from '../protocol-suite.ts'

describeContract('${name}')
`

function assertNameIsFree(name: string, template: TemplateFiles): void {
  const code = Object.entries(template).flatMap(([path, text]) => (path.endsWith('.ts') ? identifiersIn(text) : []))
  if (code.includes(toCamelCase(name)) || code.includes(toPascalCase(name)))
    throw new BadArgument('NAME', `'${name}' is a word of the code that it would begin from`)
}

/** All identifiers, without comments and strings. */
const identifiersIn = (code: string): readonly string[] =>
  code.replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*|'[^'\n]*'/g, '').match(/\w+/g) ?? []

const isReservedName = (name: string): boolean =>
  reservedWords.has(toCamelCase(name)) || toCamelCase(name) in globalThis || toPascalCase(name) in globalThis

/** As the name of a function they would not parse. */
const reservedWords = new Set(
  (
    'break case catch class const continue debugger default delete do else enum export extends false finally for ' +
    'function if implements import in instanceof interface let new null package private protected public return ' +
    'static super switch this throw true try typeof var void while with yield await arguments eval'
  ).split(' '),
)

/** Formats generated files like the rest of the checkout. */
function formatFolder(folder: string): void {
  const biome = createRequire(import.meta.url).resolve('@biomejs/biome/bin/biome')
  const repositoryRoot = fileURLToPath(new URL('../../', protocolsFolderUrl))
  execFileSync(process.execPath, [biome, 'check', '--write', folder], { cwd: repositoryRoot })
}
