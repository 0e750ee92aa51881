// How a shared note is reached, and the links that say so. Each note has a room of its own, whose key keeps the relay from
// reading it, and a key pair. The edit link holds the secret key. The view link holds only the public one, so peers reject its edits.

import { publicKeyOf } from '../../src/algorithms/crypto/ed25519.ts'
import { fromHex, toHex } from '../../src/engine/core/bytes.ts'
import { accepts } from '../../src/engine/core/codec.ts'
import { peerId } from '../../src/engine/core/ids.ts'
import { enumOf, type Infer, record, textOf } from '../../src/engine/core/schema.ts'
import { randomId } from '../../src/network/base/identity/random-id.ts'
import { relaysOfPage, siteOfPage } from '../../src/network/discovery/site.ts'
import { linkFields, parseRoomLink, RoomLinkError, roomLink } from '../../src/network/room/link.ts'
import { isRoomKey, newRoomKey } from '../../src/network/room/room-key.ts'
import {
  createWriterProof,
  documentIdOf,
  newDocumentKeys,
  type WritePermit,
} from '../../src/services/documents/write-permission.ts'

export const noteKind = enumOf('text', 'board')
export type NoteKind = Infer<typeof noteKind>

const fieldsWithoutKey = {
  room: textOf(256),
  password: textOf(256),
  document: textOf(256),
  owner: textOf(64),
  secret: textOf(64),
  grant: textOf(128),
  /** Only the user can change `ask` to `allowed`. A link or a file never does. */
  publicServers: enumOf('unused', 'ask', 'allowed'),
}

/**
 * Notes that earlier releases shared have a password instead of a room key. Links to the former Documents page have neither,
 * name other documents, and may have a grant or no owner.
 */
export const noteAccess = record({ ...fieldsWithoutKey, roomKey: textOf(64) })
export type NoteAccess = Infer<typeof noteAccess>

/** Version 1 of saved notes and of backups had no room keys. */
export const firstNoteAccess = record(fieldsWithoutKey)

export function upgradeAccess<Saved extends { readonly access: Infer<typeof firstNoteAccess> | null }>(saved: Saved) {
  return { ...saved, access: saved.access && { ...saved.access, roomKey: '' } }
}

const documentName = 'note'

/** A static host has no relay, so its devices can meet only through public servers. */
export const hasRelay = (): boolean => relaysOfPage().length > 0

/** Call this only when the user has asked to share, and has been told about any public servers. */
export function newAccess(): NoteAccess {
  const { secretKey: secret, publicKey: owner } = newDocumentKeys()
  const publicServers = hasRelay() ? 'unused' : 'allowed'
  return {
    room: randomId(),
    roomKey: newRoomKey(),
    password: '',
    document: documentName,
    owner,
    secret,
    grant: '',
    publicServers,
  }
}

export const canEdit = (access: NoteAccess | null): boolean =>
  access === null || access.owner === '' || access.secret !== ''

export const isProtected = ({ roomKey, password }: NoteAccess): boolean => roomKey !== '' || password !== ''

export const permitOf = ({ secret, grant }: NoteAccess): WritePermit | null =>
  secret === '' ? null : { secretKey: secret, ...(grant !== '' && { grant }) }

export const isSameNote = (one: NoteAccess | null, other: NoteAccess | null): boolean =>
  one !== null &&
  (['room', 'roomKey', 'password', 'document', 'owner'] as const).every(field => one[field] === other?.[field])

/** The owner's key comes last, so that a link which was cut short is recognized as damaged. */
export function linkTo(kind: NoteKind, access: NoteAccess, right: 'edit' | 'view'): string {
  const { room, roomKey, password, document, owner, secret, grant, publicServers } = access
  const isEdit = right === 'edit'
  const fields = {
    kind: kind === 'board' ? kind : '',
    document: document === documentName ? '' : document,
    key: isEdit && grant === '' ? '' : owner,
    ...(isEdit && { grant, secret }),
  }
  const address = {
    room,
    site: siteOfPage(),
    relays: relaysOfPage().map(relay => new URL(relay, location.href).href),
    ...(publicServers !== 'unused' && { meet: 'anywhere' as const }),
    ...(roomKey !== '' && { key: roomKey }),
    ...(password !== '' && { password }),
    hasPassword: password !== '',
  }
  const link = roomLink(
    { address },
    { includePassword: true, fields: Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== '')) },
  )
  return Object.assign(new URL(link), { search: '' }).href // The recipient's browser chooses their language.
}

/** Null if the URL names no room. Throws `RoomLinkError` if it is damaged. */
export function parseNoteLink(
  link: string,
): { readonly kind: NoteKind; readonly access: NoteAccess; readonly site: string } | null {
  const address = parseRoomLink(link)
  if (address === null) return null
  const fields = linkFields(link)
  const secret = fields.get('secret') ?? ''
  const access: NoteAccess = {
    room: address.room,
    roomKey: address.key ?? '',
    password: address.password ?? '',
    document: fields.get('document') ?? documentName,
    owner: fields.get('key') ?? (/^[0-9a-f]{64}$/.test(secret) ? toHex(publicKeyOf(fromHex(secret))) : ''),
    secret,
    grant: fields.get('grant') ?? '',
    publicServers: address.meet === 'anywhere' ? 'ask' : 'unused',
  }
  if (!isValidAccess(access)) throw new RoomLinkError('invalid', 'This is not a complete link to a note.')
  return { kind: fields.get('kind') === 'board' ? 'board' : 'text', access, site: address.site }
}

export function isValidAccess(access: NoteAccess): boolean {
  const { room, roomKey, password, document: name, owner } = access
  if (!accepts(noteAccess, access) || room === '' || room.length > 64 || name === '') return false
  if (roomKey !== '' && (!isRoomKey(roomKey) || password !== '')) return false
  if (name === documentName && (!isProtected(access) || owner === '')) return false
  const permit = permitOf(access)
  if (owner === '') return permit === null
  try {
    if (permit === null) documentIdOf({ name, owner })
    else createWriterProof({ name, owner }, peerId('alone'), permit)
    return true
  } catch {
    return false
  }
}
