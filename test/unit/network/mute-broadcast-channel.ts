// Mutes all BroadcastChannels of a test file: the peers of a test are laptops, not tabs of one browser.

import { afterAll, afterEach, beforeEach, vi } from 'vitest'
import { UnconnectedBroadcastChannel } from './unconnected-broadcast-channel.ts'

export function muteBroadcastChannels(): void {
  const mute = () => void vi.stubGlobal('BroadcastChannel', UnconnectedBroadcastChannel)
  beforeEach(mute)
  afterEach(() => {
    vi.unstubAllGlobals()
    mute() // A concurrent test may still be joining its room.
  })
  afterAll(() => void vi.unstubAllGlobals())
}
