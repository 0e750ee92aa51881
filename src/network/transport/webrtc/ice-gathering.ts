// Waits for ICE gathering, for descriptions that are sent only once and must contain all candidates.

/** Bounds the wait for a STUN server that does not respond. */
const iceGatheringTimeoutMs = 3000

export function iceGatheringCompleted(connection: RTCPeerConnection): Promise<void> {
  return new Promise(resolve => {
    const timeout = setTimeout(resolve, iceGatheringTimeoutMs)
    const checkState = () => {
      if (connection.iceGatheringState !== 'complete') return
      clearTimeout(timeout)
      resolve()
    }
    connection.onicegatheringstatechange = checkState
    checkState()
  })
}
