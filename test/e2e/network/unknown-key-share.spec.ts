// A member must not be able to connect two pages to each other under its own ID, which would then stay in the room
// after it left. The attacker is a relay client without WebRTC that signs each page's session description as its own
// (RFC 8844).

// @module-tag full

import type { PrivateKey } from '@libp2p/interface'
import { expect, type Page, test } from '@playwright/test'
import { WebSocket } from 'ws'
import type { PeerId } from '../../../src/engine/core/ids.ts'
import { deriveRoomKeys } from '../../../src/network/app/join/keys.ts'
import { decodeOrNull, encodeWithSchema } from '../../../src/network/base/encoding/schema-codec.ts'
import { keyPairFromSeed, newSeed, peerIdOfKey } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import { relaySignaling } from '../../../src/network/connections/relay-signaling.ts'
import { signalingProtection } from '../../../src/network/discovery/password/signaling-protection.ts'
import { createLibp2pNode } from '../../../src/network/transport/libp2p/node.ts'
import { encodeSignedStatement } from '../../../src/network/transport/webrtc/description-signature.ts'
import { type SignalingMessage, signalingMessage } from '../../../src/network/transport/webrtc/signaling-messages.ts'
import { startRelay } from '../../../src/server/server.ts'
import { builtTestPagesFolder } from '../build-pages.ts'
import { eventsSeenBy, expectPeers, type RoomTab } from './room-tabs.ts'

const place = { site: 'school', room: 'cs101' }

test("a member that passes off two pages' offer and answer as its own is listed by neither", async ({ browser }) => {
  // The lower id dials: so one page sends an offer to Eve, and the other one accepts an offer from her.
  const identities = await Promise.all([newIdentity(), newIdentity(), newIdentity()])
  const [lowest, eve, highest] = identities.sort((left, right) => (left.id < right.id ? -1 : 1))
  const relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: builtTestPagesFolder() })
  const open = async ({ seed }: typeof eve) =>
    joinWithSeed(await browser.newPage(), `http://127.0.0.1:${relay.port}/room.html`, seed)
  const [low, high] = [await open(lowest), await open(highest)]
  const leave = await passOnSignaling(`ws://127.0.0.1:${relay.port}/relay`, eve.privateKey, [low.id, high.id])
  try {
    const outcome = async () => (await eventsSeenBy(low)).find(line => line.includes(eve.id))
    await expect.poll(outcome).toContain(`direct to ${eve.id}, connected, opening a stream`)
    await expectPeers(low, [high], 'direct')
    expect((await eventsSeenBy(high)).filter(line => line.startsWith(`peer ${eve.id}`))).toEqual([])
  } finally {
    await leave()
    await Promise.all([low, high].map(({ page }) => page.close()))
    await relay.stop()
  }
})

async function newIdentity() {
  const seed = newSeed()
  const privateKey = await keyPairFromSeed(seed)
  return { seed, privateKey, id: peerIdOfKey(privateKey) }
}

async function joinWithSeed(page: Page, url: string, seed: Uint8Array): Promise<RoomTab> {
  await page.goto(url)
  await page.waitForFunction(() => window.join !== undefined)
  const id = await page.evaluate(({ place, seed }) => window.join({ ...place, seed }), { place, seed })
  return { page, id }
}

/** Returns the function that leaves the relay. */
async function passOnSignaling(
  url: string,
  privateKey: PrivateKey,
  pages: readonly PeerId[],
): Promise<() => Promise<void>> {
  const self = peerIdOfKey(privateKey)
  const { rendezvousId, roomId, passwordKey } = await deriveRoomKeys(place)
  const { throughServer } = await signalingProtection({
    privateKey,
    roomId,
    passwordKey,
    hasServers: true,
    onWrongPassword() {},
  })
  const openWebSocket = (url: string) => new WebSocket(url) as never
  const signaling = relaySignaling({ self, rendezvousId, relays: [url], openWebSocket, throughServer, onStatus() {} })
  const node = await createLibp2pNode({ privateKey, signalingAdapters: () => [] })
  const { adapter } = signaling.adapters(node.relayDialer(signaling.transport))[0]!
  const passOn = async (to: PeerId, message: SignalingMessage) => {
    const send = (sent: SignalingMessage) => adapter.send(to, encodeWithSchema(signalingMessage, sent))
    await expect.poll(() => adapter.peers()).toContain(to) // `join` does not wait for the relay, and this is sent only once
    if (message.type === 'candidate') return send(message)
    if (message.type !== 'offer' && message.type !== 'answer') return
    const { type: role, session, description } = message
    const signature = await privateKey.sign(encodeSignedStatement({ role, from: self, to, session, description }))
    return send({ ...message, signature })
  }
  let queue = Promise.resolve()
  const close = adapter.open({
    peersChanged() {},
    receive(from, bytes) {
      const to = pages.find(page => page !== from)!
      queue = queue.then(() => passOn(to, decodeOrNull(signalingMessage, bytes, 'signal')!))
    },
  })
  return async () => {
    close()
    await node.stop()
  }
}
