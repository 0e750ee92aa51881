// Lists the packages whose code is in a bundle, with their versions and license texts. Vite's own `build.license` misses
// workers and assets, and is not available to the library's build.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin, Rolldown } from 'vite'

const root = join(import.meta.dirname, '../..')

/** Pass `collect` to any nested build, such as a worker's. `otherPackages` are copied or built by other means. */
export function licensePlugins(fileName: string, otherPackages: readonly string[] = []) {
  const folders = new Set(otherPackages.map(name => join(root, 'node_modules', name)))
  const collect = {
    name: 'licenses:collect',
    renderChunk(_, { moduleIds }) {
      for (const id of moduleIds) {
        const folder = /^[^\0].*[/\\]node_modules[/\\](@[^/\\]+[/\\])?[^/\\]+/.exec(id)?.[0]
        if (folder !== undefined) folders.add(folder)
      }
    },
  } satisfies Plugin & Rolldown.Plugin
  const emit = {
    name: 'licenses:emit',
    generateBundle() {
      const notices = [...new Set([...folders].map(noticeOf))].sort()
      const source = ['# Licenses', 'This build contains code from the following packages.', ...notices].join('\n\n')
      this.emitFile({ type: 'asset', fileName, source: `${source}\n` })
    },
  } satisfies Plugin & Rolldown.Plugin
  return { collect, emit }
}

function noticeOf(folder: string): string {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  if (typeof license !== 'string') throw new Error(`${name} is bundled, but its package.json names no license.`)
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter(entry => entry.isFile() && /^(licen[cs]e|copying|notice)/i.test(entry.name))
    .map(entry => readFileSync(join(folder, entry.name), 'utf8').trim())
  return [`## ${name} ${version} (${license})`, ...texts].join('\n\n')
}
