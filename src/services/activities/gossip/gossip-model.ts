// One peer's part in the gossip activity. It spreads rumors by rumor mongering or by gossipsub, and records every copy that
// arrives. The rumors and their copies are on its disk.

import { encode, schemasOf } from '../../../engine/core/codec.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Durable, Message } from '../../../engine/core/protocol.ts'
import { type Infer, list, nullable, peer, record, uint, uintMax } from '../../../engine/core/schema.ts'
import { toError } from '../../../engine/core/to-error.ts'
import { decodeOrNull } from '../../../network/base/encoding/schema-codec.ts'
import { randomId } from '../../../network/base/identity/random-id.ts'
import { truncateText } from '../../../network/messaging/messages.ts'
import type { RoomPeer } from '../../../network/messaging/room-peer.ts'
import type { RoomLike } from '../../../network/room/room-like.ts'
import { viaOtherPeers } from '../../../network/transport/network-adapter.ts'
import { type GossipNode, gossip } from '../../../protocols/gossip/protocol.ts'
import { type Gossip, keysMax, schema } from '../../../protocols/gossip/schemas.ts'
import { SavedFormat } from '../../../storage/format.ts'
import { gossipOptions, pacedGossipOptions, withoutAntiEntropy } from '../../node/protocol-options.ts'
import { type NodeMembers, type RunningNode, runNode } from '../../node/run-node.ts'
import { reachablePeers } from '../../reachability.ts'
import { RoomGroup } from '../../room-group.ts'
import type { ActivityModel, ModelOptions } from '../activity-model.ts'
import { type ModelDisk, noDisk, openModelDisk } from '../model-disk.ts'
import { textBytesMax } from './definition.ts'
import { openGossipsubTopic } from './gossipsub-topic.ts'
import {
  copiesMax,
  type GossipCopy,
  type GossipReport,
  type GossipSettings,
  gossipCopy,
  gossipReport,
  gossipSettings,
  meshPeersMax,
  rumorFields,
} from './report.ts'

const rumor = record({
  ...rumorFields,
  copies: list(gossipCopy, copiesMax),
  /** The peers that this one has pushed it to. Gossipsub does not say. */
  told: list(peer),
  /** The length of the first copy's path, if its sender has said. */
  hop: nullable(uint),
})
export type Rumor = Infer<typeof rumor>

const savedGossip = record({ rumors: list(rumor, keysMax), node: schema.durable })
type SavedGossip = Infer<typeof savedGossip>

/** @public */
export const gossipFormat = new SavedFormat('list of rumors', 1, savedGossip)

/** `hops` gives the sender's hop for each update in the message. */
const envelope = record({ message: schemasOf(schema).message, hops: list(nullable(uint), keysMax) })

const published = record(rumorFields)

export class GossipModel implements ActivityModel<GossipReport> {
  readonly reportSchema = gossipReport
  /** Why gossipsub is unavailable, for example because its code could not be downloaded. */
  error: string | null = null
  readonly #room: RoomLike
  readonly #group: RoomGroup<GossipSettings>
  readonly #onChange: () => void
  readonly #channel
  readonly #disk: ModelDisk<SavedGossip>
  #node: RunningNode<Gossip, GossipNode>
  #paceMs = 0
  #hasAntiEntropy = true
  #durable: Durable<Gossip>
  #rumors: readonly Rumor[]
  #mesh: readonly PeerId[] = []
  #topic: ReturnType<typeof openGossipsubTopic> | null = null
  #closeTopic = new AbortController()

  static async open(options: ModelOptions): Promise<GossipModel> {
    return new GossipModel(options, await openModelDisk(options, gossipFormat))
  }

