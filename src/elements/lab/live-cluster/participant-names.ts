// The names of a live lab's participants. This tab's name survives a reload, and the others' outlast their tabs.

import type { PeerId } from '../../../engine/core/ids.ts'
import { list, peer, record, textOf } from '../../../engine/core/schema.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { Room } from '../../../network/room/room.ts'
import { randomPeerName } from '../../activities/swarm/peer-names.ts'
import { load, save } from '../../activities/swarm/web-storage.ts'

export const nameLengthMax = 24
const recentNamesKey = 'tabswarm generated names'
const recentNamesMax = 8
const savedNamesMax = 128
const savedNames = list(record({ peer, name: textOf(4 * nameLengthMax) }), savedNamesMax)

export class ParticipantNames {
  readonly #room: Room
  readonly #language: { readonly t: Translator }
  readonly #known = new Map<PeerId, string>()
  /** A duplicated tab inherits the session storage but not the identity, and so gets a name of its own. */
  readonly #storageKey: string

  constructor(room: Room, language: { readonly t: Translator }, defaultName: string) {
    this.#room = room
    this.#language = language
    this.#storageKey = `tabswarm name of ${room.self}`
    const saved = load('sessionStorage', this.#storageKey, textOf(4 * nameLengthMax))
    this.rename(saved ?? defaultName)
    for (const { peer, name } of load('sessionStorage', this.#knownKey, savedNames) ?? []) this.#known.set(peer, name)
  }

  /** A tab that closes while this one reloads is still called by its name afterward. */
  get #knownKey(): string {
    return `tabswarm names seen by ${this.#room.self}`
  }

  rename(name: string): void {
    this.#room.setName(name.trim().slice(0, nameLengthMax) || this.#room.name || this.#generateName())
    save('sessionStorage', this.#storageKey, this.#room.name)
  }

  /** Names are chosen before the other tabs are known, so the tabs of a browser share their latest ones in storage. */
  #generateName(): string {
    const recent = load('localStorage', recentNamesKey, list(textOf(4 * nameLengthMax), recentNamesMax)) ?? []
    const name = randomPeerName(this.#language.t, recent)
    save('localStorage', recentNamesKey, [...recent, name].slice(-recentNamesMax))
    return name
  }

  nameOf(peer: PeerId): string {
    const current = peer === this.#room.self ? this.#room.name : this.#room.peers.get(peer)?.name
    const name = current?.trim().slice(0, nameLengthMax)
    if (name && name !== this.#known.get(peer)) {
      this.#known.set(peer, name)
      save(
        'sessionStorage',
        this.#knownKey,
        [...this.#known].slice(-savedNamesMax).map(([peer, name]) => ({ peer, name })),
      )
    }
    return this.#known.get(peer) ?? `${this.#language.t('Guest')} ${peer.slice(-4)}`
  }
}
