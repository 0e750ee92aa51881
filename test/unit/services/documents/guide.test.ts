// These tests run the examples in the guide to shared documents, in rooms with in-memory links.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { openDocument } from '../../../../src/services/documents/open-document.ts'
import type { SharedDocument } from '../../../../src/services/documents/public-types.ts'
import { grantWriting, newDocumentKeys } from '../../../../src/services/documents/write-permission.ts'
import { eventually } from '../../network/eventually.ts'
import { InMemoryRooms } from './in-memory-rooms.ts'

const guide = readFileSync(join(import.meta.dirname, '../../../../demo/docs/pages/documents.md'), 'utf8')

/** Returns the first example below a heading, without its import. */
const exampleUnder = (heading: string): string =>
  /```ts\nimport .*\n([\s\S]*?)\n```/.exec(guide.split(`## ${heading}\n`)[1]!)![1]!

/** Runs the code with these variables, and returns the documents that it opened. */
async function run(code: string, variables: Readonly<Record<string, unknown>>): Promise<SharedDocument[]> {
  const opened: SharedDocument[] = []
  const open: typeof openDocument = (...parameters) => {
    const document = openDocument(...parameters)
    opened.push(document)
    return document
  }
  const all = { openDocument: open, grantWriting, newDocumentKeys, ...variables }
  const body = new Function(...Object.keys(all), `return (async () => {${code}\n})()`)
  await body(...Object.values(all))
  return opened
}

it('the status example edits and saves a document', async () => {
  const rooms = new InMemoryRooms()
  const lines: string[] = []
  const console = { log: (...messages: unknown[]) => lines.push(messages.join(' ')) }
  const [notes] = await run(exampleUnder('Show the save status'), { joinRoom: async () => rooms.room('ann'), console })
  expect(notes!.doc.getText('text').toString()).toBe('Hello')
  expect(lines).toContain('alone saved 0')
  expect(lines).toContain('The edit is on disk.')
  expect(lines.join()).not.toContain('Warning')
})

it('the versions example restores the first draft', async () => {
  const rooms = new InMemoryRooms()
  const [notes] = await run(exampleUnder('Save and restore versions'), { joinRoom: async () => rooms.room('ann') })
  expect(notes!.doc.getText('text').toString()).toBe('Hello')
})

it('in the permissions example, the reader receives the edits of the writer', async () => {
  const classroom = new InMemoryRooms()
  const joinRoom = async ({ name }: { readonly name: string }) => classroom.room(name)
  const [reader, writer] = (await run(exampleUnder('Restrict who can write'), { joinRoom })) as [
    SharedDocument,
    SharedDocument,
  ]
  expect([reader, writer].map(({ status }) => status.canWrite)).toEqual([false, true])
  writer.doc.getText('text').insert(0, 'written')
  await eventually(() => reader.doc.getText('text').toString()).toBe('written')
  await Promise.all([reader.close(), writer.close()])
})
