// Decides how the site's code is split into files, and requests those files early. Left alone, the bundler makes a file
// for every combination of importers: the home page would need a hundred, each found only after its importer arrived.

import { basename, join, posix } from 'node:path'
import { type ESTree, normalizePath, type Plugin, parseSync, type Rolldown, Visitor } from 'vite'

const moduleAt = (path: string): string => normalizePath(join(import.meta.dirname, '../..', path))

/** What the home page runs before its peers are connected. Everything else here is derived from these modules' imports. */
const roots = {
  page: moduleAt('demo/home/front-page.ts'),
  activity: moduleAt('src/elements/activities/gossip/swarm-gossip.ts'),
  model: moduleAt('src/services/activities/gossip/gossip-model.ts'),
  invite: moduleAt('src/elements/activities/frame/swarm-invite.ts'),
  swarm: moduleAt('src/services/page/swarm.ts'),
  network: moduleAt('src/services/join-room.ts'),
}

/** What a page runs to meet its peers at a relay, also without a direct connection. Each is imported on demand. */
const relayedRoomModules = [
  'src/network/app/join/join-room.ts',
  'src/services/join-room.ts',
  'src/network/connections/relay-signaling.ts',
  'src/network/discovery/encrypted.ts',
  'src/network/transport/noise/tunnel-handshake.ts',
].map(moduleAt)

/** What a student runs before being in a class. */
const studentModules = [
  ...relayedRoomModules,
  moduleAt('src/elements/classroom/swarm-classroom.ts'),
  moduleAt('src/elements/classroom/swarm-class-student.ts'),
  moduleAt('src/network/app/join/ownership.ts'),
]

/** What Notes runs before it shows a shared note. CodeMirror comes last, so that the page joins the room while it downloads. */
const sharedNoteModules = [
  moduleAt('src/elements/documents/editor/swarm-editor.ts'),
  moduleAt('src/elements/documents/reference-counted-documents.ts'),
  ...relayedRoomModules,
  moduleAt('src/elements/documents/editor/codemirror-editor.ts'),
]

const elementLoaders = moduleAt('src/elements/element-loaders.ts')
const roomClasses = ['src/network/room/room.ts', 'src/network/app/subroom/subroom.ts'].map(moduleAt)

/** These only re-export, and the bundler skips whatever an importer does not use. */
const barrels = [moduleAt('src/protocol.ts'), moduleAt('src/algorithms.ts')]

type Graph = Pick<Rolldown.PluginContext, 'getModuleInfo'>
type ModuleTest = (id: string) => boolean

/**
 * The shared chunks, from the bottom up. Each also takes the dependencies that no earlier one has claimed, so it imports
 * only earlier ones. The order keeps network code away from labs, lab code away from rooms, and Lit out of the library.
 */
const layers = [
  'loader',
  'autoloader',
  'core',
  'locales',
  'elements',
  'host',
  'crypto',
  'room',
  'join-room',
  'encryption',
  'lab',
  'page-room',
  'activity',
  'swarm',
  'used-by-student',
  'student',
] as const
type Layer = (typeof layers)[number]

