// Page that shares a file with others, or downloads theirs.

import type { RoomWithServices } from '../../../src/services/join-room.ts'
import { joinRoom } from '../../../src/services/join-room.ts'
import { limitUplink } from './limited-uplink.ts'

declare global {
  interface Window {
    filesBench: {
      /** Resolves when that many others are connected directly. */
      join(options: { name: string; otherCount: number; uplinkBytesPerSecond: number }): Promise<void>
      share(bytes: number): Promise<void>
      sentBytes(): number
      /** Resolves when this share of the file has arrived, with the longest time without a new piece, in seconds. */
      download(share: number): Promise<number>
    }
  }
}

let room: RoomWithServices
let sentBytes: () => number

window.filesBench = {
  async join({ name, otherCount, uplinkBytesPerSecond }) {
    sentBytes = limitUplink(uplinkBytesPerSecond)
    room = await joinRoom({ room: name })
    await new Promise<void>(resolve => {
      const check = () => {
        const direct = [...room.peers.values()].filter(({ route }) => route === 'direct')
        if (direct.length === otherCount) resolve()
      }
      room.on('peer-join', check)
      room.on('peer-change', check)
      check()
    })
  },
  async share(bytes) {
    const blocks = Array.from({ length: 100 }, (_, index) => new Uint8Array(bytes / 100).fill(index))
    await room.files.share(new Blob(blocks), { name: 'lecture.mp4' })
  },
  sentBytes: () => sentBytes(),
  download: share =>
    new Promise(resolve => {
      let [bytes, arrivedMs, longestPauseMs] = [0, performance.now(), 0]
      room.files.subscribe(([file]) => {
        if (file?.status === 'offered') void room.files.download(file.id)
        else if (file !== undefined && file.bytes > bytes) {
          longestPauseMs = Math.max(longestPauseMs, performance.now() - arrivedMs)
          ;[bytes, arrivedMs] = [file.bytes, performance.now()]
          if (bytes >= share * file.size) resolve(longestPauseMs / 1000)
        }
      })
    }),
}
