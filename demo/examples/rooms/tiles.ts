// Shows one tile for each participant of the call.

import type { PeerId, Room } from 'tabswarm'
import { element } from '../shared/dialogs.ts'
import { text } from './messages.ts'
import { hasFlag } from './presence.ts'

/** Media needs a direct connection. If there is none by now, a firewall probably blocks it. */
const connectTimeoutMs = 20_000

export class Tile {
  readonly #video = element('video', { autoplay: true, playsInline: true })
  readonly #note = element('p', {})
  readonly #caption = element('figcaption', {})
  readonly #figure = element('figure', {}, this.#video, this.#note, this.#caption)
  #timeout: ReturnType<typeof setTimeout> | undefined

  constructor({ isOwn = false } = {}) {
    this.#figure.classList.toggle('own', isOwn)
    this.#video.muted = isOwn // Playing our own microphone would cause an echo.
    document.querySelector('#tiles')!.append(this.#figure)
    this.#showConnecting()
  }

  /** The stream is null until it arrives, and again while its sender reconnects. */
  play(stream: MediaStream | null): void {
    if (this.#video.srcObject === stream) return
    this.#video.srcObject = stream
    clearTimeout(this.#timeout)
    if (stream === null) this.#showConnecting()
    else this.#note.textContent = ''
  }

  update({ name, isMuted, hasVideo }: { name: string; isMuted: boolean; hasVideo: boolean }): void {
    this.#caption.textContent = [name, isMuted && text.muted, !hasVideo && text.noVideo].filter(Boolean).join(' · ')
    this.#figure.classList.toggle('no-video', !hasVideo)
  }

  remove(): void {
    clearTimeout(this.#timeout)
    this.#video.srcObject = null
    this.#figure.remove()
  }

  #showConnecting(): void {
    this.#note.textContent = text.connecting
    this.#timeout = setTimeout(() => this.#note.replaceChildren(text.unreachable), connectTimeoutMs)
  }
}

/** Receives and plays the others' streams until `hungUp` aborts. */
export function showParticipants(room: Room, hungUp: AbortSignal): void {
  const tiles = new Map<PeerId, Tile>()
  const streams = new Map<PeerId, MediaStream>()

  function update(): void {
    for (const [id, tile] of tiles) {
      const peer = room.peers.get(id)
      if (peer !== undefined && hasFlag(peer, 'isInCall')) continue
      tile.remove()
      tiles.delete(id)
    }
    for (const peer of room.peers.values()) {
      if (!hasFlag(peer, 'isInCall')) continue
      const tile = tiles.get(peer.id) ?? new Tile()
      tiles.set(peer.id, tile)
      tile.play(streams.get(peer.id) ?? null)
      tile.update({ name: peer.name, isMuted: hasFlag(peer, 'isMuted'), hasVideo: hasFlag(peer, 'hasVideo') })
    }
  }

  // A stream can arrive before or after its sender's presence.
  const unsubscribe = room.media.subscribe(({ from, stream, ended }) => {
    streams.set(from, stream)
    ended.addEventListener('abort', () => {
      if (streams.get(from) === stream) streams.delete(from)
      if (!hungUp.aborted) update()
    })
    update()
  })
  const stopWatchingPeers = room.subscribe(update)
  hungUp.addEventListener('abort', () => {
    unsubscribe()
    stopWatchingPeers()
    for (const tile of tiles.values()) tile.remove()
  })
  update()
}
