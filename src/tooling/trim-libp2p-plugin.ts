// Bundler plugin that leaves parts of libp2p out of the code for browsers, which it imports and rooms never use.

import { readFileSync } from 'node:fs'
import type { Plugin } from 'rolldown'
import { trimmedModules } from '../network/transport/libp2p/internals/trimmed-modules.ts'

export const trimLibp2pPlugin = {
  name: 'trim-libp2p',
  load: {
    filter: { id: trimmedModules.map(({ path }) => path) },
    handler: id => trimmedModules.find(({ path }) => path.test(id))!.replace(readFileSync(id, 'utf8')),
  },
} satisfies Plugin
