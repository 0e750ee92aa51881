// Enforces the roster. The gate wraps a room's network adapter and shows the room only the links on which both ends
// accept each other. On any other link, only the gate's own messages pass.

import { concatBytes } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { bool, type Infer, nullable, peer, record, textOf, variantOf } from '../../../engine/core/schema.ts'
import { EventEmitter } from '../../base/async/event-emitter.ts'
import { startInterval } from '../../base/async/unthrottled-timers.ts'
import { decodeOrNull, encodeWithSchema } from '../../base/encoding/schema-codec.ts'
import { RateLimiter } from '../../base/limits/rate-limiter.ts'
import type { RoomAdapterListener, RoomNetworkAdapter } from '../../connections/sessions/room-network-adapter.ts'
import { nameBytesMax, roomMessage } from '../../messaging/messages.ts'
import type { DialRule } from '../../transport/network-adapter.ts'
import {
  ageOf,
  ownerAuthor,
  type RecordName,
  type RecordStore,
  type StoredRecord,
  sentRecord,
} from '../records/store.ts'
import { OwnerRecord } from './owner-record.ts'
import { type BackupCipher, backupHoldersMax, type RosterBackup, rosterBackup } from './roster-backup.ts'
import type { RosterRecord } from './roster-record.ts'
import {
  emptyRoster,
  ownerRole,
  ownerTabTopic,
  type RosterState,
  removedIn,
  rosterTopic,
  type Verdict,
  verdict,
  verdictOn,
} from './roster-state.ts'

/** A newcomer gives the owner this long to connect to it before it asks other peers for the roster. */
const ownerWaitMs = 1500
/** The owner needs longer for a crowd. If the whole crowd asked each other, the handshakes would swamp the relay. */
const ownerWaitMsPerPeer = 150
/** For everything that is not charged to a member's budget. The most expensive message costs one signature check. */
const messageRate = { perSecond: 20, capacity: 100 }

const greeting = record({
  accepts: bool,
  /** Sent only to the owner, who needs it to decide whom to admit. */
  name: textOf(nameBytesMax),
  /** Sent only by the owner. */
  verdict: nullable(verdict),
})
type Greeting = Infer<typeof greeting>

export const gateMessage = variantOf({
  /** Sent when a link opens, which is when `isFirst` is set, and again whenever its content changes. */
  greeting: { isFirst: bool, greeting },
  record: sentRecord,
  /** From the owner to a member of the audience, and back to the owner's next tab. */
  backup: { backup: rosterBackup },
})
/** The first byte of a gate message. No room message starts with it. */
export const gateTag = 0xff
const backupTopic = 'backup'
const olderRostersTopic = 'older rosters'
const gossipTags = [
  encodeWithSchema(roomMessage, { type: 'gossip', isFirst: false, rpcs: [] })[0],
  encodeWithSchema(roomMessage, { type: 'membership', message: { type: 'digest', digest: 0 } })[0],
]

class Link {
  received: Greeting | null = null
  /** The last greeting we sent, as JSON. */
  sent: string | null = null
  readonly sentVersions = new Map<string, number | string>()
  /** How the room sees the link; null while it is hidden. */
  exposedAs: 'peer' | 'audience' | null = null
  hasBeenPeer = false

  /** Returns false if this version has already been sent. */
  markSent(topic: string, version: number | string): boolean {
    if (this.sentVersions.get(topic) === version) return false
    this.sentVersions.set(topic, version)
    return true
  }
}

export class AdmissionGate {
  readonly self: PeerId
  /** Whether this tab has the owner's key. */
  readonly isOwner: boolean
  readonly list: RosterRecord
  readonly ownerTab: OwnerRecord<PeerId>
  readonly events = new EventEmitter<{ change: undefined; close: undefined }>()
  readonly #inner: RoomNetworkAdapter
  readonly #store: RecordStore
  readonly #cipher: BackupCipher | null
  readonly #links = new Map<PeerId, Link>()
  readonly #rates = new RateLimiter<PeerId>(messageRate)
  #listener: RoomAdapterListener | null = null
  #name = ''
  /** Outlives the link to the owner, until a new roster arrives. */
  #toldVerdict: Verdict | null = null
  #hasWaitedForOwner = false
  #groups: { readonly of: RosterState | undefined; readonly indexes: ReadonlyMap<PeerId, number> } | null = null
  /** Kept for the owner. */
  #backup: RosterBackup | null = null

