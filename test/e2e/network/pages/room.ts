// Test page that joins a room and reports its events to a test.

import type { PeerId } from '../../../../src/engine/core/ids.ts'
import type { JoinOptions } from '../../../../src/network/app/join/join-room.ts'
import { startInterval, startTimeout } from '../../../../src/network/base/async/unthrottled-timers.ts'
import { failureDetector } from '../../../../src/protocols/failure-detector/protocol.ts'
import { sha256Of } from '../../../../src/services/files/pieces.ts'
import type { RoomFile } from '../../../../src/services/files/room-files.ts'
import type { RoomWithServices } from '../../../../src/services/join-room.ts'
import { joinRoom } from '../../../../src/services/join-room.ts'

declare global {
  interface Window {
    room: RoomWithServices
    /** One line for each event. */
    told: string[]
    join(options: JoinOptions): Promise<PeerId>
    /** Sends that many bytes to the peer as its first stream, and returns their digest and the peer's answer. */
    sendStream(to: PeerId, bytes: number): Promise<{ digest: string; response: string }>
    /** Counts how often a timer of the page and one of the room fire in that time. */
    beatsIn(ms: number): Promise<{ page: number; room: number }>
    /** Runs a failure detector with heartbeats on each page that calls this, and logs what they say of each other. */
    detectFailures(isCreator: boolean): Promise<void>
    /** On how many pages they run. */
    detectorPages(): number
    /** A file of that size with a known pattern. */
    fileOf(bytes: number): Blob
    /** The first file that the room lists. */
    listedFile(): Promise<RoomFile>
    /** Downloads it and returns its digest. */
    downloadFile(): Promise<string>
  }
}

window.told = []

window.join = async options => {
  const room = await joinRoom(options)
  window.room = room
  const tell = (line: string) => window.told.push(line)
  room.on('peer-join', ({ id, route }) => tell(`peer ${id} ${route}`))
  room.on('peer-leave', ({ id }) => tell(`left ${id}`))
  room.on('peer-change', ({ id, route }) => tell(`changed ${id} ${route}`))
  room.on('peer-change', ({ id, isReachable }) => isReachable || tell(`unreachable ${id}`))
  room.on('message', ({ from, message }) => tell(`message ${from} ${message}`))
  room.on('broadcast', ({ from, message }) => tell(`broadcast ${from} ${(message as Uint8Array).length}`))
  room.on('relay-change', ({ isJoined }) => tell(`relay ${isJoined ? 'joined' : 'lost'}`))
  room.on('network-change', ({ isOnline }) => tell(`network ${isOnline ? 'back' : 'lost'}`))
  room.on('warning', ({ subject, message, code }) => tell(`warning ${subject} ${message} ${code ?? ''}`))
  const received = new Promise<string>(resolve => {
    room.on('stream', async ({ readable }) => resolve(await digest(await new Response(readable).arrayBuffer())))
  })
  room.channel('digest').onRequest(async () => new TextEncoder().encode(await received))
  return room.self
}

window.sendStream = async (to, length) => {
  const sent = Uint8Array.from({ length }, (_, index) => (index * 31) & 255)
  const response = window.room
    .channel<unknown, Uint8Array>('digest')
    .request(to, new Uint8Array(0), { timeoutMs: 30_000 })
  await new Blob([sent]).stream().pipeTo(window.room.stream(to, { name: 'bytes', size: length }))
  return { digest: await digest(sent.buffer), response: new TextDecoder().decode(await response) }
}

window.beatsIn = async ms => {
  const beats = { page: 0, room: 0 }
  const counting = setInterval(() => beats.page++, 100)
  const stop = startInterval(100, () => beats.room++)
  await new Promise<void>(resolve => startTimeout(ms, resolve))
  clearInterval(counting)
  stop()
  return beats
}

window.detectFailures = async isCreator => {
  const protocol = failureDetector({ detector: 'timeout' })
  const cluster = isCreator
    ? await window.room.createCluster(protocol, { nodes: 1, acceptsJoins: true })
    : await window.room.joinCluster(protocol)
  window.detectorPages = () => cluster.nodes.filter(node => node.isReachable).length
  cluster.record().watch(event => {
    if (event.type !== 'step') return
    for (const effect of event.effects)
      if (effect.type === 'emit') window.told.push(`${event.node} ${effect.event.type}`)
  })
}

window.fileOf = length => {
  const block = new Uint32Array(262_144)
  const blocks = Array.from({ length: Math.ceil(length / block.byteLength) }, (_, number) => {
    for (let at = 0; at < block.length; at++) block[at] = (number * block.length + at) * 2_654_435_761
    return block.slice()
  })
  return new Blob(blocks).slice(0, length)
}

window.listedFile = () =>
  new Promise(resolve => {
    const stop = window.room.files.subscribe(([file]) => {
      if (file === undefined) return
      resolve(file)
      queueMicrotask(() => stop())
    })
  })

window.downloadFile = async () => {
  const { id } = await window.listedFile()
  return await digest(await (await window.room.files.download(id)).arrayBuffer())
}

const digest = async (bytes: ArrayBuffer): Promise<string> => (await sha256Of(new Uint8Array(bytes))).join()
