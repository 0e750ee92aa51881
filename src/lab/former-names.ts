// Keeps URLs, share links and trace files readable after a name in a built-in lab changes.

import { isRecord } from '../engine/core/schema.ts'
import { recordFrom } from '../engine/core/sparse-record.ts'
import { registeredLab } from './registered-labs.ts'

type Renames = Readonly<Record<string, string>>

/**
 * Maps each lab's former names to its current ones. A plain entry renames a field, a variant, an option or a mutant. An
 * entry such as `phase.siren` applies only directly under that field, and is the only way to rename an enum value, since
 * other strings may be user data. A lab must never reuse a former name. Volatile state is listed too, because a
 * recording that starts mid-run contains it.
 */
const formerNames: Readonly<Record<string, Renames>> = {
  actors: {
    startAnew: 'restart',
    cookMs: 'workMs',
    talkMs: 'otherMessageMs',
    guestTimeoutMs: 'requestTimeoutMs',
    inHand: 'processing',
    guests: 'pendingRequests',
    pan: 'privateState',
    keepsThePan: 'keepsPrivateState',
  },
  'all-reduce': { drawings: 'examples', countsDrawingsAtOnce: 'countsExamplesAtOnce' },
  'block-store': { scratch: 'corrupt' },
  chord: { knowsOnlyNeighbours: 'knowsOnlyNeighbors' },
  clocks: { note: 'message', notes: 'messages' },
  'concurrent-updates': {
    enter: 'increment',
    door: 'client',
    'role.door': 'client',
    visit: 'sequenceNumber',
    visits: 'increments',
    visitsByDoor: 'incrementsByClient',
    visitor: 'currentRequest',
    forgetsVisitor: 'forgetsIncrement',
  },
  election: {
    passNote: 'ringMessage',
    passNoteReply: 'ringMessageReply',
    noteId: 'messageId',
    sentNotes: 'sentMessageIds',
    passesNotesForEver: 'forwardsForever',
  },
  'failure-models': {
    siren: 'send',
    'phase.siren': 'send',
    alarms: 'instances',
    sound: 'broadcast',
    sounds: 'broadcasts',
    hears: 'delivers',
    heard: 'delivered',
    hearsTooEarly: 'deliversTooEarly',
    believesMessengers: 'believesRelays',
  },
  fallacies: {
    wall: 'server',
    'role.wall': 'server',
    hung: 'cached',
    visitors: 'pendingReads',
    nextVisitor: 'nextReadId',
    hangsOlderPhotos: 'cachesOlderPhotos',
    hangsPhotosAfterNo: 'cachesForbiddenPhotos',
  },
  'file-sync': { laptop: 'client', 'role.laptop': 'client' },
  'leader-follower': { handIn: 'write', essays: 'entries', 'durable.essays': 'log', 'saved.essays': 'log' },
  'lease-lock': { lent: 'granted', lendsTwice: 'grantsTwice' },
  'load-balancing': { eat: 'sendRequest', guest: 'client', guests: 'requests', hashesTheVisit: 'hashesTheRequest' },
  'master-worker': { forgetsTheLastLaptop: 'forgetsTheLastWorker' },
  'mutual-exclusion': { lentTo: 'holder', forgetsWhoHasTheKey: 'forgetsTheHolder' },
  'partitioned-log': {
    notes: 'records',
    reader: 'consumer',
    'role.reader': 'consumer',
    readers: 'consumers',
    readerCount: 'consumerCount',
    checkReaders: 'checkConsumers',
    did: 'processed',
    believesOldReaders: 'believesOldConsumers',
    'topic.notes': 'records',
  },
  'quorum-store': { forgetsNeighbours: 'forgetsNeighbors' },
  saga: {
    journey: 'sagaId',
    'f.journey': 'saga',
    journeyCount: 'sagaCount',
    journeys: 'sagas',
    latestJourney: 'latestSagaId',
    agent: 'orchestrator',
    'role.agent': 'orchestrator',
    company: 'service',
    'role.company': 'service',
    traveller: 'traveler',
    giveBack: 'compensate',
    giveBackReply: 'compensateReply',
    returned: 'compensated',
    forgetsJourneys: 'forgetsSagas',
  },
  search: {
    askNeighbours: 'indexTimeout',
    neighbours: 'neighbors',
    neighbourCount: 'neighborCount',
    keepsNeighbours: 'keepsNeighbors',
  },
  sharding: { photo: 'key', photos: 'keys', show: 'get', showReply: 'getReply', look: 'read', browse: 'rangeQuery' },
  snapshot: { purses: 'balances' },
  termination: {
    call: 'work',
    callForHelp: 'sendWork',
    called: 'sentWork',
    sat: 'becamePassive',
    isStained: 'isBlack',
    receivedCalls: 'receivedIds',
    callPerMille: 'sendPerMille',
    'method.whoSits': 'naive',
    'method.whoSitsAndCalls': 'safra',
    countsNoCalls: 'countsNoMessages',
    leavesNoStain: 'neverTurnsBlack',
  },
  'two-phase-commit': { traveller: 'traveler' },
}