  constructor({ room, includesEveryone, signal, onChange }: ModelOptions, disk: ModelDisk<SavedGossip> = noDisk) {
    this.#room = room
    this.#disk = disk
    this.#rumors = disk.saved?.rumors ?? []
    this.#durable = disk.saved?.node ?? { updates: [] }
    this.#onChange = onChange
    const settings = { version: 0, router: 'rumors', fanout: 2 } as const
    this.#group = new RoomGroup(room, 'gossip', gossipSettings, settings, includesEveryone)
    signal.addEventListener('abort', () => void this.#group.leave())
    this.#channel = this.#group.channel('rumors', { message: envelope })
    this.#node = this.#startNode(settings.fanout)
    this.#group.onLeave(() => this.#node.close())
    this.#channel.onMessage((from, { message, hops }) => this.#receive(from, message, hops))
    this.#group.on('change', () => {
      this.#adoptNewestSettings()
      onChange()
    })
    this.#group.onLeave(() => this.#closeTopic.abort())
    this.#adoptNewestSettings()
  }

  get settings(): GossipSettings {
    return this.#group.status
  }

  get report(): GossipReport {
    const newest = this.#rumors.at(-1)
    return {
      newest: newest === undefined ? null : { id: newest.id, text: newest.text, copies: newest.copies },
      mesh: this.settings.router === 'gossipsub' ? this.#mesh : null,
    }
  }

  /** The other participants that this peer can reach. */
  get neighbors(): readonly PeerId[] {
    return reachablePeers(this.#group)
  }

  /** The newest rumor is last. */
  get rumors(): readonly Rumor[] {
    return this.#rumors
  }

  /** Changes the settings of the whole group. */
  configure(changes: Partial<Omit<GossipSettings, 'version'>>): void {
    this.#applySettings({ ...this.settings, ...changes, version: timestampAfter(this.settings.version) })
  }

  /** Makes this peer wait before it passes a rumor on, so that people can watch the rumor travel. */
  setPace(paceMs: number): void {
    if (paceMs === this.#paceMs) return
    this.#paceMs = paceMs
    this.#restartNode(this.settings.fanout)
  }

  /** Without anti-entropy, this peer starts no exchanges. It still answers those of others. */
  setAntiEntropy(hasAntiEntropy: boolean): void {
    if (hasAntiEntropy === this.#hasAntiEntropy) return
    this.#hasAntiEntropy = hasAntiEntropy
    this.#restartNode(this.settings.fanout)
  }

  /** Applies settings that another peer has chosen, unless this peer has newer ones. */
  adopt(settings: GossipSettings): void {
    if (isNewer(settings, this.settings)) this.#applySettings(settings)
  }

  /** Resolves with the rumor's ID. */
  async send(fullText: string): Promise<string> {
    const text = truncateText(fullText, textBytesMax)
    const timestamp = timestampAfter(Number.parseInt(this.#rumors.at(-1)?.id ?? '', 10) || 0)
    const id = `${String(timestamp).padStart(16, '0')} ${randomId()}`
    const topic = this.#topic
    this.#recordCopy({ id, text }, null, topic === null ? 'push' : 'gossipsub', 0)
    if (topic === null) await this.#node.request({ type: 'write', key: id, value: text })
    else {
      await this.#save()
      await topic.then(network => network.publish(encode(published, { id, text }))).catch(this.#fail)
    }
    return id
  }

  #startNode(fanout: number): RunningNode<Gossip, GossipNode> {
    return runNode({
      protocol: gossip({
        ...pacedGossipOptions(this.#paceMs),
        ...(this.#hasAntiEntropy ? {} : withoutAntiEntropy),
        fanout,
      }),
      members: this.#overlayNeighbors(),
      send: (to, message) => {
        if (message.type === 'rumors') for (const { key } of message.updates) this.#recordPush(key, to)
        const updates = 'updates' in message ? message.updates : []
        const hops = updates.map(({ key }) => this.#rumors.find(({ id }) => id === key)?.hop ?? null)
        void this.#channel.send(to, { message, hops })
      },
      storage: {
        durable: this.#durable,
        save: durable => {
          this.#durable = durable
          return this.#save()
        },
      },
    })
  }

  #save(): Promise<void> | null {
    return this.#disk.save(() => ({ rumors: this.#rumors, node: this.#durable }))
  }

  #restartNode(fanout: number): void {
    if (this.#node.state === undefined) return
    this.#node.close()
    this.#node = this.#startNode(fanout)
  }

  /** In a large room, a message to any other member would first have to open a connection. That is only the last resort. */
  #overlayNeighbors(): NodeMembers {
    const { self } = this.#room
    const isDistant = (id: PeerId) => this.#room.peerOf(id)?.route === viaOtherPeers
    const all = () => {
      const { neighbors } = this
      const linked = neighbors.filter(id => !isDistant(id))
      return [self, ...(linked.length > 0 ? linked : neighbors)]
    }
    const watch = (listener: () => void) => {
      let known = all()
      const check = ({ id }: RoomPeer) => {
        // Most members of a large room are distant, and those make no difference to a peer that has links.
        if (isDistant(id) && !known.includes(id) && known.length > 1 && !known.some(isDistant)) return
        const before = known
        known = all()
        if (known.join() !== before.join()) listener()
      }
      const groupEvents = ['peer-join', 'peer-change', 'peer-leave'] as const
      const stops = [...groupEvents.map(name => this.#group.on(name, check)), this.#room.on('peer-change', check)]
      return () => {
        for (const stop of stops) stop()
      }
    }
    return { self, all, watch }
  }

  #receive(from: PeerId, message: Message<Gossip>, hops: readonly (number | null)[]): void {
    const via = message.type === 'rumors' ? 'push' : 'anti-entropy'
    for (const [index, { key, value }] of ('updates' in message ? message.updates : []).entries()) {
      const hop = hops[index] ?? null
      this.#recordCopy(
        { id: key, text: truncateText(value, textBytesMax) },
        from,
        via,
        hop === null ? null : Math.min(hop + 1, uintMax),
      )
    }
    this.#node.receive(from, message)
  }

  #recordCopy(
    { id, text }: Pick<Rumor, 'id' | 'text'>,
    from: PeerId | null,
    via: GossipCopy['via'],
    hop: number | null = null,
  ): void {
    const known = this.#rumors.find(rumor => rumor.id === id) ?? { id, text, copies: [], told: [], hop }
    if (known.copies.length === copiesMax) return
    const updated = { ...known, copies: [...known.copies, { from, via, atMs: Date.now() }] }
    this.#rumors = [...this.#rumors.filter(rumor => rumor !== known), updated]
      .sort((left, right) => (left.id < right.id ? -1 : 1))
      .slice(-gossipOptions.keptKeysMax)
    void this.#save()
    this.#onChange()
  }

  #recordPush(id: string, to: PeerId): void {
    this.#rumors = this.#rumors.map(rumor =>
      rumor.id === id && !rumor.told.includes(to) ? { ...rumor, told: [...rumor.told, to] } : rumor,
    )
    void this.#save()
    this.#onChange()
  }

  #setMesh(mesh: readonly PeerId[]): void {
    this.#mesh = mesh.slice(0, meshPeersMax)
    this.#onChange()
  }

  #adoptNewestSettings(): void {
    const all = [...this.#group.statuses.values()]
    this.adopt(all.reduce((newest, settings) => (isNewer(settings, newest) ? settings : newest)))
  }

  /** Every version of the settings gets a topic of its own, so that peers never mix old and new meshes. */
  #applySettings(settings: GossipSettings): void {
    if (settings.fanout !== this.settings.fanout) this.#restartNode(settings.fanout)
    this.#closeTopic.abort()
    this.#closeTopic = new AbortController()
    this.#topic = null
    this.error = null
    if (settings.router === 'gossipsub') {
      this.#topic = openGossipsubTopic(this.#room, this.#group, {
        name: `${settings.version} ${settings.fanout}`,
        meshDegree: settings.fanout,
        signal: this.#closeTopic.signal,
        meshChanged: mesh => this.#setMesh(mesh),
        received: (bytes, from) => {
          const message = decodeOrNull(published, bytes, 'message')
          if (message !== null) this.#recordCopy(message, from, 'gossipsub')
        },
      })
      this.#topic.catch(this.#fail)
    }
    this.#mesh = []
    this.#group.updateStatus(settings)
  }

  readonly #fail = (error: unknown): void => {
    this.error = toError(error).message
    this.#setMesh([])
  }
}

/** Follows the clock, so that a peer that has just reloaded does not start below its earlier values. */
const timestampAfter = (latest: number): number => Math.min(Math.max(Date.now(), latest + 1), uintMax)

/** Concurrent changes are ordered by their contents, so that all peers settle on the same one. */
const isNewer = (left: GossipSettings, right: GossipSettings): boolean =>
  left.version === right.version
    ? `${left.router} ${left.fanout}` > `${right.router} ${right.fanout}`
    : left.version > right.version
