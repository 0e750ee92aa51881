// Guarantee: an imported file is validated like a peer's update, and an invalid one leaves the document unchanged.

import { expect, it, vi } from 'vitest'
import { Doc, encodeStateAsUpdate } from 'yjs'
import { subdocumentsMax } from '../../../src/services/documents/limits.ts'
import { MalformedUpdate } from '../../../src/services/documents/sync/update-scanner.ts'
import { encodedStateOf, insertText, textOf } from '../../unit/services/documents/in-memory-rooms.ts'
import { attackStoredDocument, bytesOf } from '../malicious-document-peer.ts'

it('a file cannot delete text that is written later', async () => {
  const { member, join } = await attackStoredDocument()
  const bob = await join('bob')
  member.document.import(bytesOf(0, 1, bob.document.doc.clientID, 1, 0, 1000))
  insertText(bob, 'still ')
  await vi.advanceTimersByTimeAsync(100)
  expect(textOf(member)).toBe('still precious')
})

it('a file that would make the document too large is refused, and changes nothing', async () => {
  const { document } = (await attackStoredDocument()).member
  const fullFile = () => {
    const source = new Doc()
    source.getArray('x').push(Array.from({ length: subdocumentsMax }, () => new Doc()))
    return encodeStateAsUpdate(source)
  }
  document.import(fullFile())
  const before = encodedStateOf(document.doc)
  expect(() => document.import(fullFile())).toThrow(MalformedUpdate)
  expect(encodedStateOf(document.doc)).toBe(before)
})
