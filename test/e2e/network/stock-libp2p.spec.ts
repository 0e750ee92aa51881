// Tabs use `room.libp2p` with each other over WebRTC, and with an unmodified gossipsub node over WebSockets.

import { gossipsub } from '@chainsafe/libp2p-gossipsub'
import { identify } from '@libp2p/identify'
import { noise } from '@libp2p/noise'
import { webSockets } from '@libp2p/websockets'
import { yamux } from '@libp2p/yamux'
import { expect, type Page, test } from '@playwright/test'
import { createLibp2p } from 'libp2p'
import { polyfillPromiseWithResolvers } from '../../../src/network/transport/libp2p/promise-with-resolvers-polyfill.ts'
import { serveTestPages } from './test-page-server.ts'

const stateOf = (page: Page) =>
  page.evaluate(async () => {
    const { routes, subscriberCount, messages } = await window.libp2pPage
    return { routes: routes(), subscriberCount: subscriberCount(), messages }
  })

test('a tab echoes a stream with a member, and gossips with a stock node that is not one', async ({ context }) => {
  polyfillPromiseWithResolvers()
  const pages = await serveTestPages()
  const stock = await createLibp2p({
    addresses: { listen: ['/ip4/127.0.0.1/tcp/0/ws'] },
    transports: [webSockets()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    services: { identify: identify(), pubsub: gossipsub() },
  })
  try {
    const [ann, bob] = [await context.newPage(), await context.newPage()]
    for (const page of [ann, bob]) await page.goto(`${pages.origin}/libp2p.html`)
    for (const page of [ann, bob]) {
      await expect.poll(() => stateOf(page)).toMatchObject({ routes: ['direct'], subscriberCount: 1 })
      expect(await page.evaluate(async () => (await window.libp2pPage).echo(2_500_000))).toBe(true)
    }

    const { pubsub } = stock.services
    const heard: string[] = []
    pubsub.addEventListener('message', ({ detail }) => heard.push(new TextDecoder().decode(detail.data)))
    pubsub.subscribe('news')
    await ann.evaluate(async address => (await window.libp2pPage).dial(address), `${stock.getMultiaddrs()[0]}`)
    await expect.poll(() => stateOf(ann)).toMatchObject({ subscriberCount: 2 })
    await expect.poll(() => pubsub.getSubscribers('news')).toHaveLength(1)
    await ann.evaluate(async () => (await window.libp2pPage).publish('from the tab'))
    await pubsub.publish('news', new TextEncoder().encode('from the server'))
    await expect.poll(() => heard).toEqual(['from the tab'])
    await expect.poll(() => stateOf(ann)).toMatchObject({ routes: ['direct'], messages: ['from the server'] })
  } finally {
    await Promise.all([stock.stop(), pages.close()])
  }
})
