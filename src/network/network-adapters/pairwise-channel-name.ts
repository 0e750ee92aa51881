// The name of the BroadcastChannel between two tabs. Both sides compute the same one.

import type { PeerId } from '../../engine/core/ids.ts'

export const pairwiseChannelName = (channel: string, one: PeerId, other: PeerId): string =>
  `${channel} ${[one, other].sort().join(' ')}`
