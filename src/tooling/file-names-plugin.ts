// Keeps a build's files from being dropped by its host. Jekyll, and so GitHub Pages, skips every file whose name starts with
// `_` or `.`, and many servers hide the latter. It works in both Vite and plain Rolldown.

import type { Plugin } from 'rolldown'

export const isSkippedByHosts = (path: string): boolean => /(^|[\\/])[_.]/.test(path)

/** A chunk is named after its module, such as `\0virtual:lab-sources` or a dependency's `_md.js`. */
const sanitizeFileName = (name: string): string => name.replace(/[^\w./-]/g, '_').replace(/^[_.]+(virtual_)?/, '')

export const fileNamesPlugin: Plugin = {
  name: 'file-names',
  outputOptions: options => ({ ...options, sanitizeFileName }),
  writeBundle(_, bundle) {
    const skipped = Object.keys(bundle).filter(isSkippedByHosts)
    if (skipped.length > 0)
      this.error(`Some hosts would skip ${skipped.join(', ')}. No name may start with _ or a dot.`)
  },
}
