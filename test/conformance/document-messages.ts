// Checks the yjs and awareness updates that documents exchange against recorded bytes. We do not use the framing of y-protocols.

import { Awareness, applyAwarenessUpdate, encodeAwarenessUpdate } from 'y-protocols/awareness'
import { applyUpdate, Doc, encodeStateAsUpdate, encodeStateAsUpdateV2, encodeStateVector } from 'yjs'
import { fromHex, toHex } from '../../src/engine/core/bytes.ts'
import { failCheck } from '../../src/engine/core/failed-check.ts'
import { casesByField, type Format, hex, listOf, mapOf, objectOf, optional, parseJson, text } from './format.ts'
import { type CaseResult, compare, defineTopic } from './topic.ts'

interface BytesCase {
  readonly name: string
  readonly expected: unknown
  actual(): unknown
}

const checkDocumentMessages = (cases: readonly BytesCase[]): CaseResult[] =>
  cases.map(({ name, expected, actual }) => compare(name, expected, actual))

const anything: Format<unknown> = value => value
const hexText: Format<string> = (value, path) => toHex(hex()(value, path))
const optionalHex = optional(hexText, null)

const session = objectOf({
  name: text,
  updatesV1: optional(listOf(hexText), []),
  updateB: optionalHex,
  state: optionalHex,
  stateV2: optionalHex,
  stateVector: optionalHex,
  json: optional(mapOf(anything), null),
  merged: optional(text, null),
  mergedStateVector: optionalHex,
})
const sessions = objectOf({ cases: listOf(session) })

/** Beside the sessions, each field is one message. */
export const documentMessages = defineTopic<BytesCase>({
  files: /^yjs\/.*\.json$/,
  parse(contents) {
    const facts = parseJson(contents.toString(), anything)
    const { cases } = sessions(facts, '')
    // The first client's updates include those that it received later from the others.
    const received = new Set(cases.map(({ updateB }) => updateB))
    const updates: string[] = []
    const found = cases.flatMap(facts => {
      updates.push(...facts.updatesV1.filter(update => !received.has(update)))
      if (facts.updateB !== null) updates.push(facts.updateB)
      return sessionCases(facts, [...updates])
    })
    const messages = casesByField((name, fact) => messageCases(name, fact))
    return [...found, ...messages(facts, '')]
  },
  check: checkDocumentMessages,
})

function sessionCases(facts: ReturnType<typeof session>, updates: readonly string[]): readonly BytesCase[] {
  const readDocument: Record<string, (doc: Doc) => unknown> = {
    state: doc => toHex(encodeStateAsUpdate(doc)),
    stateV2: doc => toHex(encodeStateAsUpdateV2(doc)),
    stateVector: doc => toHex(encodeStateVector(doc)),
    json: doc => new Map([...facts.json!].map(([name, content]) => [name, sharedTypeJson(doc, name, content)])),
    merged: doc => doc.getText('t').toString(),
    mergedStateVector: doc => toHex(encodeStateVector(doc)),
  }
  return Object.entries(readDocument).flatMap(([field, read]) => {
    const expected = facts[field as keyof typeof facts]
    if (expected === null) return []
    return [{ name: `${facts.name}, ${field}`, expected, actual: () => read(documentOf(updates)) }]
  })
}

function sharedTypeJson(doc: Doc, name: string, expected: unknown): unknown {
  if (typeof expected === 'string') return doc.getText(name).toString()
  return Array.isArray(expected) ? doc.getArray(name).toJSON() : doc.getMap(name).toJSON()
}

/** Null for an unknown field. */
function messageCases(name: string, fact: unknown): readonly BytesCase[] | null {
  const bytesCase = (actual: () => string): BytesCase[] => [{ name, expected: hexText(fact, name), actual }]
  const [, clientId] = /^awareness_update_client(\d+)$/.exec(name) ?? []
  if (clientId !== undefined) return bytesCase(() => reencodeAwareness(hex()(fact, name), Number(clientId)))
  if (name !== 'tiebreak') return null
  return [...mapOf(text)(fact, name)].map(([edits, expected]) => ({
    name: `${name}, ${edits}`,
    expected,
    actual: concurrentInsertions(edits),
  }))
}

function documentOf(updates: readonly string[]): Doc {
  const doc = new Doc()
  for (const update of updates) applyUpdate(doc, fromHex(update))
  return doc
}

function reencodeAwareness(update: Uint8Array, clientId: number): string {
  const awareness = new Awareness(new Doc())
  applyAwarenessUpdate(awareness, update, null)
  const bytes = encodeAwarenessUpdate(awareness, [clientId])
  awareness.destroy()
  return toHex(bytes)
}

/** `client3 "aaa"@0 || client5 "bbb"@0` */
function concurrentInsertions(edits: string): () => string {
  const insertions = edits.split(' || ').map(edit => {
    const [, clientId, inserted, at] =
      /^client(\d+) "(.*)"@(\d+)$/.exec(edit) ?? failCheck('tiebreak', 'client3 "aaa"@0 || client5 "bbb"@0', edits)
    return { clientId: Number(clientId), inserted: inserted!, at: Number(at) }
  })
  return () => {
    const updates = insertions.map(({ clientId, inserted, at }) => {
      const doc = new Doc()
      doc.clientID = clientId
      doc.getText('t').insert(at, inserted)
      return toHex(encodeStateAsUpdate(doc))
    })
    return documentOf(updates).getText('t').toString()
  }
}
