// Lets the site's build start its workers from pages on other origins. The source keeps the plain `new Worker(new URL())`,
// because that is the only form that every bundler recognizes in the npm library.

import { join } from 'node:path'
import type { Plugin } from 'vite'

const helper = join(import.meta.dirname, 'start-worker.ts')

export const workersPlugin: Plugin = {
  name: 'cross-origin-workers',
  apply: 'build',
  transform: {
    order: 'post', // Vite has bundled the worker by then, as a classic script.
    filter: { id: /\/src\/(network|services)\//, code: 'new Worker(' },
    // The name has the same length, so the source map stays valid.
    handler: code => ({
      code: `${code.replaceAll('new Worker(', '_runWorker(')}\nimport { startWorker as _runWorker } from ${JSON.stringify(helper)}`,
      map: null,
    }),
  },
}
