// Rooms between real tabs of one browser, without any server but the one that served the page.

import { createHash } from 'node:crypto'
import { expect, test } from '@playwright/test'
import { repetitions } from '../../support/tiers.ts'
import { connectionsOf, eventsSeenBy, expectPeers, expectReachable, joinRoomIn, openRoomTab } from './room-tabs.ts'
import { insecureHost, serveTestPages, type TestPageServer } from './test-page-server.ts'

let pages: TestPageServer
let url: string
test.beforeAll(async () => {
  pages = await serveTestPages()
  url = `${pages.origin}/room.html`
})
test.afterAll(() => pages.close())

test('two tabs connect directly, and a closed one is detected within three seconds', async ({ context }) => {
  const [left, right] = [
    await openRoomTab(context, url, { room: 'cs101', name: 'Ann' }),
    await openRoomTab(context, url, { room: 'cs101' }),
  ]
  await expectPeers(left, [right], 'direct')
  await expectPeers(right, [left], 'direct')
  expect(await right.page.evaluate(id => window.room.peers.get(id)?.name, left.id)).toBe('Ann')
  await left.page.evaluate(id => window.room.send(id, Uint8Array.of(1, 2, 3)), right.id)
  await expect.poll(() => eventsSeenBy(right)).toContain(`message ${left.id} 1,2,3`)
  await expect
    .poll(() => left.page.evaluate(id => window.room.peers.get(id)?.roundTripMs ?? -1, right.id))
    .toBeGreaterThanOrEqual(0)
  await right.page.close({ runBeforeUnload: true })
  await expectPeers(left, [], 'direct', 3000)
})

test('a crashed tab becomes unreachable within ten seconds', async ({ context }) => {
  const [left, right] = [
    await openRoomTab(context, url, { room: 'crash' }),
    await openRoomTab(context, url, { room: 'crash' }),
  ]
  await expectPeers(left, [right], 'direct')
  const devtools = await context.newCDPSession(right.page)
  void devtools.send('Page.crash').catch(() => {}) // a crashed page does not answer
  await expectReachable(left, right, false)
})

test('a tab keeps its ID if it rejoins while still waiting for a frozen member to read', async ({ context }) => {
  const options = { room: 'again' }
  const [left, right] = [await openRoomTab(context, url, options), await openRoomTab(context, url, options)]
  await expectPeers(left, [right], 'direct')
  const devtools = await context.newCDPSession(right.page)
  const stopped = new Promise(resolve => devtools.once('Debugger.paused', resolve))
  await devtools.send('Debugger.enable')
  await devtools.send('Debugger.pause')
  await stopped
  const id = await left.page.evaluate(options => {
    void window.room.leave()
    return window.join(options)
  }, options)
  expect(id).toBe(left.id)
})

test('a byte stream that began in a tunnel continues on the direct connection', async ({ context }) => {
  await context.addInitScript(`{
    const { setRemoteDescription } = RTCPeerConnection.prototype
    const allowed = new Promise(resolve => (window.allowDirectConnections = resolve))
    RTCPeerConnection.prototype.setRemoteDescription = function (description) {
      return allowed.then(() => setRemoteDescription.call(this, description))
    }
  }`)
  const options = { room: 'migration' }
  const [left, right] = [await openRoomTab(context, url, options), await openRoomTab(context, url, options)]
  await expectPeers(left, [right], 'tabs')
  const writer = await left.page.evaluateHandle(id => window.room.stream(id, { name: 'halves' }).getWriter(), right.id)
  const writeHalf = (byte: number) =>
    writer.evaluate((writer, byte) => writer.write(new Uint8Array(2e6).fill(byte)), byte)
  await writeHalf(1)
  for (const { page } of [left, right]) await page.evaluate('allowDirectConnections()')
  await expectPeers(left, [right], 'direct')
  for (const { page } of [left, right]) await page.evaluate('void (BroadcastChannel.prototype.postMessage = () => {})')
  await writeHalf(2)
  await writer.evaluate(writer => writer.close())
  const digest = await left.page.evaluate(
    async id => new TextDecoder().decode(await window.room.channel<unknown, Uint8Array>('digest').request(id, null)),
    right.id,
  )
  expect(digest).toBe(createHash('sha256').update(Buffer.alloc(4e6, 1).fill(2, 2e6)).digest().join())
})

