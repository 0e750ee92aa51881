// Validator of yjs updates: it accepts what yjs writes, and no corrupted update that yjs cannot apply.

// @module-tag ci

import { describe, expect, it, onTestFinished, vi } from 'vitest'
import {
  applyUpdate,
  Doc,
  encodeStateAsUpdate,
  mergeUpdates,
  XmlElement,
  XmlFragment,
  XmlText,
  Array as YArray,
  Map as YMap,
  Text as YText,
} from 'yjs'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { MalformedUpdate } from '../../../../../src/services/documents/sync/update-scanner.ts'
import { validateUpdate } from '../../../../../src/services/documents/sync/update-validator.ts'
import { repetitions } from '../../../../support/tiers.ts'
import { updatesOfTyping } from '../storage/stored-updates.ts'

describe('the validator', () => {
  it('accepts updates by yjs with every kind of content', () => {
    const doc = new Doc()
    let count = 0
    doc.on('update', bytes => {
      count++
      expect(() => validateUpdate(bytes)).not.toThrow()
    })
    const text = doc.getText('text')
    text.insert(0, 'hello, ñandú 群れ 🐝')
    text.format(1, 2, { bold: true, link: { href: 'x' } })
    text.insertEmbed(3, { image: 'x' })
    text.delete(0, 2)
    const values = [0, 63, 64, -1, -64, 2 ** 40, -(2 ** 40), 1.5, 0.1, 'two', '', true, false, null]
    doc.getArray('list').push([...values, new Uint8Array(4), { deep: [{ values, large: 2n ** 60n, no: undefined }] }])
    doc.getArray('list').delete(2, 3)
    for (const type of [
      new YArray(),
      new YMap(),
      new YText('in it'),
      new XmlFragment(),
      new XmlElement('p'),
      new XmlText(),
    ])
      doc.getMap('types').set(`${count}`, type)
    doc.getMap('types').delete('0')
    doc.getMap('documents').set('other', new Doc({ meta: { title: 'x' } }))
    doc.getXmlFragment('page').push([new XmlElement('div')])
    expect(count).toBeGreaterThan(12)
    expect(() => validateUpdate(encodeStateAsUpdate(doc))).not.toThrow()
    const withGap = mergeUpdates([updatesOfTyping('abc')[0]!, updatesOfTyping('abc')[2]!])
    expect(() => validateUpdate(withGap)).not.toThrow()
  })
  it('accepts all numbers as yjs writes them in JSON, and counts nothing within strings', () => {
    const numbers = Array.from({ length: 630 }, (_, index) => [1, -1.2345].map(digits => digits * 10 ** (index - 322)))
    expect(() => validateUpdate(updateWithEmbed({ numbers, others: [true, false, null] }))).not.toThrow()
    const objectsWith = (text: string) => validateUpdate(updateWithEmbed({ text })).objects
    expect(objectsWith(`\\" 1e20, ${'[{'.repeat(300)}\\`)).toBe(objectsWith(''))
  })
  it('decodes an image of megabytes at once, and not character by character', () => {
    const update = updateWithEmbed({ alt: 'ñandú', image: `data:image/png;base64,${'1e20'.repeat(1_000_000)}` })
    const fromCodePoint = vi.spyOn(String, 'fromCodePoint').mockImplementation(() => expect.unreachable())
    onTestFinished(() => fromCodePoint.mockRestore())
    expect(validateUpdate(update).bytes).toBeGreaterThan(4_000_000)
  })
  it.each([
    ['too large', [...Array(7).fill(0xff), 0x7f]],
    ['with so many zeros that its factor overflows', [...Array(200).fill(0x80), 0]],
    ['without an end', Array(200).fill(0x80)],
  ])('refuses a number %s', (_, number) => {
    expect(() => validateUpdate(Uint8Array.from([...number, 0]))).toThrow(MalformedUpdate)
    const integerInList = [1, 1, 7, 0, 8, 1, 1, 97, 1, 125, ...number, 0]
    expect(() => validateUpdate(Uint8Array.from(integerInList))).toThrow(MalformedUpdate)
  })
  it('rejects corrupted updates that yjs would fail on or apply slowly', { timeout: 60_000 }, () => {
    const seed = 20_261_121
    const random = new SeededRandom(seed)
    const sources = updatesOfAllKinds()
    const base = encodeStateAsUpdate(sources.doc)
    let passed = 0
    let slowestMs = 0
    for (let count = 0; count < repetitions(20_000); count++) {
      const bytes = corrupted(random.pick(sources.updates), random)
      const startedAt = process.cpuUsage() // independent of other processes
      try {
        validateUpdate(bytes)
      } catch (error) {
        expect(error, `seed ${seed}, ${count}`).toBeInstanceOf(MalformedUpdate)
        continue
      }
      passed++
      const doc = new Doc()
      applyUpdate(doc, base)
      expect(() => applyUpdate(doc, bytes), `seed ${seed}, ${count}: ${bytes}`).not.toThrow()
      slowestMs = Math.max(slowestMs, process.cpuUsage(startedAt).user / 1000)
      const copy = new Doc() // the result can be sent to other peers
      expect(() => applyUpdate(copy, encodeStateAsUpdate(doc)), `seed ${seed}, ${count}: ${bytes}`).not.toThrow()
      expect(() => copy.getText('text').insert(0, 'next')).not.toThrow()
    }
    expect(passed).toBeGreaterThan(repetitions(1000)) // otherwise the corruption is too coarse for a useful test
    expect(slowestMs).toBeLessThan(1000)
  })
})

function updateWithEmbed(embed: object): Uint8Array {
  const doc = new Doc()
  doc.getText('text').insertEmbed(0, embed)
  return encodeStateAsUpdate(doc)
}

function updatesOfAllKinds(): { readonly doc: Doc; readonly updates: readonly Uint8Array[] } {
  const doc = new Doc()
  doc.clientID = 7
  const updates: Uint8Array[] = []
  doc.on('update', bytes => updates.push(bytes))
  const text = doc.getText('text')
  text.insert(0, 'hello world')
  text.format(2, 4, { bold: true })
  text.insertEmbed(3, { image: 'x' })
  text.delete(1, 3)
  doc.getMap('map').set('key', [1, { two: null }])
  doc.getMap('map').set('key', new Uint8Array(3))
  doc.getArray('list').insert(0, [1, 2.5, 'three', true, null])
  doc.getArray('list').delete(1, 2)
  doc.getXmlFragment('page')
  return { doc, updates: [...updates, encodeStateAsUpdate(doc)] }
}

function corrupted(update: Uint8Array, random: SeededRandom): Uint8Array {
  const bytes = [...update]
  for (let changes = random.between(1, 3); changes > 0; changes--) {
    const at = random.between(0, bytes.length - 1)
    if (random.chance(0.7)) bytes[at] = random.between(0, 255)
    else if (random.chance(0.5)) bytes.splice(at, random.between(1, 4))
    else bytes.splice(at, 0, random.between(0, 255))
  }
  return Uint8Array.from(bytes)
}
