// Client workloads for the sharded store: one with a hot key, and one with random operations.

import type { ClientOperation, Request, Workload } from '../../protocol.ts'
import type { Sharding } from './schemas.ts'

export const photoNames = (
  'Ana Aki Alma Amir Ben Bea Bo Carla Cem Cleo Dan Dina Diego Emil Eva Finn Fatma Greta Gil Hana Hugo Ida Ivan Jan Jule ' +
  'Kim Kofi Lea Luis Lin Mia Mika Marta Nina Noah Ole Olga Paul Pia Quinn Rosa Raj Sam Sofia Tom Uma Vera Yuki'
).split(' ')

/** Each client writes its share of the keys and then reads. Half of the reads are for the `popular` keys. */
export const visitorsOf = (
  popular: readonly string[],
): Workload<Sharding, { readonly uploads: string[]; looksLeft: number }> => ({
  clientCount: 8,
  thinkTimeMs: [10, 40],
  attemptTimeoutMs: 1_000,
  initialMemory: client => ({
    uploads: [...new Set([...photoNames, ...popular])].filter((_, index) => `c${1 + (index % 8)}` === client),
    looksLeft: 60,
  }),
  nextOperation(memory, random) {
    const upload = memory.uploads.shift()
    if (upload !== undefined) return { f: 'upload', value: upload }
    if (memory.looksLeft-- === 0) return null
    return {
      f: 'read',
      value: random.chance(0.5) ? popular[memory.looksLeft % popular.length]! : random.pick(photoNames),
    }
  },
  requestFor: (_memory, operation) => requestAbout(operation, 1),
})

const albumOperations = 70

/** Clients stop two seconds before the end. Most writes create new keys, so that they cannot mask a lost one. */
export const albumUsers: Workload<Sharding, { left: number; readonly uploaded: string[] }> = {
  clientCount: 4,
  thinkTimeMs: [20, 150],
  attemptTimeoutMs: 300,
  initialMemory: () => ({ left: albumOperations, uploaded: [] }),
  nextOperation(memory, random, { nowMs, endMs }) {
    if (memory.left-- === 0 || nowMs > endMs - 2_000) return null
    const { uploaded } = memory
    const anyName = () => random.pick(uploaded.length > 0 && random.chance(0.8) ? uploaded : photoNames)
    const f = random.pick(['upload', 'read', 'read', 'rangeQuery'])
    if (f === 'rangeQuery') return { f, value: [anyName(), anyName()].sort() }
    if (f === 'read') return { f, value: anyName() }
    uploaded.push(random.chance(0.7) ? `${random.pick(photoNames)} ${memory.left}` : (uploaded.at(-1) ?? anyName()))
    return { f, value: uploaded.at(-1) }
  },
  requestFor: ({ left }, operation) => requestAbout(operation, albumOperations - left),
  // Migration races happen at the newest server.
  chooseNode: (_memory, members, _attempt, random) => (random.chance(0.5) ? members.at(-1)! : random.pick(members)),
}

/** Like `albumUsers`, but the clients write profiles and photos, query one user's photos, and join the two tables. */
export const tableUsers: typeof albumUsers = {
  ...albumUsers,
  attemptTimeoutMs: 600,
  nextOperation(memory, random, { nowMs, endMs }) {
    if (memory.left-- === 0 || nowMs > endMs - 2_000) return null
    const user = random.pick(photoNames.slice(0, 4))
    const f = random.pick(['upload', 'upload', 'rangeQuery', 'join'])
    if (f === 'upload') return { f, value: random.chance(0.3) ? user : `${user}/05-1${random.between(0, 7)}` }
    return { f, value: random.chance(0.5) ? [`${user}/05-12`, `${user}/05-16`] : ['A', 'B'] }
  },
}

function requestAbout({ f, value }: ClientOperation, version: number): Request<Sharding> {
  if (Array.isArray(value)) return { type: f === 'join' ? 'join' : 'rangeQuery', first: value[0], last: value[1] }
  const key = value as string
  return f === 'upload' ? { type: 'upload', key, version } : { type: 'read', key }
}