/** A module belongs to the first layer in which it passes a test. */
function layerTests(graph: Graph): Readonly<Record<Layer, readonly ModuleTest[]>> {
  const importsOf = (id: string) => (barrels.includes(id) ? [] : graph.getModuleInfo(id)!.importedIds)
  const importedBy = (...ids: string[]) => reachableFrom(ids, importsOf)
  const firstPaint = importedBy(roots.page, roots.activity, roots.invite)
  const network = importedBy(roots.network)
  const home = importedBy(...Object.values(roots))
  const elements = graph.getModuleInfo(elementLoaders)!.dynamicallyImportedIds
  const loadsRoom = (id: string) => roomClasses.some(room => importedBy(id).has(room))
  const beforeJoining = importedBy(roots.page, ...elements.filter(id => !loadsRoom(id)))
  const student = [...importedBy(...studentModules)].filter(id => id.includes('/classroom/'))
  const usedByStudent = new Set(student.flatMap(importsOf).filter(id => !student.includes(id)))

  const anywhere = (pattern: RegExp) => (id: string) => pattern.test(id)
  const atHome = (pattern: RegExp) => (id: string) => home.has(id) && pattern.test(id)
  const needs = (id: string, pattern: RegExp) => [...importedBy(id)].some(one => pattern.test(one))
  return {
    loader: [anywhere(/preload-helper|element-loaders|registered-labs|reserved-space|page-room-options\.ts/)],
    // It has a side effect, so it cannot share a chunk.
    autoloader: [anywhere(/src\/elements\/autoloader\.ts/)],
    core: [
      anywhere(/src\/engine\/core\/|src\/services\/page\/(page-link|web-storage|person)\.ts/),
      // An element needs only its error class, and must not load the crypto layer for that before it starts.
      anywhere(/src\/storage\/storage\.ts/),
      // Subrooms share it with the simulator.
      anywhere(/src\/engine\/faults\/network-conditions\.ts/),
      // The few small parts of the network layer that elements need for their first paint.
      id => network.has(id) && beforeJoining.has(id) && !needs(id, /node_modules|src\/storage/),
    ],
    locales: [anywhere(/src\/locales\/[\w-]+\.ts|demo\/shared\/page-language\.ts/)],
    elements: [
      anywhere(/node_modules\/@?lit|src\/lab\/catalog\.ts|src\/elements\/embed\/embed-button\.ts/),
      anywhere(/src\/elements\/shared\/(base-styles|lazy-loading|[\w-]+-controller)\.ts/),
      atHome(/src\/(diagrams|lab|elements\/lab)\/|src\/elements\/shared\/(?!qr-code)|demo\/shared\/.*\.ts/),
    ],
    host: [
      anywhere(/src\/engine\/(faults\/|host\/|trace\/(event-listeners|node-replayer))/),
      atHome(/src\/protocols\//),
    ],
    crypto: [atHome(/@noble\/(hashes|curves\/ed25519)|src\/(algorithms\/crypto|storage)\//)],
    // A document without peers still has a room.
    room: [
      id => network.has(id) && !id.includes('node_modules') && !needs(id, /node_modules\/@?libp2p/),
      anywhere(/src\/network\/app\/subroom\//),
    ],
    'join-room': [id => id === roots.network],
    // Rooms load it for a relay or a key, and the visitor's own swarm has a key.
    encryption: [anywhere(/src\/network\/discovery\/encrypted\.ts/)],
    lab: [anywhere(/src\/elements\/lab\/lab-chunk\.ts/)],
    'page-room': [
      atHome(/src\/(elements\/(room|shared)\/|services\/page\/(?!swarm(-faults|-news)?\.ts|browser-peers))/),
      // A student needs the activities' definitions to read a lesson, but none of their other code.
      id => firstPaint.has(id) && /src\/services\/(?!activities\/)|definition\.ts$/.test(id),
    ],
    activity: [id => id === roots.activity || id === roots.invite],
    swarm: [id => id === roots.swarm || id === roots.model],
    // Each of these gets a file of its own, so that a lab does not have to load the classroom to share one.
    'used-by-student': [id => usedByStudent.has(id)],
    student: [id => student.includes(id)],
  }
}

/** With their imports, these make up a running activity. The picture comes first, then the network. */
const activityLayers: readonly Layer[] = ['activity', 'join-room', 'encryption', 'swarm']

export function chunksPlugin(): Plugin {
  let tests: ReturnType<typeof layerTests>
  const groups = layers.map(layer => ({
    name: layer === 'used-by-student' ? (id: string) => basename(id, '.ts') : layer,
    test: (id: string) => tests[layer].some(test => test(id)),
  }))
  return {
    name: 'chunks',
    apply: 'build',
    buildEnd(error) {
      if (error === undefined) tests = layerTests(this)
    },
    outputOptions: options => ({ ...options, codeSplitting: { groups } }),
    generateBundle: {
      order: 'post', // Vite has written the pages and its own preloads by then.
      handler(_, bundle) {
        const chunks = Object.values(bundle).filter(file => file.type === 'chunk')
        const fileOf = (layer: Layer) =>
          chunks.find(({ name, facadeModuleId }) => name === layer && facadeModuleId === null)!.fileName
        const activityFiles = [...new Set(activityLayers.flatMap(layer => [...withImports(fileOf(layer), bundle)]))]
        for (const chunk of chunks) shortenImports(chunk, bundle, activityFiles)
        const preloads: Readonly<Record<string, readonly string[]>> = {
          'index.html': activityFiles,
          'demo/classroom.html': filesToImport(studentModules, bundle),
          'demo/notes.html': sharedNoteModules.flatMap(id => filesToImport([id], bundle)),
        }
        for (const file of Object.values(bundle))
          if (file.type === 'asset' && file.fileName.endsWith('.html'))
            addPreloads(file, bundle, preloads[file.fileName] ?? [])
      },
    },
  }
}

/** The files that dynamic imports of these modules request. The largest come first, to fill the link while the rest queue. */
function filesToImport(modules: readonly string[], bundle: Rolldown.OutputBundle): string[] {
  const chunks = Object.values(bundle).filter(file => file.type === 'chunk')
  const targets = modules.flatMap(id => {
    const entry = chunks.find(chunk => chunk.facadeModuleId === id && importWithoutFacade(chunk) === null)
    return [...withImports((entry ?? chunks.find(({ moduleIds }) => moduleIds.includes(id))!).fileName, bundle)]
  })
  return chunks
    .filter(({ fileName }) => targets.includes(fileName))
    .sort((left, right) => right.code.length - left.code.length)
    .map(({ fileName }) => fileName)
}

/** Lets the browser request everything that a page's script imports, and `extraFiles`, as soon as it has the page. */
function addPreloads(page: Rolldown.OutputAsset, bundle: Rolldown.OutputBundle, extraFiles: readonly string[]): void {
  const [, root, script] = /<script type="module" crossorigin src="([./]*)(assets\/[^"]+)"/.exec(`${page.source}`) ?? []
  if (script === undefined) return
  const files = new Set([...withImports(script, bundle), ...extraFiles])
  files.delete(script)
  const links = [...files].map(file => `  <link rel="modulepreload" crossorigin href="${root}${file}">\n`)
  page.source = `${page.source}`.replace('</head>', `${links.join('')}</head>`)
}

/**
 * Saves round trips in a chunk's dynamic imports. At 150 ms RTT and 1.6 Mbit/s, an embedded activity connects 1.1 s sooner,
 * and the Raft lab appears 0.3 s sooner. Each import is replaced by a call of the same length, to a function at the end of
 * the chunk, so the source map stays valid.
 */
function shortenImports(
  chunk: Rolldown.OutputChunk,
  bundle: Rolldown.OutputBundle,
  activityFiles: readonly string[],
): void {
  if (!chunk.fileName.startsWith('assets/') || chunk.dynamicImports.length === 0) return
  const { program } = parseSync(chunk.fileName, chunk.code)
  const functions: string[] = []
  let { code } = chunk
  new Visitor({
    ImportExpression({ source, start, end }) {
      const target = bundle[posix.join('assets', constantTextOf(source) ?? '')]
      if (target?.type !== 'chunk') return
      const direct = importWithoutFacade(target)
      const tag = /src\/elements\/activities\/.*(swarm-[\w-]+)\.ts/.exec(target.facadeModuleId ?? '')?.[1]
      if (direct === null && tag === undefined) return
      // An activity would find its network code only after it has started. One below the fold does not need it yet.
      // The import that uses a file reports its errors.
      const files = JSON.stringify(activityFiles.map(file => `./${posix.basename(file)}`))
      const isInView = `!document.querySelector("${tag}")||[...document.querySelectorAll("${tag}")].some(one=>one.getClientRects()[0]?.top<innerHeight)`
      const preload = tag !== undefined ? `if(${isInView})for(const file of ${files})import(file).catch(()=>{});` : ''
      const call = `__import${functions.length}()`
      functions.push(`function ${call}{const result=${direct ?? code.slice(start, end)};${preload}return result}`)
      code = code.slice(0, start) + call.padEnd(end - start) + code.slice(end)
    },
  }).visit(program)
  const end = program.body.at(-1)?.end // The source map's comment must stay last.
  if (functions.length > 0) chunk.code = `${code.slice(0, end)}\n${functions.join('')}${code.slice(end)}`
}

/** The minifier writes strings as template literals. */
function constantTextOf(node: ESTree.Expression): string | undefined {
  if (node.type === 'Literal') return `${node.value}`
  return node.type === 'TemplateLiteral' && node.expressions.length === 0 ? node.quasis[0]?.value.raw : undefined
}

/**
 * A dynamic import of a module in a shared chunk leads to a facade, a file that only re-exports. Rolldown skips facades
 * itself, but not in a build with a top-level `await`. Returns an equivalent expression, or null if this is no facade.
 */
function importWithoutFacade({ fileName, code, moduleIds }: Rolldown.OutputChunk): string | null {
  if (moduleIds.length > 0) return null
  const [only, ...others] = parseSync(fileName, code).program.body
  if (only?.type !== 'ExportNamedDeclaration' || only.source === null || others.length > 0) return null
  const textOf = ({ start, end }: ESTree.Span) => code.slice(start, end)
  const properties = only.specifiers.map(({ local, exported }) => `${textOf(exported)}:chunk.${textOf(local)}`)
  return `import(${textOf(only.source)}).then(chunk=>({${properties}}))`
}

export const withImports = (file: string, bundle: Rolldown.OutputBundle): ReadonlySet<string> =>
  reachableFrom([file], from => (bundle[from] as Rolldown.OutputChunk).imports)

export function reachableFrom(
  starts: readonly string[],
  next: (from: string) => readonly string[],
): ReadonlySet<string> {
  const reached = new Set(starts)
  for (const from of reached) for (const to of next(from)) reached.add(to)
  return reached
}