test('without ICE candidates the BroadcastChannel tunnels the data, and the room reports it', async ({ context }) => {
  const options = { room: 'plane', iceTransportPolicy: 'relay' } as const // without a TURN server
  const [left, right] = [await openRoomTab(context, url, options), await openRoomTab(context, url, options)]
  await expectPeers(left, [right], 'tabs')
  const { digest, response } = await left.page.evaluate(id => window.sendStream(id, 3_000_000), right.id)
  expect(response).toBe(digest)
  const told = (await eventsSeenBy(left)).concat(await eventsSeenBy(right)).join('\n')
  expect(told).toContain('this browser found no ICE candidates')
})

test('a reload keeps the id, while a second or duplicated tab gets its own', async ({ context }) => {
  const [left, right] = [
    await openRoomTab(context, url, { room: 'ids' }),
    await openRoomTab(context, url, { room: 'ids' }),
  ]
  expect(right.id).not.toBe(left.id)
  await expectPeers(left, [right], 'direct')
  const again = await joinRoomIn(right.page, url, { room: 'ids' })
  expect(again.id).toBe(right.id)
  await expectPeers(left, [again], 'direct')
  const [page] = await Promise.all([
    context.waitForEvent('page'),
    left.page.evaluate(() => void window.open(location.href)),
  ])
  await page.waitForFunction(() => window.join !== undefined)
  expect(await page.evaluate(() => sessionStorage.length)).toBe(1) // copied, as by "Duplicate tab"
  const copy = { page, id: await page.evaluate(() => window.join({ room: 'ids' })) }
  expect([left.id, right.id]).not.toContain(copy.id)
  await expectPeers(copy, [left, again], 'direct')
})

test('going offline is reported, and going online retries pending dials at once', async ({ context }) => {
  await context.addInitScript(() => {
    const Real = window.RTCPeerConnection
    Object.assign(window, { dials: 0 })
    window.RTCPeerConnection = class extends Real {
      constructor() {
        super({ iceTransportPolicy: 'relay' }) // finds no candidate, and therefore fails at once
        ;(window as unknown as { dials: number }).dials++
      }
    }
  })
  const [left, right] = [
    await openRoomTab(context, url, { room: 'wake' }),
    await openRoomTab(context, url, { room: 'wake' }),
  ]
  await expectPeers(left, [right], 'tabs')
  const dialler = left.id < right.id ? left : right
  const dials = () => dialler.page.evaluate(() => (window as unknown as { dials: number }).dials)
  await expect.poll(dials, { timeout: 15_000 }).toBe(4) // the fifth follows after five seconds
  await context.setOffline(true)
  await context.setOffline(false)
  await expect.poll(() => eventsSeenBy(dialler)).toContain('network back')
  expect(await eventsSeenBy(dialler)).toContain('network lost')
  await expect.poll(dials, { timeout: 2000 }).toBe(5)
})

test('a password keeps out peers that do not know it', async ({ context }) => {
  const [left, right, stranger] = [
    await openRoomTab(context, url, { room: 'closed', password: 'correct horse' }),
    await openRoomTab(context, url, { room: 'closed', password: 'correct horse' }),
    await openRoomTab(context, url, { room: 'closed', password: 'battery staple' }),
  ]
  await expectPeers(left, [right], 'direct')
  await expectPeers(right, [left], 'direct')
  expect(await connectionsOf(stranger)).toEqual({})
})

