// The relayed lesson on loopback, with no tools beyond Node. campus.spec.ts plays it on a strict network.

import { type Browser, test } from '@playwright/test'
import { CleanupStack } from '../../../src/network/base/async/cleanup-stack.ts'
import { startHttpProxy } from '../../support/http-proxy.ts'
import { freePort } from '../network/ports.ts'
import { openIsolatedPage } from './class-network.ts'
import { expectOnlyPolling, HostedRelay, playAcrossRestarts, RelayedClass, type Venue } from './relayed-lesson.ts'

test.describe.configure({ timeout: 240_000 })

let cleanup: CleanupStack
test.beforeEach(() => {
  cleanup = new CleanupStack()
})
test.afterEach(() => cleanup.run())

const venueAt = (port: number, browser: Browser): Venue => ({
  publicUrl: `http://127.0.0.1:${port}/`,
  async openDevice() {
    const page = await openIsolatedPage(browser)
    cleanup.add(() => page.close())
    return page
  },
})

function hostRelay(port: number, ...options: string[]): HostedRelay {
  const host = new HostedRelay(port, ['--host', '127.0.0.1', ...options])
  cleanup.add(() => host.stop())
  return host
}

test('teaches through a buffering proxy that refuses WebSockets and rewrites Host', async ({ browser }) => {
  const proxy = await startHttpProxy(await freePort())
  cleanup.add(() => proxy.close())
  const venue = venueAt(proxy.port, browser)
  const options = ['--behind-proxy', '--public-url', venue.publicUrl, '--origin', 'https://course.example']
  await hostRelay(proxy.targetPort, ...options).start()
  const lesson = new RelayedClass(venue)
  await lesson.play()
  expectOnlyPolling(lesson)
})

test('keeps a class together when the relay restarts with a wiped disk @full', async ({ browser }) => {
  const port = await freePort()
  await playAcrossRestarts(venueAt(port, browser), hostRelay(port))
})
