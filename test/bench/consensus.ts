// Raft, PBFT and HotStuff among four real tabs, over the same links: how many round trips it takes to commit a command. The links
// are slowed to those between two cities, as messages between tabs of one computer take no longer than saving and computing.

import { setTimeout as delay } from 'node:timers/promises'
import { type BrowserContext, chromium, type Page } from 'playwright'
import type { PeerId } from '../../src/engine/core/ids.ts'
import { loopbackLaunch, loopbackPermissions } from '../e2e/network/test-page-server.ts'
import { atMost } from './at-most.ts'
import { serveBenchPage } from './bench-page-server.ts'
import type { MeasuredProtocol } from './pages/consensus.ts'
import { progress } from './progress.ts'

const tabCount = 4
const commandCount = 20
const linkDelayMs = 50
/** In round trips, where the client is the leader. */
const tripsMax = { Raft: 1.3, PBFT: 3, HotStuff: 5 } as const

export async function consensusBench(): Promise<boolean> {
  const pages = await serveBenchPage('consensus')
  const browser = await chromium.launch(loopbackLaunch)
  try {
    const context = await browser.newContext({ permissions: [...loopbackPermissions] })
    const tabs = await openTabs(context, `${pages.origin}/consensus.html`)
    const ids = await Promise.all(tabs.map(tab => tab.evaluate(() => window.consensusBench.join('consensus'))))
    const roundTripMs = await measureMs(tabs, ids, 'round trip')
    console.log(`round trip: ${roundTripMs.toFixed(1)} ms`)
    const areMet: boolean[] = []
    for (const protocol of ['Raft', 'PBFT', 'HotStuff'] as const)
      areMet.push(
        atMost(`${protocol}, round trips`, (await measureMs(tabs, ids, protocol)) / roundTripMs, tripsMax[protocol]),
      )
    return areMet.every(Boolean)
  } finally {
    await browser.close()
    await pages.close()
  }
}

async function openTabs(context: BrowserContext, url: string): Promise<readonly Page[]> {
  const tabs = await Promise.all(Array.from({ length: tabCount }, () => context.newPage()))
  for (const tab of tabs) {
    await tab.goto(url)
    await tab.waitForFunction(() => 'consensusBench' in window)
  }
  return tabs
}

/** The median. */
async function measureMs(tabs: readonly Page[], ids: readonly PeerId[], name: MeasuredProtocol): Promise<number> {
  progress(`measuring ${name}`)
  await Promise.all(
    tabs.map(tab => tab.evaluate(([name, ids]) => window.consensusBench.open(name, ids), [name, ids] as const)),
  )
  const leader = await leaderAmong(tabs)
  await leader.evaluate(ms => window.consensusBench.delay(ms), linkDelayMs)
  const durationsMs = await leader.evaluate(count => window.consensusBench.commit(count), commandCount)
  await Promise.all(tabs.map(tab => tab.evaluate(() => window.consensusBench.close())))
  return durationsMs.toSorted((left, right) => left - right)[durationsMs.length >> 1]!
}

async function leaderAmong(tabs: readonly Page[]): Promise<Page> {
  for (;;) {
    for (const tab of tabs) if (await tab.evaluate(() => window.consensusBench.isLeader())) return tab
    await delay(50)
  }
}