test('six tabs form a full mesh, and each receives a broadcast once', async ({ context }) => {
  const tabs = await Promise.all(Array.from({ length: 6 }, () => openRoomTab(context, url, { room: 'mesh' })))
  await Promise.all(
    tabs.map(tab =>
      expectPeers(
        tab,
        tabs.filter(other => other !== tab),
        'direct',
        20_000,
      ),
    ),
  )
  await tabs[0]!.page.evaluate(async () => {
    for (let number = 0; number < 200; number++) await window.room.broadcast(new Uint8Array(1024))
  })
  for (const tab of tabs.slice(1)) {
    const heard = async () => (await eventsSeenBy(tab)).filter(line => line === `broadcast ${tabs[0]!.id} 1024`).length
    await expect.poll(heard).toBe(200)
  }
})

test('twenty megabytes stream between two tabs intact', async ({ context }) => {
  const [left, right] = [
    await openRoomTab(context, url, { room: 'file' }),
    await openRoomTab(context, url, { room: 'file' }),
  ]
  await expectPeers(left, [right], 'direct')
  const { digest, response } = await left.page.evaluate(id => window.sendStream(id, 20_000_000), right.id)
  expect(response).toBe(digest)
})

test('on plain http, without secure-context APIs, tabs connect, keep their ids and support passwords', async ({
  context,
}) => {
  const plain = url.replace('127.0.0.1', insecureHost)
  const options = { room: 'plain', password: 'correct horse' }
  const [left, right] = [await openRoomTab(context, plain, options), await openRoomTab(context, plain, options)]
  const powers = await left.page.evaluate(() => [isSecureContext, crypto.subtle !== undefined, 'locks' in navigator])
  expect(powers).toEqual([false, false, false])
  expect(right.id).not.toBe(left.id)
  await expectPeers(left, [right], 'direct')
  const again = await joinRoomIn(right.page, plain, options)
  expect(again.id).toBe(right.id)
  await expectPeers(left, [again], 'direct')
})

test('many joins and leaves do not leak connections, listeners or memory @full', async ({ context }) => {
  // The page leaves as soon as it is connected with one of them, and so closes a connection that is still being set up.
  const [left, right] = [
    await openRoomTab(context, url, { room: 'leak' }),
    await openRoomTab(context, url, { room: 'leak' }),
  ]
  const page = await context.newPage()
  const devtools = await context.newCDPSession(page)
  await devtools.send('Performance.enable')
  const usage = async () => {
    await devtools.send('HeapProfiler.collectGarbage')
    const { metrics } = await devtools.send('Performance.getMetrics')
    const of = (name: string) => metrics.find(metric => metric.name === name)!.value
    return { heapBytes: of('JSHeapUsedSize'), listeners: of('JSEventListeners'), connections: of('RTCPeerConnections') }
  }
  await page.goto(url)
  await page.waitForFunction(() => window.join !== undefined)
  const cycle = (count: number) =>
    page.evaluate(async count => {
      for (let number = 0; number < count; number++) {
        await window.join({ room: 'leak' })
        while (window.room.peers.size === 0) await new Promise(resolve => window.room.on('peer-join', resolve))
        await window.room.leave()
      }
      Reflect.deleteProperty(window, 'room') // The last room still refers to one or both of its closed connections.
    }, count)
  // The last objects are collected a moment later; leaked ones never are.
  const expectNoLeakedConnection = () => expect.poll(async () => (await usage()).connections).toBe(0)
  await cycle(20)
  await expectNoLeakedConnection()
  const before = await usage()
  await cycle(repetitions(200))
  await expectNoLeakedConnection()
  await expect.poll(async () => (await usage()).listeners).toBeLessThanOrEqual(before.listeners)
  const after = await usage()
  expect(after.heapBytes - before.heapBytes).toBeLessThan(2_000_000) // one leaked node has a megabyte
  await expectPeers(left, [right], 'direct')
})
