// Builds small bundles from modules whose names a host would skip.

import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build, type Plugin } from 'rolldown'
import { expect, onTestFinished, test } from 'vitest'
import { fileNamesPlugin } from '../../../src/tooling/file-names-plugin.ts'

/** Builds an entry that imports these modules on demand, and returns the names of the files without their hashes. */
async function filesOf(modules: readonly string[], ...plugins: readonly Plugin[]): Promise<string[]> {
  const dir = mkdtempSync(join(tmpdir(), 'tabswarm-names-'))
  onTestFinished(() => rmSync(dir, { recursive: true }))
  const entry = modules.map(id => `import(${JSON.stringify(id)}).then(console.log)`).join('\n')
  const inMemory: Plugin = {
    name: 'in-memory',
    resolveId: id => id,
    load: id => (id === 'main.js' ? entry : `export default ${modules.indexOf(id)}`),
  }
  await build({
    input: 'main.js',
    plugins: [inMemory, fileNamesPlugin, ...plugins],
    output: { dir, chunkFileNames: '[name].js' },
  })
  return readdirSync(dir).sort()
}

test('no chunk is named with a leading underscore or dot', async () => {
  const files = await filesOf(['\0virtual:lab-sources', '/hashes/_md.js', '/.hidden.js'])
  expect(files).toEqual(['hidden.js', 'lab-sources.js', 'main.js', 'md.js'])
})

test.each(['_redirects', 'assets/.cache/data.json'])('the build fails if a plugin emits %s', async fileName => {
  const emitter: Plugin = {
    name: 'emitter',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName, source: '' })
    },
  }
  await expect(filesOf([], emitter)).rejects.toThrow(`Some hosts would skip ${fileName}`)
})
