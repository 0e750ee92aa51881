// Builds two parts of the playground that are no modules of the page: its sandbox, one HTML file that loads nothing, and the
// declarations with which it checks protocols.

import { join } from 'node:path'
import type { Plugin } from 'vite'
import { localesPlugin } from './locales/plugin.ts'

const root = join(import.meta.dirname, '../..')
const sandboxPath = 'demo/playground-sandbox.html'

/** The sandbox runs its own scripts and those of the reader, and can ask nobody for anything. */
const sandboxPolicy =
  "default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval' blob:; worker-src blob:; style-src 'unsafe-inline'; img-src data: blob:"

/** Elements that need other peers, which the sandbox cannot reach, and a megabyte of code. */
const networkElements =
  /src\/elements\/(board|chains|classroom|dht|document-widget|editor|files|gossip|live-cluster|mining|room|swarm|vote|wallet)\/swarm-.*\.ts$/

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
    this.emitFile({ type: 'asset', fileName: sandboxPath, source: await buildSandbox() })
  },
  configureServer(server) {
    server.middlewares.use(`/${sandboxPath}`, (_request, response, next) => {
      buildSandbox()
        .then(html => response.setHeader('content-type', 'text/html').end(html))
        .catch(next)
    })
  },
}

async function buildSandbox(): Promise<string> {
  const [frame, worker] = await Promise.all(['frame', 'worker'].map(bundleScript))
  return `<!doctype html>
<html>
  <head>
    <meta charset="utf-8">
    <meta name="color-scheme" content="light dark">
    <meta http-equiv="content-security-policy" content="${sandboxPolicy}">
    <title>Tabswarm playground</title>
    <style>body { margin: 0 }</style>
  </head>
  <body>
    <script type="text/plain" id="worker">${worker}</script>
    <script>${frame}</script>
  </body>
</html>
`
}

/** A classic script with all that it needs, as a frame without an origin may load no modules of most hosts. */
async function bundleScript(name: string): Promise<string> {
  const { rolldown } = await import('rolldown')
  const bundle = await rolldown({
    cwd: root,
    input: `demo/playground/sandbox/${name}.ts`,
    platform: 'browser',
    // The built-in labs are not there either.
    transform: { define: { 'import.meta.glob': '(() => ({}))', 'process.env.NODE_ENV': '"production"' } },
    shimMissingExports: true,
    plugins: [
      localesPlugin(name => name === 'ui' || name === 'labs/shared'),
      { name: 'without-network', load: { filter: { id: networkElements }, handler: () => '' } },
    ],
  })
  const { output } = await bundle.generate({ format: 'iife', minify: true, codeSplitting: false })
  return output[0].code.replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--')
}
