// What earlier releases saved in localStorage. Lists are split into one entry per item, so that what an old tab saves after
// a migration adds to them.

import { replacedKey } from '../storage.ts'
import { firstVersion, rosterCopy } from './first-formats.ts'
import type { Copy, Original } from './move.ts'
import { oldKeys } from './pending.ts'

/** `name` is the rest of the key after the area's prefix. */
interface Layout {
  tableOf(name: string): string
  copies(name: string, saved: string, table: string): Copy[] | Promise<Copy[]>
}

const jsonEntry = (key: string, json: string) => ({ key, value: firstVersion(to => to.text(json)) })
const entryOf = (key: string, value: unknown) => jsonEntry(key, JSON.stringify(value))

const layouts: { readonly [area: string]: Layout } = {
  rosters: {
    tableOf: () => 'rosters/',
    copies: (_, saved) => JSON.parse(saved).map(([name, records]: [string, string]) => rosterCopy(name, records)),
  },
  classes: {
    tableOf: () => 'classes',
    copies: (frame, saved, table) => [{ table, entries: [jsonEntry(`tabswarm saved class${frame}`, saved)] }],
  },
  walkthroughs: {
    tableOf: lab => `walkthroughs/${lab}`,
    copies: (_, saved, table) => [
      { table, entries: JSON.parse(saved).map((draft: { link: string }) => entryOf(draft.link, draft)) },
    ],
  },
  course: {
    tableOf: chapter => `course/${chapter}`,
    copies: (_, saved, table) => [
      { table, entries: Object.entries(JSON.parse(saved)).map(([task, result]) => entryOf(task, result)) },
    ],
  },
  assignments: {
    tableOf: name => (name.endsWith(':progress') ? 'assignments/progress' : `assignments/code/${name.split(':')[0]}`),
    copies(name, saved, table) {
      const [fileName, part] = name.split(':') as [string, string?]
      if (part !== 'earlier') return [{ table, entries: [jsonEntry(part === undefined ? 'code' : fileName, saved)] }]
      let newerMs = Number.POSITIVE_INFINITY
      const entries = JSON.parse(saved).map(({ version, replacedAtMs }: { version: unknown; replacedAtMs: number }) => {
        newerMs = Math.min(replacedAtMs, newerMs - 1) // Two versions can have been replaced in the same millisecond.
        return entryOf(replacedKey('code', newerMs), version)
      })
      return [{ table, entries }]
    },
  },
  playground: {
    tableOf: () => 'playground',
    async copies(name, saved, table) {
      if (name !== '') return [{ table, entries: [jsonEntry(name.slice(':'.length), saved)] }]
      // Before it had projects, the playground saved a single compressed file.
      const edits = { 'protocol.ts': await inflate(saved) }
      return [{ table, entries: [entryOf('starter=ping', edits)], isFallback: true }]
    },
  },
}

export function oldItems(keyPrefix: string, area: string): Original[] {
  const { tableOf, copies } = layouts[area]!
  return oldKeys(keyPrefix).flatMap(key => {
    const [name, saved] = [key.slice(keyPrefix.length), localStorage.getItem(key)]
    if (saved === null) return [] // Another tab has just moved it.
    return {
      name: `"${key}" in localStorage`,
      prefix: tableOf(name),
      copies: () => copies(name, saved, tableOf(name)),
      remove: () => void (localStorage.getItem(key) === saved && localStorage.removeItem(key)),
    }
  })
}

function inflate(base64Url: string): Promise<string> {
  const binary = atob(base64Url.replaceAll('-', '+').replaceAll('_', '/'))
  const packed = new Blob([Uint8Array.from(binary, character => character.charCodeAt(0))])
  return new Response(packed.stream().pipeThrough(new DecompressionStream('deflate-raw'))).text()
}