  /** Only the owner has a cipher. */
  constructor(inner: RoomNetworkAdapter, store: RecordStore, list: RosterRecord, cipher: BackupCipher | null) {
    const isOwner = cipher !== null
    this.#cipher = cipher
    this.self = inner.self
    this.isOwner = isOwner
    this.#inner = inner
    this.#store = store
    this.list = list
    this.ownerTab = new OwnerRecord(store, ownerTabTopic, peer, isOwner)
    store.mayExchange = (id, name) => this.#mayExchange(id, name)
    this.list.subscribe(() => {
      this.#toldVerdict = null
      this.#rulesChanged()
      for (const name of store.all())
        if (name.author !== this.self && !this.#mayPublish(name.author)) store.delete(name)
    })
    this.ownerTab.subscribe(() => this.#rulesChanged())
  }

  /** What the room uses in place of the inner adapter. */
  get adapter(): RoomNetworkAdapter {
    const inner = this.#inner
    return {
      ...inner,
      peers: () => this.exposedPeers(),
      send: (to, bytes, delivery) => (this.#passes(to, bytes) ? inner.send(to, bytes, delivery) : undefined),
      unconnectedPeers: () => inner.unconnectedPeers?.().filter(id => this.#accepts(id)) ?? [],
      hasMet: id => this.#sharesGossipWith(id) && (inner.hasMet?.(id) ?? true),
      keepConnected: id => this.#accepts(id) && (inner.keepConnected?.(id) ?? true),
      open: listener => this.#open(listener),
    }
  }

  /** The tab that acts for the owner. A tab that the owner has removed needs the key to claim that again. */
  get owner(): PeerId | undefined {
    const id = this.ownerTab.value
    return this.#removed.includes(id!) && this.ownerTab.version <= this.list.version ? undefined : id
  }

  get #removed(): readonly PeerId[] {
    return removedIn(this.list.value ?? emptyRoster)
  }

  /** Null until this peer has heard from the owner or a member. */
  get ownVerdict(): Verdict | null {
    return this.#toldVerdict ?? this.verdictOn(this.self)
  }

  verdictOn(id: PeerId): Verdict | null {
    if (id === this.owner) return { standing: 'member', role: ownerRole }
    return this.list.value === undefined ? null : verdictOn(id, this.list.value)
  }

  exposedPeers(): PeerId[] {
    return [...this.#links.keys()].filter(id => this.#links.get(id)!.exposedAs !== null)
  }

  isReachable(id: PeerId): boolean {
    return this.#links.get(id)?.exposedAs != null && this.#inner.statusOf?.(id)?.isReachable !== false
  }

  /** Whether this peer wants a link to the other one, and has none. */
  isMissing(id: PeerId): boolean {
    return !this.#links.has(id) && this.#dialRule(id) !== 'never'
  }

  /** The names that connected peers have sent, whether or not they are admitted. */
  greetedNames(): [PeerId, string][] {
    return [...this.#links].flatMap(([id, { received }]) => (received === null ? [] : [[id, received.name]]))
  }

  setName(name: string): void {
    this.#name = name
    this.#update()
  }

  #open(listener: RoomAdapterListener): () => void {
    this.#listener = listener
    const close = this.#inner.open({
      ...listener,
      statusChanged: id => {
        listener.statusChanged?.(id)
        if (this.isOwner && id === this.owner) this.events.emit('change', undefined) // This tab may have to take over.
      },
      receive: (from, bytes) => this.#receive(from, bytes),
      peersChanged: peers => {
        const remaining = new Set(peers)
        for (const id of this.#links.keys()) if (!remaining.has(id)) this.#links.delete(id)
        const added = peers.filter(id => !this.#links.has(id))
        for (const id of added) this.#links.set(id, new Link())
        this.#update(added)
      },
    })
    const cancelWait = this.#waitForOwner()
    this.#rulesChanged()
    return () => {
      this.#listener = null
      cancelWait()
      close()
      this.events.emit('close', undefined)
    }
  }

  /** The wait starts once there is someone to ask, since reaching the relay can take a while too. */
  #waitForOwner(): () => void {
    let waitedMs = 0
    const stop = startInterval(ownerWaitMs, () => {
      const peerCount = this.#links.size + (this.#inner.unconnectedPeers?.().length ?? 0)
      if (peerCount > 0) waitedMs += ownerWaitMs
      if (waitedMs === 0 || waitedMs < peerCount * ownerWaitMsPerPeer) return
      stop()
      this.#hasWaitedForOwner = true
      this.#rulesChanged()
    })
    return stop
  }

  #accepts(id: PeerId): boolean {
    if (id === this.owner) return true
    const standing = this.verdictOn(id)?.standing
    if (standing === 'audience') return this.#isOwnerTab
    return standing === 'member' && this.ownVerdict?.standing === 'member' && !this.#areApart(id, this.self)
  }

  #sharesGossipWith(id: PeerId): boolean {
    const isMember = this.#accepts(id) && this.verdictOn(id)?.standing === 'member'
    return isMember && this.ownVerdict?.standing === 'member' && this.#groupOf(id) === this.#groupOf(this.self)
  }

  #groupOf(id: PeerId): number | undefined {
    const roster = this.list.value
    if (this.#groups === null || this.#groups.of !== roster) {
      const entries = roster?.groups.flatMap((members, index) => members.map(member => [member, index] as const))
      this.#groups = { of: roster, indexes: new Map(entries) }
    }
    return this.#groups.indexes.get(id)
  }

