// The `tabswarm/vite` entry point. It is separate from the plugin so that this repository's Vite config, which inlines
// dynamic imports, can use the plugin without loading libp2p in every build.

import type { Plugin } from 'vite'
import { relayPlugin } from './vite-plugin.ts'

/**
 * Runs a relay on the port of Vite's dev server and points every page at it, so that other browsers and devices can join
 * your rooms. It does not affect `vite build` or `vite preview`.
 */
export function tabswarm(): Plugin {
  return relayPlugin(() => import('./server.ts'))
}
