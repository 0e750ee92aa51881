// Dependency rules between modules: the allowed imports as a table, and the property that checks them.

import { posix } from 'node:path'
import type { SourceFile, TidyRule } from './source-tree.ts'
import { isTypeScript, parseSource } from './typescript-parser.ts'

export interface CodeModule {
  readonly name: string
  /** A folder, a file or a pattern. The first matching entry decides. */
  readonly path: string | RegExp
  /** A pure module uses no packages except those listed, no clock, no randomness and no browser API. */
  readonly isPure?: true
  readonly mayImport: readonly string[]
  readonly packages?: readonly PackageKind[]
}

type PackageKind = keyof typeof packageKinds

/** Packages that only some modules may import. All others are free, except in pure modules. */
const packageKinds = {
  arithmetic: /^@noble\//,
  platform: /^(node:|libp2p$|@libp2p\/|@chainsafe\/|@multiformats\/|uint8array|it-|ws$|idb$|sirv$)/,
  elements: /^(lit$|lit\/|lit-|@lit\/)/,
} as const

/** Modules that most others build on. */
const base = ['core', 'algorithms', 'faults', 'trace', 'checkers'] as const
/** Built-in protocols see the framework only as a user's protocol does: `tabswarm/protocol` and `tabswarm/algorithms`. */
const publicApi = ['protocol entry', 'algorithms entry']
/** Files that test or present a protocol. State machines must not import them, because applications bundle those alone. */
const labContent =
  /^src\/protocols\/.*\b(lab|properties|mutants|scenarios|workload|diagram|display-names|request-forms|main-actions|exercises|paper-reproductions)(\.ts$|\/)/
/** Protocols that are built on another one, of which they import only the state machine and the names that readers see. */
const foundations: { readonly [protocol: string]: string } = {
  'distributed-transactions': 'raft',
  'lease-lock': 'raft',
}
/** Modules that elements and pages may use. */
const browser = [
  ...base,
  'simulator',
  'storage',
  'network',
  'lab',
  'services',
  'lab services',
  'activities',
  'activity definitions',
  'inspector',
  'locales',
  'diagrams',
  'diagram model',
] as const

const codeModules: readonly CodeModule[] = [
  { name: 'core', path: 'src/engine/core', isPure: true, mayImport: [] },
  { name: 'algorithms', path: 'src/algorithms', isPure: true, mayImport: ['core'], packages: ['arithmetic'] },
  { name: 'faults', path: 'src/engine/faults', isPure: true, mayImport: ['core', 'algorithms'] },
  { name: 'trace', path: 'src/engine/trace', isPure: true, mayImport: ['core', 'faults'] },
  { name: 'checkers', path: 'src/engine/checkers', isPure: true, mayImport: ['core', 'algorithms', 'faults', 'trace'] },
  { name: 'host', path: 'src/engine/host', isPure: true, mayImport: ['core', 'faults', 'trace'] },
  { name: 'simulator', path: 'src/engine/simulator', isPure: true, mayImport: ['core', 'faults', 'trace', 'host'] },
  { name: 'diagram model', path: 'src/diagrams/model', isPure: true, mayImport: [] },

  { name: 'lab', path: 'src/lab', mayImport: [...base, 'locales', 'host', 'simulator', 'diagram model'] },
  {
    name: 'protocol entry',
    path: 'src/protocol.ts',
    isPure: true,
    mayImport: [...base, 'locales', 'simulator', 'lab', 'diagram model'],
  },
  { name: 'algorithms entry', path: 'src/algorithms.ts', isPure: true, mayImport: ['algorithms'] },

  { name: 'assignment entry', path: 'src/assignment.ts', mayImport: ['assignments'] },
  { name: 'starter', path: 'src/assignments/*/starter.ts', mayImport: [] },
  {
    name: 'assignments',
    path: 'src/assignments',
    mayImport: [...base, 'simulator', 'lab', 'locales', ...publicApi, 'assignment entry'],
  },

  { name: 'view', path: 'src/protocols/*/view.ts', mayImport: [...publicApi, 'state machine'], packages: ['elements'] },
  { name: 'lab content', path: labContent, isPure: true, mayImport: [...publicApi, 'state machine', 'view'] },
  { name: 'state machine', path: 'src/protocols', isPure: true, mayImport: publicApi },
  { name: 'protocol template', path: 'src/cli/protocol-templates', isPure: true, mayImport: publicApi },

  { name: 'storage', path: 'src/storage', mayImport: ['core'], packages: ['platform', 'arithmetic'] },
  // The only part of the network that the build needs.
  {
    name: 'libp2p build data',
    path: /^src\/network\/transport\/libp2p\/internals\/(assumptions|trimmed-modules)\.ts$/,
    mayImport: [],
  },
  {
    name: 'network',
    path: 'src/network',
    mayImport: ['core', 'algorithms', 'faults', 'trace', 'host', 'storage'],
    packages: ['platform', 'arithmetic'],
  },
  // The only services that may import labs. Other services cannot import these, so applications bundle no lab code.
  {
    name: 'lab services',
    path: /^src\/services\/(classroom|live-lab)\//,
    mayImport: [
      'core',
      'algorithms',
      'diagram model',
      'faults',
      'trace',
      'storage',
      'network',
      'services',
      'lab',
      'locales',
      'activities',
      'activity definitions',
      'inspector',
    ],
  },
  // Tools and lessons read these, and must not load an activity's code with them.
  {
    name: 'activity definitions',
    path: /^src\/services\/(activities\/(catalog|groups-setting|lab-actions|public-actions|(.*\/)?definition)|voting\/limits)\.ts$/,
    mayImport: ['core', 'locales'],
  },
  // It labels windows and faults, so it needs a translator.
  {
    name: 'inspector',
    path: /^src\/services\/(inspector\/|page\/injected-faults\.ts)/,
    mayImport: ['core', 'network', 'services', 'locales'],
  },
  // They write captions, so they need a translator.
  {
    name: 'activities',
    path: /^src\/services\/(activities|challenges)\//,
    mayImport: [
      ...base,
      'storage',
      'network',
      'services',
      'state machine',
      'protocol options',
      'locales',
      'diagram model',
      'activity definitions',
      'inspector',
    ],
    packages: ['arithmetic'],
  },
  {
    name: 'protocol options',
    path: 'src/services/node/protocol-options.ts',
    isPure: true,
    mayImport: ['state machine'],
  },
  { name: 'epoch rules', path: 'src/services/replicated-state/history', isPure: true, mayImport: ['core'] },
  {
    name: 'services',
    path: 'src/services',
    mayImport: [
      'epoch rules',
      'core',
      'algorithms',
      'faults',
      'trace',
      'host',
      'storage',
      'network',
      'state machine',
      'protocol options',
      'activity definitions',
    ],
    packages: ['platform', 'arithmetic'],
  },
  {
    name: 'peer',
    path: 'src/server/peer',
    mayImport: ['core', 'storage', 'network', 'services'],
    packages: ['platform'],
  },
  { name: 'server', path: 'src/server', mayImport: ['core', 'network'], packages: ['platform', 'arithmetic'] },
  {
    name: 'tooling',
    path: 'src/tooling',
    mayImport: ['lab', 'assignments', 'cli', 'server', 'locales', 'libp2p build data', 'core', 'activity definitions'],
    packages: ['platform'],
  },
  {
    name: 'project template',
    path: 'src/cli/project-template',
    mayImport: ['protocol entry', 'elements', 'protocol template', 'server'],
  },
  {
    name: 'cli',
    path: 'src/cli',
    mayImport: ['locales', ...base, 'simulator', 'network', 'lab', 'assignments', 'server', 'peer', 'lab content'],
    packages: ['platform', 'arithmetic'],
  },
  { name: 'diagrams', path: 'src/diagrams', mayImport: ['core', 'locales', 'diagram model'], packages: ['elements'] },
  {
    name: 'list of labs',
    path: 'src/elements/lab/*-loaders.ts',
    mayImport: ['lab', 'lab content'],
  },
  { name: 'elements', path: 'src/elements', mayImport: [...browser, 'list of labs'], packages: ['elements'] },
  { name: 'locales', path: 'src/locales', mayImport: ['core'], packages: ['platform'] },
  { name: 'index', path: 'src/index.ts', mayImport: [...browser, 'elements'] },
  {
    name: 'site tooling',
    path: 'demo/tooling',
    mayImport: ['demo', 'elements', 'diagrams', 'locales', 'lab', 'assignments', 'tooling'],
    packages: ['platform'],
  },
  // Users copy these, so they reach the library only by its package name.
  { name: 'example kit', path: 'demo/examples/shared', mayImport: [] },
  { name: 'example app', path: 'demo/examples/*', mayImport: ['example kit'] },
  {
    name: 'demo',
    path: 'demo',
    mayImport: [...browser, 'assignments', 'elements', 'index', ...publicApi, 'lab content', 'list of labs'],
    packages: ['elements'],
  },
]

