// Invitations between separate browser processes without a server: the test transfers the texts.

// @module-tag full

import { type Browser, chromium, expect, test } from '@playwright/test'
import { closeAll, connectionsOf, eventsSeenBy, expectPeers, openRoomTab, type RoomTab } from './room-tabs.ts'
import { serveTestPages, type TestPageServer } from './test-page-server.ts'

let pages: TestPageServer
let browsers: Browser[]
test.beforeAll(async () => {
  pages = await serveTestPages()
  browsers = await Promise.all([1, 2, 3].map(() => chromium.launch()))
})
test.afterAll(async () => {
  await Promise.all(browsers.map(browser => browser.close()))
  await pages.close()
})

async function openLaptops(count: number, passwords: readonly string[] = []): Promise<RoomTab[]> {
  const tabs: RoomTab[] = []
  for (const browser of browsers.slice(0, count)) {
    const context = await browser.newContext()
    const password = passwords[tabs.length]
    tabs.push(
      await openRoomTab(context, `${pages.origin}/room.html`, { room: 'island', ...(password && { password }) }),
    )
  }
  return tabs
}

const invite = ({ page }: RoomTab) => page.evaluate(() => window.room.invite())
const accept = ({ page }: RoomTab, text: string) => page.evaluate(text => window.room.accept(text), text)

/** Waits `respondAfterMs` before it hands back the answer, as people do. */
async function meet(inviter: RoomTab, guest: RoomTab, respondAfterMs = 0): Promise<string> {
  const invitation = await invite(inviter)
  const answer = await accept(guest, invitation)
  await inviter.page.waitForTimeout(respondAfterMs)
  expect(await accept(inviter, answer!)).toBeNull()
  return invitation
}

test('two browsers connect directly by an invitation, and detect when the other closes', async () => {
  const [left, right] = (await openLaptops(2)) as [RoomTab, RoomTab]
  const invitation = await meet(left, right)
  console.log(`an invitation from this machine: ${invitation.length} characters`)
  expect(invitation.length).toBeLessThan(400) // fits a QR code of version 13, which a phone can read from a screen
  await expectPeers(left, [right], 'direct')
  await expectPeers(right, [left], 'direct')
  await left.page.evaluate(id => window.room.send(id, Uint8Array.of(1, 2, 3)), right.id)
  await expect.poll(() => eventsSeenBy(right)).toContain(`message ${left.id} 1,2,3`)
  await right.page.close({ runBeforeUnload: true })
  await expectPeers(left, [], 'direct', 3000)
  await closeAll([left, right])
})

test('prefetched code lets a page create an invitation after its server becomes unreachable', async () => {
  const context = await browsers[0]!.newContext()
  const prefetched = context.waitForEvent('requestfinished', request => request.url().includes('invited-connections'))
  const host = await openRoomTab(context, `${pages.origin}/room.html`, { room: 'island' })
  await host.page.evaluate(`import('${(await prefetched).url()}').then(() => {})`) // waits for its own imports
  await context.route('**', route => route.abort())
  expect(await invite(host)).toMatch(/^swarm\d+\./)
  await context.close()
})

test('an answer accepted after twenty seconds, when all connectivity checks have failed, still connects', async () => {
  test.setTimeout(90_000)
  const [left, right] = (await openLaptops(2)) as [RoomTab, RoomTab]
  await meet(left, right, 20_000)
  await expectPeers(left, [right], 'direct')
  await closeAll([left, right])
})

test('a guest connects even if a bystander accepted the same invitation first', async () => {
  const [host, guest, bystander] = (await openLaptops(3)) as [RoomTab, RoomTab, RoomTab]
  const connections = await bystander.page.evaluateHandle(() => {
    const described: RTCPeerConnection[] = []
    const { setRemoteDescription } = RTCPeerConnection.prototype
    RTCPeerConnection.prototype.setRemoteDescription = function (description: RTCSessionDescriptionInit) {
      described.push(this)
      return Reflect.apply(setRemoteDescription, this, [description])
    }
    return described
  })
  const invitation = await invite(host)
  await accept(bystander, invitation)
  await expect.poll(() => connections.evaluate(([first]) => first!.iceConnectionState)).toBe('connected')
  expect(await accept(host, (await accept(guest, invitation))!)).toBeNull()
  await expectPeers(host, [guest], 'direct')
  await closeAll([host, guest, bystander])
})

test('two guests of one host connect with each other, and stay connected when the host leaves', async () => {
  const [host, ann, bob] = (await openLaptops(3)) as [RoomTab, RoomTab, RoomTab]
  await meet(host, ann)
  await meet(host, bob)
  await expectPeers(ann, [host, bob], 'direct')
  await expectPeers(bob, [host, ann], 'direct')
  await host.page.close({ runBeforeUnload: true })
  await expectPeers(ann, [bob], 'direct', 3000)
  await ann.page.evaluate(id => window.room.send(id, Uint8Array.of(4)), bob.id)
  await expect.poll(() => eventsSeenBy(bob)).toContain(`message ${ann.id} 4`)
  await closeAll([host, ann, bob])
})

test('a host disconnects an invited guest when it bans them', async () => {
  const [host, eve] = (await openLaptops(2)) as [RoomTab, RoomTab]
  const channels = await host.page.evaluateHandle(() => {
    const created: RTCDataChannel[] = []
    const { createDataChannel } = RTCPeerConnection.prototype
    RTCPeerConnection.prototype.createDataChannel = function (...parameters) {
      created.push(createDataChannel.apply(this, parameters))
      return created.at(-1)!
    }
    return created
  })
  const isInvitedChannelOpen = () => channels.evaluate(([invited]) => invited!.readyState === 'open')
  await meet(host, eve)
  expect(await isInvitedChannelOpen()).toBe(true)
  await host.page.evaluate(id => window.room.ban(id, 'spam'), eve.id)
  await expect.poll(isInvitedChannelOpen).toBe(false)
  await closeAll([host, eve])
})

test('an invitation does not replace the password of a room', async () => {
  const passwords = ['correct horse', 'correct horse', 'battery staple']
  const [host, ann, eve] = (await openLaptops(3, passwords)) as [RoomTab, RoomTab, RoomTab]
  const errors: Error[] = []
  for (const { page } of [host, ann]) page.on('pageerror', error => errors.push(error))
  await meet(host, eve)
  await meet(host, ann)
  await expectPeers(host, [ann], 'direct')
  await expectPeers(ann, [host], 'direct')
  expect(errors).toEqual([])
  expect(await connectionsOf(eve)).toEqual({})
  await closeAll([host, ann, eve])
})
