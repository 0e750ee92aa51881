// Builds the generated parts of the playground and the assignments: a sandbox for each, which is a self-contained HTML file, and
// the type declarations for their editor.

import { join } from 'node:path'
import type { Plugin } from 'vite'
import { localesPlugin } from './locales/plugin.ts'

const root = join(import.meta.dirname, '../..')
/** Each of these folders in `demo` has a `sandbox/frame.ts` and a `sandbox/worker.ts`. */
const sections = ['playground', 'assignments']
const sandboxPathOf = (section: string) => `demo/${section}-sandbox.html`

/** The sandbox may run inline scripts and evaluate the reader's code, but cannot make requests. */
const sandboxPolicy =
  "default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval' blob:; worker-src blob:; style-src 'unsafe-inline'; img-src data: blob:"

/** These elements need other peers, which the sandbox cannot reach. Leaving them out saves a megabyte. */
const networkElements =
  /src\/elements\/((activities|calculators\/mining|classroom|documents|lab\/live-cluster|room)\/(.*\/)?swarm-.*|inspector\/named-swarm)\.ts$/

export const playgroundPlugin: Plugin = {
  name: 'playground',
  resolveId: { filter: { id: /^virtual:playground-declarations$/ }, handler: id => `\0${id}` },
  load: {
    filter: { id: /^\0virtual:playground-declarations$/ },
    async handler() {
      const { protocolDeclarations } = await import('./protocol-declarations.ts')
      const code = `export const declarations = ${JSON.stringify(await protocolDeclarations())}`
      return { code, map: { mappings: '' } }
    },
  },
  async generateBundle() {
    for (const section of sections)
      this.emitFile({ type: 'asset', fileName: sandboxPathOf(section), source: await buildSandbox(section) })
  },
  configureServer(server) {
    for (const section of sections)
      server.middlewares.use(`/${sandboxPathOf(section)}`, (_request, response, next) => {
        buildSandbox(section)
          .then(html => response.setHeader('content-type', 'text/html').end(html))
          .catch(next)
      })
  },
}

async function buildSandbox(section: string): Promise<string> {
  const [frame, worker] = await Promise.all(
    ['frame', 'worker'].map(name => bundleScript(`demo/${section}/sandbox/${name}.ts`)),
  )
  return `<!doctype html>
<html>
  <head>
    <meta charset="utf-8">
    <meta name="color-scheme" content="light dark">
    <meta http-equiv="content-security-policy" content="${sandboxPolicy}">
    <title>Tabswarm sandbox</title>
    <style>body { margin: 0 }</style>
  </head>
  <body>
    <script type="text/plain" id="worker">${worker}</script>
    <script>${frame}</script>
  </body>
</html>
`
}

/** Bundles a classic script to inline, because a frame with an opaque origin can load modules only from hosts that send CORS headers. */
async function bundleScript(input: string): Promise<string> {
  const { rolldown } = await import('rolldown')
  const bundle = await rolldown({
    cwd: root,
    input,
    platform: 'browser',
    // Leaves out the built-in labs. The page sends the code to run.
    transform: {
      define: {
        'import.meta.glob': '(() => ({}))',
        'import.meta.url': 'undefined',
        'process.env.NODE_ENV': '"production"',
      },
    },
    shimMissingExports: true,
    plugins: [
      localesPlugin(name => ['ui', 'labs/shared', 'glossary'].includes(name)),
      { name: 'without-network', load: { filter: { id: networkElements }, handler: () => '' } },
    ],
  })
  const { output } = await bundle.generate({ format: 'iife', minify: true, codeSplitting: false })
  return output[0].code.replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--')
}
