// Sends a packet along its link for each message. The compositor moves them, so the map is not redrawn and nothing runs
// while the network is quiet.

import type { PeerId } from '../../engine/core/ids.ts'
import type { LoggedMessage } from '../../services/inspector/message-log.ts'
import { pairKey } from '../../services/inspector/source.ts'
import { distance, overlaps, type Point, pointAlong } from './geometry.ts'
import type { MapLayout } from './map-layout.ts'

/** A real message takes a millisecond or two, which nobody could see. */
const travelMs = 900
const packetsMax = 24
const labelsMax = 3
const keyframeCount = 9
const firstShare = 0.1
const lastShare = 0.9
const shareStep = 0.02

/** Where a cut is marked on its link. It is off the middle, where links cross. */
export const cutShare = 0.42

export interface Journey {
  readonly layout: MapLayout
  /** CSS pixels per unit of the layout. */
  readonly scale: number
  readonly hue: string
  readonly delayMs: number
}

export class Packets {
  readonly #flying = new Map<HTMLElement, LoggedMessage>()

  launch(layer: Element, message: LoggedMessage, to: PeerId, { layout, scale, hue, delayMs }: Journey): void {
    const { id, from, name, droppedBy } = message
    // A message that turns out to be lost replaces the packet that was launched for it.
    for (const [packet, other] of this.#flying) if (other.id === id && other !== message) this.#land(packet)
    const link = layout.paths.get(pairKey(from, to))
    const sender = layout.peers.get(from)
    const isLinkBusy = [...this.#flying.values()].some(
      other => other.from === from && other.to === to && message.atMs - other.atMs < travelMs / 6,
    )
    if (link?.[0] === undefined || sender === undefined || isLinkBusy || this.#flying.size >= packetsMax) return
    const path = distance(link[0], sender) < 1 ? link : link.toReversed()

    const endShare = droppedBy === null ? 1 : distance(link[0], sender) < 1 ? cutShare : 1 - cutShare

    const labels = [...this.#flying.keys()].map(packet => packet.textContent).filter(Boolean)
    const packet = document.createElement('span')
    packet.className = `packet ${hue} ${droppedBy === null ? '' : 'dropped'}`
    const wantsLabel = labels.length < labelsMax && !labels.includes(name) && !message.isUpkeep
    const stretch = wantsLabel ? clearStretch(path, name, layout, Math.min(lastShare, endShare)) : null
    if (stretch !== null) packet.textContent = name
    const { start, end } = stretch ?? { start: firstShare, end: lastShare }
    const keyframes = Array.from({ length: keyframeCount }, (_, step) => {
      const share = step / (keyframeCount - 1)
      const { x, y } = pointAlong(path, Math.min(start + (end - start) * share, endShare))
      const opacity = step === 0 || step === keyframeCount - 1 ? 0 : 1
      return { transform: `translate(${x * scale}px, ${y * scale}px) translate(-50%, -50%)`, opacity }
    })
    layer.append(packet)
    this.#flying.set(packet, message)
    packet.animate(keyframes, { duration: travelMs + Math.min(delayMs, 5000) }).onfinish = () => this.#land(packet)
  }

  clear(): void {
    for (const packet of this.#flying.keys()) this.#land(packet)
  }

  #land(packet: HTMLElement): void {
    packet.remove()
    this.#flying.delete(packet)
  }
}

/** The longest part of a path along which a label covers no peer's name, in shares of the path. Null if there is none. */
function clearStretch(path: readonly Point[], label: string, { peers }: MapLayout, endShare: number) {
  const size = { width: Math.min(154, 8 * label.length + 14), height: 20 }
  const names = [...peers.values()].map(box => ({ ...box, height: 16 }))
  let longest: { readonly start: number; readonly end: number } | null = null
  let start = firstShare
  for (let end = firstShare; end <= endShare; end += shareStep) {
    const box = { ...pointAlong(path, end), ...size }
    if (names.some(name => overlaps(box, name))) start = end + shareStep
    else if (longest === null || end - start > longest.end - longest.start) longest = { start, end }
  }
  return longest
}
