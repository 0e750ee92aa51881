// What a session needs from the place where it runs: a page's swarm, a student's device or a class's projector.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Translator } from '../../locales/translator.ts'
import type { Room } from '../../network/room/room.ts'
import type { LocalPeer } from '../page/swarm-members.ts'
import type { ModelOptions } from './activity-model.ts'
import type { PeerDirectory } from './scene.ts'

/** Its model runs in `subroom`, and its reports travel on `room`. */
export type HostedPeer = Omit<LocalPeer, 'room' | 'color'> & { readonly room: Room }

export interface ActivityHost extends Pick<ModelOptions, 'faults' | 'includesEveryone'> {
  /** The peers that run a model here. */
  readonly peers: readonly HostedPeer[]
  /** Whether more of them are about to join. */
  readonly isStarting: boolean
  /** Why the latest of them could not join. */
  readonly error?: unknown
  /** Where and how often they report. By default, the channel is named after the activity. */
  readonly reporting?: { readonly name: string; readonly intervalMs: number }
  /** Reports that arrive by other means, as a projector's do from the instructor's console. */
  readonly reports?: ReadonlyMap<PeerId, unknown>
  /** Everyone who takes part. Null if there is no overview to derive, as on a student's device. */
  directory(t: Translator): PeerDirectory | null
  subscribe(listener: () => void): () => void
}
