// Builds the site. Tests are configured in vitest.config.ts.

import { join } from 'node:path'
import { defineConfig, type Plugin } from 'vite'
import { assignmentsPlugin } from './demo/tooling/assignment-pages.ts'
import { chunksPlugin } from './demo/tooling/chunks-plugin.ts'
import { coursePlugin } from './demo/tooling/course-pages.ts'
import { docs } from './demo/tooling/docs-pages.ts'
import { embeddingPlugin } from './demo/tooling/embedding-plugin.ts'
import { offlinePlugin } from './demo/tooling/offline-plugin.ts'
import { searchPlugin } from './demo/tooling/search-plugin.ts'
import { siteChromePlugins } from './demo/tooling/site-chrome-plugin.ts'
import { devServerPlugin } from './src/tooling/dev-server-plugin.ts'
import { fileNamesPlugin } from './src/tooling/file-names-plugin.ts'
import { labCodePlugin } from './src/tooling/lab-code/plugin.ts'
import { labSourcesPlugin } from './src/tooling/lab-sources-plugin.ts'
import { licensePlugins } from './src/tooling/licenses-plugin.ts'
import { localesPlugin } from './src/tooling/locales/plugin.ts'
import { playgroundPlugin } from './src/tooling/playground-plugin.ts'
import { pyodidePlugin } from './src/tooling/pyodide-plugin.ts'
import { trimLibp2pPlugin } from './src/tooling/trim-libp2p-plugin.ts'
import { compileHintsPlugin } from './src/tooling/v8-compile-hints-plugin.ts'
import { workersPlugin } from './src/tooling/workers-plugin.ts'

const demos = [
  'assignments',
  'classroom',
  'connection-test',
  'course',
  'documents',
  'embed',
  'embedding',
  'kit',
  'lab',
  'labs',
  'notes',
  'playground',
  'room',
]
const examples = ['cursors', 'rooms', 'seats']

/** Other sites load these by name. They are part of the site's build, so a page that uses several shares their chunks. */
const publicModules = { elements: 'src/elements/autoloader.ts', tabswarm: 'src/index.ts', yjs: 'yjs' }

const input = {
  index: 'index.html',
  ...Object.fromEntries(demos.map(name => [name, `demo/${name}.html`])),
  ...Object.fromEntries(examples.map(name => [name, `demo/examples/${name}/index.html`])),
  'notes-example-redirect': 'demo/examples/notes/index.html',
  ...publicModules,
}
const entryFileNames = ({ name }: { readonly name: string }) =>
  name in publicModules ? '[name].js' : 'assets/[name]-[hash].js'

/** Tells labs where the site's pages are, relative to their own code, so that their links work on any other site. */
const siteRootPlugin: Plugin = {
  name: 'site-root',
  config: (_, { command }) => ({ define: { TABSWARM_SITE_ROOT: JSON.stringify(command === 'build' ? '../' : '/') } }),
}

const licenses = licensePlugins('licenses.txt', [
  '@fontsource-variable/inter',
  'pagefind',
  'workbox-core',
  'workbox-routing',
  'workbox-strategies',
])

export default defineConfig({
  base: './',
  appType: 'mpa',
  // The example apps import the package by name, as a user's project does.
  resolve: {
    alias: [
      { find: /^tabswarm$/, replacement: join(import.meta.dirname, publicModules.tabswarm) },
      { find: 'tabswarm/elements', replacement: join(import.meta.dirname, publicModules.elements) },
    ],
  },
  plugins: [
    siteRootPlugin,
    localesPlugin(),
    labCodePlugin(),
    coursePlugin,
    assignmentsPlugin,
    docs.plugin,
    searchPlugin(),
    siteChromePlugins,
    devServerPlugin(),
    labSourcesPlugin,
    playgroundPlugin,
    pyodidePlugin,
    trimLibp2pPlugin,
    workersPlugin,
    chunksPlugin(),
    fileNamesPlugin,
    embeddingPlugin(),
    compileHintsPlugin(/\/(src\/(network|services)|node_modules\/(@?libp2p|yjs))\//, { except: 'core' }),
    offlinePlugin(),
    licenses.collect,
    licenses.emit,
  ],
  worker: { plugins: () => [licenses.collect] },
  optimizeDeps: {
    // Vite reloads every open page when it discovers a dependency late, so list what it cannot reach from an HTML file.
    entries: [
      'index.html',
      'demo/*.html',
      'demo/examples/*/index.html',
      'demo/assignments/assignment-page.ts',
      'demo/course/course-page.ts',
      'demo/playground/compiler/worker.ts',
    ],
    rolldownOptions: { plugins: [trimLibp2pPlugin] },
  },
  build: {
    outDir: 'dist/pages',
    sourcemap: true,
    reportCompressedSize: false,
    modulePreload: false,
    rolldownOptions: {
      input,
      preserveEntrySignatures: 'exports-only',
      output: { entryFileNames },
    },
  },
})
