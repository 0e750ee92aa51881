// The limit to measure against: bare data channels between tabs, with the same signalling and nothing above them.

import {
  broadcastByLoop,
  type MeasuredConnection,
  type MeasuredTab,
  makeConnection,
  type OpenConnections,
  otherTabIndexes,
  sendWithBackpressure,
} from './measured-connection.ts'

/** A channel to each of the other tabs; the lower index offers. */
export const openConnections: OpenConnections = async tab => {
  const { name, index } = tab
  const opening = otherTabIndexes(tab).map(other => {
    const pair = [index, other].sort((left, right) => left - right)
    return openPath(tab, `${name} ${pair}`, index < other)
  })
  return broadcastByLoop(await Promise.all(opening))
}

interface Signals {
  postMessage(data: string): void
  onmessage: ((event: MessageEvent<string>) => void) | null
}

/** Stands in for a BroadcastChannel between two browsers. y-webrtc's signaling server forwards any message by topic. */
function remoteSignals({ servers, index }: MeasuredTab, topic: string): Signals {
  const socket = new WebSocket(servers.yWebrtc)
  const opened = new Promise(resolve => socket.addEventListener('open', resolve))
  const send = (message: object) => void opened.then(() => socket.send(JSON.stringify(message)))
  send({ type: 'subscribe', topics: [topic] })
  const signals: Signals = {
    postMessage: data => send({ type: 'publish', topic, from: index, data }),
    onmessage: null,
  }
  socket.onmessage = event => {
    const { from, data } = JSON.parse(event.data)
    if (from !== index) signals.onmessage?.(new MessageEvent('message', { data }))
  }
  return signals
}

async function openPath(tab: MeasuredTab, name: string, isOffering: boolean): Promise<MeasuredConnection> {
  const signals: Signals = tab.remoteRoute ? remoteSignals(tab, name) : new BroadcastChannel(name)
  const connection = new RTCPeerConnection()
  connection.onconnectionstatechange = () => connection.connectionState === 'failed' && tab.onLeave?.()
  const channel = connection.createDataChannel('raw', { negotiated: true, id: 0 })
  channel.binaryType = 'arraybuffer'
  const opened = new Promise(resolve => channel.addEventListener('open', resolve))
  const tell = (kind: string, value: unknown) => signals.postMessage(JSON.stringify({ kind, value }))
  connection.onicecandidate = ({ candidate }) => candidate && tell('candidate', candidate)
  const early: RTCIceCandidateInit[] = []
  let isDescribed = false
  const describe = async (description: RTCSessionDescriptionInit) => {
    await connection.setLocalDescription(description)
    tell('description', description)
  }
  const begin = async () => {
    if (isDescribed) return
    isDescribed = true
    await describe(await connection.createOffer())
  }
  signals.onmessage = async ({ data }) => {
    const { kind, value } = JSON.parse(data)
    if (kind === 'candidate')
      return connection.remoteDescription ? connection.addIceCandidate(value) : early.push(value)
    if (kind === 'ready') return isOffering ? begin() : tell('ready', null)
    await connection.setRemoteDescription(value)
    for (const candidate of early) await connection.addIceCandidate(candidate)
    if (!isOffering) await describe(await connection.createAnswer())
  }
  if (isOffering && tab.isNewcomer) await begin()
  else tell('ready', null)
  await opened
  const path = makeConnection(sendWithBackpressure(channel))
  channel.onmessage = ({ data }) => path.hear(new Uint8Array(data))
  return path
}
