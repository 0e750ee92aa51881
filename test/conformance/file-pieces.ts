// Checks rsync's rolling checksum and Reed-Solomon parity.

import { checksumOf, rollChecksum } from '../../src/algorithms/rolling-checksum.ts'
import { decode, encode } from '../../src/protocols/block-store/reed-solomon.ts'
import { listOf, number, objectOf, parseJson, text } from './format.ts'
import { compare, defineTopic } from './topic.ts'

const parityFile = objectOf({ data: listOf(listOf(number)), parity: listOf(listOf(number)) })

export const erasureCodes = defineTopic({
  files: /^file-sync\/reed-solomon\.json$/,
  parse: contents => [parseJson(contents.toString(), parityFile)],
  check: cases =>
    cases.flatMap(({ data, parity }) => {
      const bytes = data.map(piece => Uint8Array.from(piece))
      const pieces = encode(bytes, parity.length)
      /** Without these, all others are just enough. */
      const losses = pieces.map((_, first) => parity.map((_, place) => (first + place) % pieces.length))
      return [
        compare('parity', parity, () => pieces.slice(data.length).map(piece => [...piece])),
        ...losses.map(lost =>
          compare(`without ${lost.join(', ')}`, data, () => {
            const left = new Map([...pieces.entries()].filter(([index]) => !lost.includes(index)))
            return decode(left, data.length, parity.length).map(piece => [...piece])
          }),
        ),
      ]
    }),
})

const checksumFile = objectOf({ windows: listOf(objectOf({ bytes: listOf(number), checksum: text })) })

export const rollingChecksums = defineTopic({
  files: /^file-sync\/rolling-checksum\.json$/,
  parse: contents => parseJson(contents.toString(), checksumFile).windows,
  check: windows =>
    windows.flatMap(({ bytes, checksum }) => {
      const hex = (value: number) => value.toString(16).padStart(8, '0')
      return [
        compare(`${bytes.length} bytes at once`, checksum, () => hex(checksumOf(Uint8Array.from(bytes)))),
        compare(`${bytes.length} bytes by rolling`, checksum, () => {
          let rolled = checksumOf(new Uint8Array(bytes.length))
          for (const byte of bytes) rolled = rollChecksum(rolled, bytes.length, 0, byte)
          return hex(rolled)
        }),
      ]
    }),
})