/** The framework's fields whose contents are defined by a protocol. */
const payloadFields = new Set([
  'options',
  'message',
  'timer',
  'event',
  'request',
  'response',
  'job',
  'result',
  'durable',
  'state',
  'target',
  'value',
  'fields',
])
/** The framework's fields in which a string is one of the lab's names, or a path of them. See `ByzantineAction`. */
const nameFields = new Set(['mutant', 'f', 'message', 'name', 'field'])
/** Input is not validated yet, so it may be nested deeply enough to overflow the stack. No lab's schema is this deep. */
const depthMax = 32

/** Updates the lab's names in a trace header, a trace event, a share link or a part of one. */
export function withCurrentNames<T>(labName: string, saved: T): T {
  // A page's own lab may be a copy of a built-in one that still uses the former names.
  const hasFormerNames = Object.hasOwn(formerNames, labName) && registeredLab(labName) === null
  return hasFormerNames ? (renameInEnvelope(formerNames[labName]!, saved, 0) as T) : saved
}

function renameInEnvelope(renames: Renames, envelope: unknown, depth: number): unknown {
  if (depth > depthMax) return envelope
  if (Array.isArray(envelope)) return envelope.map(item => renameInEnvelope(renames, item, depth + 1))
  if (!isPlainRecord(envelope)) return envelope
  // A Byzantine action names the field that its value replaces.
  const claimedField = typeof envelope.field === 'string' ? envelope.field.split('.').at(-1) : undefined
  const rename = (field: string, value: unknown): unknown => {
    if (typeof value === 'string' && nameFields.has(field))
      return value.replace(/[^.]+/g, name => currentName(renames, field, name))
    if (payloadFields.has(field)) return renameInPayload(renames, value, claimedField ?? field, depth + 1)
    return renameInEnvelope(renames, value, depth + 1)
  }
  return recordFrom(Object.entries(envelope).map(([field, value]) => [field, rename(field, value)]))
}

/** A record's keys are names. A map's keys are data. */
function renameInPayload(renames: Renames, value: unknown, parent: string, depth: number): unknown {
  if (depth > depthMax) return value
  if (typeof value === 'string') return lookUp(renames, parent === 'type' ? value : `${parent}.${value}`) ?? value
  const rename = (item: unknown, field = parent) => renameInPayload(renames, item, field, depth + 1)
  if (Array.isArray(value)) return value.map(item => rename(item))
  if (value instanceof Set) return new Set(Array.from(value, item => rename(item)))
  if (value instanceof Map) return new Map(Array.from(value, ([key, item]) => [key, rename(item)]))
  if (!isPlainRecord(value)) return value
  return recordFrom(
    Object.entries(value).map(([field, item]) => [currentName(renames, parent, field), rename(item, field)]),
  )
}

const currentName = (renames: Renames, parent: string, name: string): string =>
  lookUp(renames, `${parent}.${name}`) ?? lookUp(renames, name) ?? name

const lookUp = (renames: Renames, name: string): string | undefined =>
  Object.hasOwn(renames, name) ? renames[name] : undefined

const isPlainRecord = (value: unknown): value is Record<string, unknown> =>
  isRecord(value) && Object.getPrototypeOf(value) === Object.prototype
