// Adds the relay and the API reference to Vite's dev server, so that `npm run dev` serves everything `npm start` does.

import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import sirv from 'sirv'
import { type Plugin, runnerImport } from 'vite'
import type * as RelayModule from '../server/server.ts'
import { relayPlugin } from '../server/vite-plugin.ts'

export const devServerPlugin = (): Plugin[] => [relayPlugin(loadRelay), referencePlugin()]

/** A regular import would be bundled into the Vite config, and then every build would load libp2p. */
const loadRelay = async () =>
  (await runnerImport<typeof RelayModule>(join(import.meta.dirname, '../server/server.ts'))).module

/** Builds the reference the first time it is requested, because TypeDoc is slow and rarely needed. */
function referencePlugin(): Plugin {
  return {
    name: 'dev-reference',
    apply: 'serve',
    configureServer({ config, middlewares }) {
      const args = ['--import', 'tsx', 'demo/tooling/build-reference.ts', config.cacheDir]
      const serve = sirv(join(config.cacheDir, 'reference'), { dev: true })
      let built: Promise<unknown> | undefined
      middlewares.use('/reference', (request, response, next) => {
        // The search includes the reference's symbols once they exist, and must not wait for them.
        if (request.url!.endsWith('/symbols.json')) return serve(request, response)
        if (built === undefined) config.logger.info('Building the API reference...')
        built ??= promisify(execFile)(process.execPath, args, { cwd: config.root })
        built
          .then(() => serve(request, response))
          .catch(error => {
            built = undefined
            next(error)
          })
      })
    },
  }
}
