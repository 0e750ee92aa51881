// The picture of the partitioned log: one queue for each partition, with its reader, what is done, and what is committed.

import type { PeerId } from '../../core/ids.ts'
import type { DisplayNames } from '../../lab/localized-formatter.ts'
import type { ProtocolPicture } from '../../lab/protocol-picture.ts'
import { type Hue, hues, type PictureCell } from '../../pictures/model/marks.ts'
import type { CellRow } from '../../pictures/model/parts.ts'
import type { PartitionedLogOptions } from './options.ts'
import { type Broker, broker, type PartitionedLogNode, roles } from './protocol.ts'
import { drawReplicas, observeSenders, replicationNames, type Senders } from './replication-picture.ts'
import type { LogEntry, PartitionedLog } from './schemas.ts'

/** Phrases of the picture, and names that all views share with it. */
export const names: DisplayNames = {
  parcel: ['parcel of {name}: to {address}', 'paquete de {name}: a {address}', 'pacote de {name}: para {address}'],
  addressBook: ['address book', 'libreta de direcciones', 'livro de endereços'],
  to: ['to {address}', 'a {address}', 'para {address}'],
  long: ['long letter', 'carta larga', 'carta longa'],
  twice: ['once more', 'otra vez', 'de novo'],
  readBy: ['read by {count}', 'leída por {count}', 'lida por {count}'],
  Rome: ['Rome', 'Roma', 'Roma'],
  Bern: ['Bern', 'Berna', 'Berna'],
  Cairo: ['Cairo', 'El Cairo', 'Cairo'],
  ...replicationNames,
}

/** By partition and offset: how often the address was written. */
type Writes = Map<string, number>

interface Memory {
  readonly writes: Writes
  latest: string | null
  /** Of readers who all read everything. */
  readonly readings: Map<string, number>
  readonly senders: Senders
}

export const picture: ProtocolPicture<PartitionedLog, PartitionedLogNode, Memory> = {
  memory: () => ({ writes: new Map(), latest: null, readings: new Map(), senders: new Map() }),

  observe(memory, event) {
    observeSenders(memory.senders, event)
    for (const effect of event.type === 'step' ? event.effects : []) {
      if (effect.type !== 'emit' || (effect.event.type !== 'did' && effect.event.type !== 'wrote')) continue
      const { partition, offset } = effect.event
      if (effect.event.type === 'did') {
        const place = `${partition} ${offset}`
        memory.readings.set(place, (memory.readings.get(place) ?? 0) + 1)
        continue
      }
      memory.latest = `${partition} ${offset}`
      memory.writes.set(memory.latest, (memory.writes.get(memory.latest) ?? 0) + 1)
    }
  },

  draw(moment) {
    const { nodes, memory, text, translated } = moment
    const { writes, latest, readings, senders } = memory
    const { brokers, readBy } = moment.options as PartitionedLogOptions
    if (brokers === 'replicated') return drawReplicas(moment, senders)
    const isReadByAll = readBy === 'everybody'
    const office = nodes.find(({ id }) => id === broker)?.state as Broker | undefined
    const readers = roles.in(
      'reader',
      nodes.map(({ id }) => id),
    )
    const hueOf = (reader: PeerId): Hue => hues[readers.indexOf(reader) % hues.length]!
    const readerOf = (partition: number) =>
      isReadByAll
        ? undefined
        : [...(office?.assignment ?? [])].find(([, owned]) => owned.some(one => one.partition === partition))?.[0]

    return {
      node: ({ id }) => (id === broker ? { caption: addressShown() } : { hue: hueOf(id) }),

      cluster(signs) {
        const partitions = office?.saved.partitions ?? []
        const reading = new Set(partitions.map((_, partition) => readerOf(partition)))
        const columnCount = Math.max(3, ...partitions.map(({ entries }) => entries.length))
        return {
          type: 'column',
          parts: [
            { type: 'nodes', nodes: signs.filter(({ id }) => !reading.has(id as PeerId)) },
            {
              type: 'cells',
              rows: partitions.map(({ entries, committedOffset }, partition): CellRow => {
                const reader = readerOf(partition)
                const { caption: _, ...sign } = signs.find(({ id }) => id === reader) ?? { id: '' } // words would move all cells
                return {
                  header: sign.id === '' ? '' : sign,
                  commitIndex: committedOffset,
                  cells: Array.from({ length: columnCount }, (_, offset) => {
                    const entry = entries[offset]
                    return entry === undefined ? null : cellOf(entry, `${partition} ${offset}`, reader)
                  }),
                }
              }),
            },
          ],
        }
      },
    }

    function cellOf({ name, address, effort, done }: LogEntry, place: string, reader: PeerId | undefined): PictureCell {
      if (isReadByAll) {
        const count = readings.get(place) ?? 0
        const status = count === readers.length ? 'committed' : 'pending'
        return { text: name, detail: text('readBy', { count }), status, ...(count > 0 && { hue: 'blue' }) }
      }
      const hue = done === null ? reader && hueOf(reader) : hueOf(done.reader)
      const to = effort > 1 ? text('long') : text('to', { address: translated(address) })
      return {
        text: name,
        detail: (writes.get(place) ?? 0) > 1 ? text('twice') : to,
        hue,
        status: done === null ? 'pending' : 'committed',
        isChanged: place === latest,
      }
    }

    /** Of whoever has changed her mind. */
    function addressShown(): string {
      const entries = office?.saved.partitions.flatMap(({ entries }) => entries) ?? []
      const name = entries.map(entry => entry.name).find((name, index, all) => all.indexOf(name) < index)
      const address = name === undefined ? undefined : office?.saved.addressBook.get(name)?.address
      return address === undefined ? text('addressBook') : text('parcel', { name, address: translated(address) })
    }
  },
}
