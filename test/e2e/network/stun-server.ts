// Minimal STUN server (RFC 8489) that answers binding requests with the sender's address.

import { createSocket } from 'node:dgram'

const bindingRequest = 0x0001
const bindingSuccess = 0x0101
const xorMappedAddress = 0x0020
const magicCookie = 0x2112a442
const headerBytes = 20
const attributeBytes = 12

export function startStunServer(listenPort: number): Promise<void> {
  const socket = createSocket('udp4')
  socket.on('message', (request, { address, port }) => {
    if (request.length < headerBytes || request.readUInt16BE(0) !== bindingRequest) return
    const response = Buffer.alloc(headerBytes + attributeBytes)
    request.copy(response, 0, 0, headerBytes) // magic cookie and transaction id
    response.writeUInt16BE(bindingSuccess, 0)
    response.writeUInt16BE(attributeBytes, 2)
    response.writeUInt16BE(xorMappedAddress, headerBytes)
    response.writeUInt16BE(8, headerBytes + 2)
    response.writeUInt16BE(1, headerBytes + 4) // address family: IPv4
    response.writeUInt16BE(port ^ (magicCookie >>> 16), headerBytes + 6)
    const parts = address.split('.').map(Number) as [number, number, number, number]
    response.writeUInt32BE((Buffer.from(parts).readUInt32BE() ^ magicCookie) >>> 0, headerBytes + 8)
    socket.send(response, port, address)
  })
  return new Promise(resolve => socket.bind(listenPort, '0.0.0.0', resolve))
}
