// Declares the DHT activity.

import { accepts } from '../../../engine/core/codec.ts'
import {
  intBetween,
  isRecord,
  list,
  nullable,
  record,
  type Schema,
  text,
  textOf,
  uint,
} from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { defineActivity, peerName, SettingError } from '../definition.ts'

export const keyBytesMax = 64
export const valueBytesMax = 256
export const replicasMax = 4
const entriesMax = 16

type Entries = Readonly<Record<string, string>>

const pair = { key: textOf(keyBytesMax), value: textOf(valueBytesMax) }

function entriesSchema(): Schema<Entries> {
  const pairs = list(record(pair), entriesMax)
  const toPairs = (entries: object) => Object.entries(entries).map(([key, value]) => ({ key, value }))
  const fromPairs = (all: readonly { key: string; value: string }[]) =>
    Object.fromEntries(all.map(({ key, value }) => [key, value]))
  return {
    name: 'map of text',
    check: (value, path) => fromPairs(pairs.check(isRecord(value) ? toPairs(value) : null, path)),
    write: (value, to) => pairs.write(toPairs(value), to),
    read: from => fromPairs(pairs.read(from)),
    sample: random => fromPairs(pairs.sample(random)),
  }
}

function parseEntries(name: string, json: string): Entries {
  let entries: unknown
  try {
    entries = JSON.parse(json)
  } catch {
    // The message below shows what to write instead.
  }
  if (!isRecord(entries) || Object.values(entries).some(value => typeof value !== 'string'))
    throw new SettingError(
      msg('“{name}” must be a JSON object whose values are strings, such as {example}.', {
        name,
        example: '{"exam": "June 12"}',
      }),
    )
  if (accepts(entriesSchema(), entries) && !Object.hasOwn(entries, '')) return entries as Entries
  throw new SettingError(
    msg('“{name}” can have up to {count} keys of 1 to {keyBytes} bytes, with values of up to {valueBytes} bytes.', {
      name,
      count: entriesMax,
      keyBytes: keyBytesMax,
      valueBytes: valueBytesMax,
    }),
  )
}

const lookup = { caller: peerName, key: text, value: nullable(text), hops: nullable(uint), holder: nullable(peerName) }
const store = { caller: peerName, key: text, value: text, holders: list(peerName) }

export const dhtActivity = defineActivity({
  kind: 'dht',
  title: msg('DHT lookup'),
  lab: 'kademlia',
  channelPrefixes: ['tabswarm dht/'],
  terms: ['dht', 'xor-distance', 'bucket', 'hop', 'replica'],
  hasFreeText: true,
  settings: {
    replicas: {
      schema: intBetween(1, replicasMax),
      default: 2,
      only: 'page',
      description: 'How many peers store each value.',
    },
    entries: {
      schema: entriesSchema(),
      default: {},
      only: 'page',
      parse: parseEntries,
      description: 'The keys and values that the table starts with, as a JSON object. The diagram shows the first key.',
    },
  },
  actions: {
    store: {
      parameters: pair,
      result: store,
      description: 'Stores a value on the peers closest to its key. By default, a peer without a replica sends it.',
    },
    lookUp: {
      parameters: { key: pair.key },
      result: lookup,
      description: 'Looks up a key. By default, a peer that has no replica and needs a referral asks.',
    },
  },
  roles: {
    closest: 'The online peer whose ID is closest to the key that the diagram shows.',
    holders: 'The online peers that have a replica of that key.',
    caller: 'The peer that made the latest lookup or store.',
  },
  classActions: {},
  events: {
    lookup: {
      detail: lookup,
      description: 'A peer has looked up a key. `value`, `hops` and `holder` are null if it found nothing.',
    },
    store: { detail: store, description: 'A peer has stored a value.' },
  },
})
