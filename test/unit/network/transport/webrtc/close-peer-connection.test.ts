// A peer connection must close even if an attacker keeps the page too busy for background tasks. This test uses fake
// timers and a scheduler that never runs anything.

import { expect, it, onTestFinished, vi } from 'vitest'
import {
  closeDelayMsMax,
  closePeerConnection,
} from '../../../../../src/network/transport/webrtc/close-peer-connection.ts'

it('a connection that is still connecting is closed within a second, though no background task runs', () => {
  vi.useFakeTimers()
  vi.stubGlobal('scheduler', { postTask() {} })
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals())
  const close = vi.fn()
  const connection: Partial<RTCPeerConnection> = { connectionState: 'connecting', close }
  closePeerConnection(connection as RTCPeerConnection, { close() {} } as RTCDataChannel)
  expect(close).not.toHaveBeenCalled()
  vi.advanceTimersByTime(closeDelayMsMax)
  expect(close).toHaveBeenCalledOnce()
})
