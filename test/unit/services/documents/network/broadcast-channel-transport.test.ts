// Goal: tabs of one browser exchange messages over BroadcastChannel, and ignore senders outside of the room. Method: a real
// BroadcastChannel, and rooms that record messages instead of sending them.

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import {
  type DocumentChannel,
  type DocumentRoom,
  openDocumentChannel,
} from '../../../../../src/services/documents/network/document-mux.ts'
import type { DocumentMessage } from '../../../../../src/services/documents/network/messages.ts'
import { eventually } from '../../../network/eventually.ts'

const document = Uint8Array.of(1)
const heartbeat: DocumentMessage = {
  type: 'heartbeat',
  stateDigest: document,
  expectsReply: false,
  writerProof: null,
}
const edit = (byte: number): DocumentMessage => ({ type: 'sync', step: 'update', bytes: Uint8Array.of(byte) })

interface Tab {
  readonly channel: DocumentChannel
  readonly received: DocumentMessage[]
  /** The peers whose route changed. */
  readonly rerouted: string[]
  /** The messages that were sent through the room. */
  readonly sentThroughRoom: unknown[]
  /** Adds a peer to its room. */
  addPeer(name: string): void
  leave(): void
}

let roomId = ''
const tabs: Tab[] = []
/** Messages through the room are accepted when this resolves. */
let accepted: Promise<void>

beforeEach(() => {
  vi.stubGlobal('document', {}) // marks the environment as a page
  roomId = `room ${Math.random()}`
  accepted = Promise.resolve()
})
afterEach(() => {
  for (const tab of tabs.splice(0)) tab.leave()
  vi.unstubAllGlobals()
})

function open(self: string, others: readonly string[]): Tab {
  const peers = new Map(others.map(name => [peerId(name), { route: 'direct', roundTripMs: null }]))
  const [sentThroughRoom, received, rerouted]: [unknown[], DocumentMessage[], string[]] = [[], [], []]
  let notifyJoined: (peer: { id: ReturnType<typeof peerId> }) => void = () => {}
  let leave = () => {}
  const sendThroughRoom = (message: unknown) => {
    sentThroughRoom.push(message)
    return accepted
  }
  const room: DocumentRoom = {
    self: peerId(self),
    id: roomId,
    peers,
    on(name, listener) {
      if (name === 'peer-join') notifyJoined = listener
      return () => {}
    },
    channel: () => ({
      send: (_, message) => sendThroughRoom(message),
      broadcast: sendThroughRoom,
      onMessage: () => () => {},
    }),
    onLeave: handler => {
      leave = () => void handler()
    },
    ban() {},
  }
  const channel = openDocumentChannel(room, document, {
    onPeerJoined() {},
    onRouteChanged(peer) {
      rerouted.push(peer)
      channel.announce(peer, heartbeat)
    },
    onPeerLeft() {},
    onMessage: (_, message) => received.push(message),
    onRoomLeft() {},
  })
  const tab: Tab = {
    channel,
    received,
    rerouted,
    sentThroughRoom,
    addPeer(name) {
      peers.set(peerId(name), { route: 'direct', roundTripMs: null })
      notifyJoined({ id: peerId(name) })
    },
    leave: () => leave(),
  }
  tabs.push(tab)
  return tab
}

const hasFound = (tab: Tab, ...names: string[]) => eventually(() => tab.rerouted.toSorted()).toEqual(names)

describe('tabs of one browser', () => {
  it('find each other, and send nothing through the room', async () => {
    const all = ['ann', 'bob', 'eve']
    const [ann, bob, eve] = all.map(name => open(name, all.toSpliced(all.indexOf(name), 1))) as [Tab, Tab, Tab]
    await Promise.all([hasFound(ann, 'bob', 'eve'), hasFound(bob, 'ann', 'eve'), hasFound(eve, 'ann', 'bob')])
    // Each pair has a channel of its own, so an edit by Ann could overtake the heartbeat of a third tab.
    await eventually(() => [bob, eve].map(({ received }) => received.length)).toEqual([2, 2])
    await ann.channel.multicast([peerId('bob'), peerId('eve')], [edit(1)])
    await ann.channel.send(peerId('bob'), [edit(2)])
    await ann.channel.broadcast(edit(3))
    await eventually(() => eve.received).toEqual([heartbeat, heartbeat, edit(1), edit(3)])
    await eventually(() => bob.received).toEqual([heartbeat, heartbeat, edit(1), edit(2), edit(3)])
    expect(all.map((_, index) => tabs[index]!.sentThroughRoom)).toEqual([[], [], []])
  })

  it('ignore a sender until it joins the room', async () => {
    const ann = open('ann', [])
    const bob = open('bob', ['ann'])
    const eve = open('eve', ['ann', 'bob'])
    bob.addPeer('eve')
    await Promise.all([hasFound(bob, 'eve'), hasFound(eve, 'bob')])
    await eve.channel.multicast([peerId('bob'), peerId('ann')], [edit(1)])
    await eventually(() => bob.received).toEqual([heartbeat, edit(1)])
    expect([ann.received, eve.sentThroughRoom]).toEqual([[], [{ document, message: edit(1) }]])
    ann.addPeer('eve')
    await Promise.all([hasFound(ann, 'eve'), hasFound(eve, 'ann', 'bob')])
    await eve.channel.send(peerId('ann'), [edit(2)])
    await eventually(() => ann.received).toEqual([heartbeat, edit(2)])
  })

  it('send all messages of one call on the same route, also if a shorter one is found meanwhile', async () => {
    let accept = () => {}
    accepted = new Promise(resolve => {
      accept = resolve
    })
    const ann = open('ann', ['bob'])
    const messages = ann.channel.multicast([peerId('bob')], [edit(1), edit(2)])
    const bob = open('bob', ['ann'])
    await hasFound(ann, 'bob')
    accept()
    await messages
    await ann.channel.send(peerId('bob'), [edit(3)])
    await eventually(() => bob.received).toEqual([heartbeat, edit(3)])
    expect(ann.sentThroughRoom).toEqual([edit(1), edit(2)].map(message => ({ document, message })))
  })

  it('ignore what other scripts post on the channel', async () => {
    const [ann, bob] = [open('ann', ['bob']), open('bob', ['ann'])]
    await eventually(() => ann.received).toEqual([heartbeat])
    const script = new BroadcastChannel(`tabswarm documents ${roomId} ann bob`)
    for (const posted of ['hello', Uint8Array.of(), Uint8Array.of(1, 2), Uint8Array.of(2)]) script.postMessage(posted)
    script.close()
    await ann.channel.send(peerId('bob'), [edit(1)])
    await eventually(() => bob.received).toEqual([heartbeat, edit(1)])
    expect(ann.received).toEqual([heartbeat])
  })
})
