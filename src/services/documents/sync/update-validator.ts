// Checks the structure of a yjs update before it is applied, because yjs changes the document while it is still decoding. The grammar
// is that of UpdateDecoderV1 in yjs 13. Version 2 is not accepted: a few bytes of it can block a tab for seconds (yjs#687).

import { documentClientsMax, documentObjectsMax, documentRootsMax } from '../limits.ts'
import { anyObjectTag, UnsupportedUpdate, UpdateScanner } from './update-scanner.ts'

export interface UpdateSummary {
  /** The clients whose edits it contains. */
  readonly clients: readonly number[]
  /** The clock that each client must have reached in a document before the update can be applied to it. */
  readonly requiredClocks: ReadonlyMap<number, number>
  /** The names of the top-level types that it mentions. */
  readonly roots: ReadonlySet<string>
  readonly subdocuments: number
  /** Its structs and their values, as an estimate of its memory use. */
  readonly objects: number
  readonly bytes: number
}

/** Throws `MalformedUpdate`. */
export function validateUpdate(update: Uint8Array): UpdateSummary {
  const scanner = new StructScanner(update)
  const { contained, requiredClocks, roots } = scanner
  let previousClient = Number.POSITIVE_INFINITY
  for (let count = scanner.varUint('clients'); count > 0; count--)
    previousClient = validateStructs(scanner, previousClient)
  const deletionEnds = new Map<number, number>()
  for (let count = scanner.varUint('deletions'); count > 0; count--) validateDeleteSet(scanner, deletionEnds)
  scanner.expectEnd()
  for (const [client, { start, end }] of contained)
    if ((requiredClocks.get(client) ?? 0) <= end) requiredClocks.set(client, start)
  const { subdocuments, objects } = scanner
  return { clients: [...contained.keys()], requiredClocks, roots, subdocuments, objects, bytes: update.length }
}

class StructScanner extends UpdateScanner {
  /** The range of clocks that the update has for each client. */
  readonly contained = new Map<number, { readonly start: number; readonly end: number }>()
  readonly requiredClocks = new Map<number, number>()
  readonly roots = new Set<string>()
  subdocuments = 0
  deletions = 0

  require(client: number, clock: number): void {
    if (clock > (this.requiredClocks.get(client) ?? 0)) this.requiredClocks.set(client, clock)
    this.limit('clients', this.requiredClocks.size, documentClientsMax)
  }
}

/** Reads one client's structs and returns the client. yjs relies on the descending order when it merges updates. */
function validateStructs(scanner: StructScanner, previousClient: number): number {
  const count = scanner.varUint('structs')
  const client = scanner.varUint('client')
  if (client >= previousClient) scanner.fail('client', `${client} after ${previousClient}`)
  let clock = scanner.varUint('clock')
  const start = clock
  for (let struct = 0; struct < count; struct++) {
    const length = readStructLength(scanner, client, clock)
    if (length < 1 || !Number.isSafeInteger(clock + length)) scanner.fail('length', `${length} from clock ${clock}`)
    clock += length
    scanner.countObjects(1)
  }
  scanner.contained.set(client, { start, end: clock })
  scanner.limit('clients', scanner.contained.size, documentClientsMax)
  return client
}

/** yjs writes each client's ranges in ascending order, without overlaps. */
function validateDeleteSet(scanner: StructScanner, ends: Map<number, number>): void {
  const client = scanner.varUint('client')
  for (let count = scanner.varUint('deletions'); count > 0; count--) {
    const clock = scanner.varUint('deletion')
    const length = scanner.varUint('deletion')
    if (length < 1 || !Number.isSafeInteger(clock + length) || clock < (ends.get(client) ?? 0))
      scanner.fail('deletion', `${length} from clock ${clock}`)
    ends.set(client, clock + length)
    scanner.require(client, clock + length)
    scanner.limit('deletions', ++scanner.deletions, documentObjectsMax)
  }
}

/** The upper bits say which neighbors the struct refers to. If there are none, it refers to its parent. */
const originBit = 0x80
const rightOriginBit = 0x40
const parentSubBit = 0x20
const contentRefBits = 0x1f
const skipStructRef = 10

function readStructLength(from: StructScanner, client: number, clock: number): number {
  const info = from.byte('struct')
  const kind = info & contentRefBits
  if (info === skipStructRef) from.require(client, Number.POSITIVE_INFINITY) // a gap, which no clock of the update covers
  if (kind === 0 || info === skipStructRef) return from.varUint('length')
  const readContent = contentReaders[kind]
  if (readContent === undefined) throw new UnsupportedUpdate(`update.struct: unknown kind ${kind}`)
  if (info & originBit) validateIdPrecedes(from, 'origin', client, clock)
  if (info & rightOriginBit) validateIdPrecedes(from, 'rightOrigin', client, clock)
  if ((info & (originBit | rightOriginBit)) === 0) {
    if (from.varUint('parent') === 1) from.roots.add(from.decodedText('parent'))
    else validateIdPrecedes(from, 'parent', client, clock)
    if (info & parentSubBit) from.text('parentKey')
    from.limit('roots', from.roots.size, documentRootsMax)
  }
  return readContent(from)
}

/** An edit cannot refer to itself, or to a later edit by the same client. */
function validateIdPrecedes(
  from: StructScanner,
  field: 'origin' | 'rightOrigin' | 'parent',
  client: number,
  clock: number,
): void {
  const ofClient = from.varUint(field)
  const ofClock = from.varUint(field)
  if (ofClient !== client) from.require(ofClient, ofClock + 1)
  else if (ofClock >= clock) from.fail(field, `clock ${ofClock}, which is not before ${clock}`)
}

const ofLengthOne =
  (read: (from: StructScanner) => void) =>
  (from: StructScanner): number => {
    read(from)
    return 1
  }

/** Readers that return the length of each kind of content. yjs has no other kinds. */
const contentReaders: readonly (((from: StructScanner) => number) | undefined)[] = [
  undefined, // garbage collected, without content
  from => from.varUint('deleted'),
  from => from.array('json', () => from.json(true)),
  ofLengthOne(from => from.skip(from.varUint('binary'), 'binary')),
  from => from.text('string'),
  ofLengthOne(from => from.json(false)),
  ofLengthOne(from => {
    from.text('format')
    from.json(false)
  }),
  ofLengthOne(from => {
    const type = from.varUint('type')
    if (type > 6) throw new UnsupportedUpdate(`update.type: unknown type ${type}`)
    if (type === xmlElementTypeRef || type === xmlHookTypeRef) from.text('type')
    from.countObjects(objectsPerType)
  }),
  from => from.array('any', () => from.any(0)),
  ofLengthOne(from => {
    from.text('document')
    if (from.byte('document') !== anyObjectTag) from.fail('document', 'options that are not an object')
    from.array('document', () => {
      if (!subdocumentOptions.includes(from.decodedText('document')))
        throw new UnsupportedUpdate('update.document: unknown option')
      from.any(1)
    })
    from.subdocuments++
  }),
]

const xmlElementTypeRef = 3
const xmlHookTypeRef = 5
/** A shared type has a map and two lists of observers. */
const objectsPerType = 2
/** yjs passes all options to the constructor of `Doc`, although it writes only these. */
const subdocumentOptions = ['gc', 'autoLoad', 'meta']