export function moduleOf(path: string): CodeModule | null {
  return codeModules.find(module => patternOf(module).test(path)) ?? null
}

export const importBoundaries: TidyRule = {
  sentence: 'every file imports only what the module table allows',
  violations: files => files.filter(belongsToModule).flatMap(brokenImports),
}

const belongsToModule = (file: SourceFile): boolean => isTypeScript(file) && /^(src|demo)\//.test(file.path)

function brokenImports(file: SourceFile): string[] {
  const module = moduleOf(file.path)
  if (!module) return [`${file.path} is in no module of the table`]
  return parseSource(file).imports.flatMap(specifier => {
    const problem = specifier.startsWith('.')
      ? problemWithFile(module, file.path, posix.join(posix.dirname(file.path), specifier))
      : problemWithPackage(module, specifier)
    return problem ? [`${file.path} imports ${specifier}: ${problem}`] : []
  })
}

function problemWithFile(module: CodeModule, from: string, target: string): string | null {
  const other = moduleOf(target.replace(/\?.*$/, ''))
  if (!other) return 'it is in no module of the table'
  const [protocol, imported] = [protocolOf(from), protocolOf(target)]
  if (protocol !== null && imported !== null && protocol !== imported)
    return foundations[protocol] === imported &&
      (other.name === 'state machine' || target.endsWith('/display-names.ts'))
      ? null
      : 'no protocol imports another'
  if (other !== module && !module.mayImport.includes(other.name)) return `${module.name} may not import ${other.name}`
  return null
}

function problemWithPackage(module: CodeModule, specifier: string): string | null {
  const kinds = Object.keys(packageKinds) as PackageKind[]
  const kind = kinds.find(kind => packageKinds[kind].test(specifier))
  if (kind) return module.packages?.includes(kind) ? null : `${module.name} may not import ${kind} packages`
  return module.isPure ? `${module.name} is pure and imports no packages` : null
}

const protocolOf = (path: string): string | null => path.match(/^src\/protocols\/(?!shared\/)([^/]+)\//)?.[1] ?? null

/** `*` stands for one path segment; a folder includes its subfolders. */
function patternOf({ path }: CodeModule): RegExp {
  if (path instanceof RegExp) return path
  const pattern = path.replaceAll('.', '\\.').replaceAll('*', '[^/]+')
  return new RegExp(path.endsWith('.ts') ? `^${pattern}$` : `^${pattern}/`)
}