  #areApart(one: PeerId, other: PeerId): boolean {
    const [first, second] = [this.#groupOf(one), this.#groupOf(other)]
    return first !== undefined && second !== undefined && first !== second
  }

  get #isOwnerTab(): boolean {
    return this.owner === this.self
  }

  /** The owner connects to every newcomer, so nobody else has to dial a peer that is not a full member. */
  #dialRule(id: PeerId): DialRule {
    const standing = this.ownVerdict?.standing
    if (standing === 'removed') return 'never'
    if (id === this.owner) return 'always'
    if (standing === 'audience') return 'never'
    if (this.#isOwnerTab) return this.verdictOn(id)?.standing === 'removed' ? 'never' : 'always'
    const isLookingForRoster = standing === undefined && this.#hasWaitedForOwner
    return isLookingForRoster || this.#accepts(id) ? 'topology' : 'never'
  }

  /** The audience takes no part in gossip, which would show it every member. Nor does gossip leave a group. */
  #passes(id: PeerId, bytes: Uint8Array): boolean {
    const exposedAs = this.#links.get(id)?.exposedAs
    if (!gossipTags.includes(bytes[0])) return exposedAs === 'peer' || exposedAs === 'audience'
    return exposedAs === 'peer' && this.#groupOf(id) === this.#groupOf(this.self)
  }

  #mayExchange(id: PeerId, { author, topic }: RecordName): boolean {
    if (this.#links.get(id)?.exposedAs === 'peer')
      return this.#mayPublish(author) && !this.#areApart(author, id) && !this.#areApart(author, this.self)
    return author === ownerAuthor && topic !== rosterTopic
  }

  /** Otherwise a member could plant records under invented keys, which would outlast its removal. */
  #mayPublish(author: PeerId): boolean {
    const standing = this.verdictOn(author)?.standing
    return author === ownerAuthor || standing === 'member' || standing === 'audience'
  }

  /** The audience has no roster to compare with, so a removed member could pass off an old one as the latest. */
  #takesRecord(from: PeerId, { author, topic }: RecordName): boolean {
    const isAudience = this.ownVerdict?.standing === 'audience'
    return author === ownerAuthor && (topic !== rosterTopic || !isAudience || from === this.owner)
  }

  #receive(from: PeerId, bytes: Uint8Array): void {
    if (bytes[0] !== gateTag && this.#passes(from, bytes)) return this.#listener?.receive(from, bytes)
    const delayMs = this.#rates.overdraw(from, 1, performance.now())
    if (delayMs > 0) this.#inner.pauseReading?.(from, delayMs)
    const message = bytes[0] === gateTag ? decodeOrNull(gateMessage, bytes.subarray(1), 'admission') : null
    if (message?.type === 'record' && this.#takesRecord(from, message.record))
      void (message.record.topic === rosterTopic ? this.list : this.#store).receive(message.record, message.ageMs)
    if (message?.type === 'backup') this.#receiveBackup(from, message.backup)
    if (message?.type !== 'greeting') return
    // A peer's first message can precede the adapter's notification, and it may have reconnected without one.
    const link = this.#links.get(from) ?? new Link()
    this.#links.set(from, link)
    if (message.isFirst && link.received !== null) {
      link.sent = ''
      link.sentVersions.clear()
    }
    // A peer ignores our rosters until it learns that it has left the audience, and replication will not resend these.
    if (message.greeting.accepts && link.received?.accepts === false) link.sentVersions.delete(olderRostersTopic)
    link.received = message.greeting
    // Only the owner's greeting can affect other links, because it carries this peer's standing.
    this.#update(from === this.owner ? undefined : [from])
  }

  #receiveBackup(from: PeerId, backup: RosterBackup): void {
    if (this.#cipher !== null) {
      const roster = this.#cipher.decrypt(backup)
      if (roster !== null) void this.list.receive(roster)
    } else if (from === this.owner && backup.version >= (this.#backup?.version ?? 0)) {
      this.#backup = backup
      this.#links.get(from)?.sentVersions.set(backupTopic, backup.version)
    }
  }

  #rulesChanged(): void {
    if (this.#listener === null) return
    this.#update()
    this.#inner.setDialRule?.(id => this.#dialRule(id))
  }

  /** Brings these links, or all of them, in line with the roster. Calling it again changes nothing. */
  #update(peers: readonly PeerId[] = [...this.#links.keys()]): void {
    if (this.#listener === null) return
    const told = this.#links.get(this.owner!)?.received?.verdict ?? null
    const standingBefore = this.ownVerdict?.standing
    if (told !== null && !this.isOwner) this.#toldVerdict = told
    let needsSecondPass = this.ownVerdict?.standing !== standingBefore
    for (const id of peers) {
      const link = this.#links.get(id)
      if (link === undefined) continue // It closed while we were greeting another.
      // A peer that is removed while it is unreachable must not get its backlog when it returns.
      if (link.exposedAs !== null && !this.#accepts(id)) this.#inner.discard?.(id, bytes => bytes[0] !== gateTag)
      const kind = this.#greet(id, link)
      // A link that changes its kind is hidden for one pass, so that gossip and records start over on it.
      const isRestarting = kind !== null && link.exposedAs !== null && kind !== link.exposedAs
      link.exposedAs = isRestarting ? null : kind
      link.hasBeenPeer ||= link.exposedAs === 'peer'
      needsSecondPass ||= isRestarting
    }
    this.#sendBackups()
    this.#listener.peersChanged(this.exposedPeers())
    if (needsSecondPass) this.#rulesChanged()
    this.events.emit('change', undefined)
  }

  /** Tells the peer what has changed, and returns how the room should see the link. */
  #greet(id: PeerId, link: Link): Link['exposedAs'] {
    const accepts = this.#accepts(id)
    const isAudience = [this.ownVerdict, this.verdictOn(id)].some(verdict => verdict?.standing === 'audience')
    // The owner's device may have missed a removal that this peer saw before it joined the audience.
    const isWitness = id === this.owner && !link.hasBeenPeer && this.#removed.length > 0
    this.#sendOwnerRecords(id, link, accepts && (!isAudience || isWitness))
    const greeting: Greeting = {
      accepts,
      name: id === this.owner ? this.#name : '',
      verdict: this.#isOwnerTab ? this.verdictOn(id) : null,
    }
    const [sent, json] = [link.sent, JSON.stringify(greeting)]
    link.sent = json
    if (sent !== json) this.#send(id, { type: 'greeting', isFirst: sent === null, greeting })
    if (!accepts || !link.received?.accepts) return null
    return isAudience ? 'audience' : 'peer'
  }

  #sendBackups(): void {
    const [owner, backup] = [this.owner!, this.#backup]
    if (backup !== null && this.#links.get(owner)?.markSent(backupTopic, backup.version))
      this.#send(owner, { type: 'backup', backup })
    const stored = this.#store.get({ author: ownerAuthor, topic: rosterTopic })
    if (!this.#isOwnerTab || stored === undefined) return
    const holders = [...this.#links].filter(([, { exposedAs }]) => exposedAs === 'audience').slice(0, backupHoldersMax)
    const due = holders.filter(([, link]) => link.markSent(backupTopic, stored.version))
    if (due.length === 0) return
    void this.#store.sign(stored).then(roster => {
      const backup = this.#cipher?.encrypt(roster)
      if (backup !== undefined) for (const [id] of due) this.#send(id, { type: 'backup', backup })
    })
  }

  #sendOwnerRecords(id: PeerId, link: Link, includesRoster: boolean): void {
    const send = (topic: string, records: readonly StoredRecord[]) => {
      if (!link.markSent(topic, records.map(({ version, hash }) => `${version} ${hash}`).join())) return
      for (const stored of records)
        void this.#store.sign(stored).then(record => this.#send(id, { type: 'record', record, ageMs: ageOf(stored) }))
    }
    const claim = this.#store.get({ author: ownerAuthor, topic: ownerTabTopic })
    const rosters = this.list.copies
    const isReplicating = link.exposedAs === 'peer'
    // Once the link is exposed, record replication takes over, but it carries only the highest version.
    if (!isReplicating && claim !== undefined) send(ownerTabTopic, [claim])
    if (!includesRoster) return
    // These go first, so that the peer does not enforce the highest version without the removals that it lacks.
    send(olderRostersTopic, rosters.slice(1))
    // Two members that accept each other usually hold the same roster, which grows with the room, so they leave it to
    // replication. A removal cannot wait for that, because the link may be hidden again by then.
    const isUrgent = this.#removed.length > 0 || this.isOwner || id === this.owner || link.received?.accepts === false
    if (!isReplicating && isUrgent) send(rosterTopic, rosters.slice(0, 1))
  }

  #send(to: PeerId, message: Infer<typeof gateMessage>): void {
    void this.#inner.send(to, concatBytes(Uint8Array.of(gateTag), encodeWithSchema(gateMessage, message)))
  }
}
