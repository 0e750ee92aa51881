// The build's check of libp2p's private parts, against the installed packages and against edited copies.

import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { assumptions } from '../../../src/network/transport/libp2p/internals/assumptions.ts'
import { checkLibp2pInternals } from '../../../src/tooling/check-libp2p-internals.ts'

const root = join(import.meta.dirname, '../../..')
const installed = join(root, 'node_modules')

it('accepts the installed packages', () => {
  expect(() => checkLibp2pInternals(installed)).not.toThrow()
})

it('covers every file in the folder', () => {
  const files = readdirSync(join(root, 'src/network/transport/libp2p/internals'))
  expect(files.sort()).toEqual([...Object.keys(assumptions), 'assumptions.ts'].sort())
})

it('names our file and the library file after a field is renamed, a module moves or another method is called', () => {
  const copy = mkdtempSync(join(tmpdir(), 'tabswarm-libp2p-'))
  onTestFinished(() => rmSync(copy, { recursive: true }))
  const paths = Object.values(assumptions).flatMap(files => Object.keys(files))
  for (const name of new Set(paths.map(path => /^(@[^/]+\/)?[^/]+/.exec(path)![0]))) {
    const filter = (path: string) => !/\.(map|ts)$/.test(path)
    cpSync(join(installed, name, 'dist/src'), join(copy, name, 'dist/src'), { recursive: true, filter })
  }
  const replace = (path: string, before: string, after: string) =>
    writeFileSync(join(copy, path), readFileSync(join(copy, path), 'utf8').replaceAll(before, after))
  replace('@libp2p/noise/dist/src/utils.js', 'this.decoder.', 'this.#decoder.')
  rmSync(join(copy, '@libp2p/peer-store/dist/src/index.js'))
  replace('libp2p/dist/src/registrar.js', 'peerStore.get(', 'peerStore.getInfo(')
  expect(() => checkLibp2pInternals(copy)).toThrow(
    [
      'The installed libp2p no longer matches src/network/transport/libp2p/internals:',
      '- noise-message-limits.ts expects @libp2p/noise/dist/src/utils.js to contain: this.decoder.decode(evt.data)',
      '- trimmed-modules.ts relies on @libp2p/peer-store/dist/src/index.js, which does not exist',
      '- without-peer-store.ts lacks peerStore.getInfo, which libp2p/dist/src/registrar.js uses',
      'Adapt these files',
    ].join('\n'),
  )
})
