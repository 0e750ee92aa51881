// Replicated state among real tabs, with default settings and IndexedDB: round trips per commit, the time to fail over
// from a leader that goes silent, and memory over 100,000 commands. For the first two, the links are slowed to those
// between two cities.

import { setTimeout as delay } from 'node:timers/promises'
import { chromium, type Page } from 'playwright'
import { loopbackLaunch, loopbackPermissions } from '../e2e/network/test-page-server.ts'
import { atMost } from './at-most.ts'
import { serveBenchPage } from './bench-page-server.ts'
import { progress } from './progress.ts'

const linkDelayMs = 50
const failoverCount = 5
/** Replicas lengthen their timeouts on a link that stalls three times in 30 seconds, and we want to measure a good one. */
const failoverIntervalMs = 15_000
const [warmUpCount, commandCount] = [10_000, 100_000]

export async function replicatedStateBench(): Promise<boolean> {
  const pages = await serveBenchPage('replicated-state')
  const browser = await chromium.launch(loopbackLaunch)
  try {
    const context = await browser.newContext({ permissions: [...loopbackPermissions] })
    const tabs: Page[] = []
    let id: string | null = null
    while (tabs.length < 3) {
      const tab = await context.newPage()
      await tab.goto(`${pages.origin}/replicated-state.html`)
      await tab.waitForFunction(() => 'stateBench' in window)
      id = await tab.evaluate((id: string | null): Promise<string> => window.stateBench.open(id), id)
      tabs.push(tab)
    }
    const isFlat = await measureMemory(tabs)
    for (const tab of tabs) await setDelay(tab, linkDelayMs)
    return [isFlat, await measureCommits(tabs), await measureFailover(tabs)].every(Boolean)
  } finally {
    await browser.close()
    await pages.close()
  }
}

const setDelay = (tab: Page, ms: number) => tab.evaluate(ms => window.stateBench.setDelay(ms), ms)
const commitMs = (tab: Page, count: number) => tab.evaluate(count => window.stateBench.commitMs(count), count)

/** Waits until all three tabs are voters. Two commits then ensure that the membership change has ended. */
async function leaderOf(tabs: readonly Page[]): Promise<Page> {
  for (; ; await delay(100)) {
    const statuses = await Promise.all(tabs.map(tab => tab.evaluate(() => window.stateBench.status())))
    if (!statuses.every(({ isAvailable, voters }) => isAvailable && voters.length === tabs.length)) continue
    const leader = tabs[statuses.findIndex(({ role }) => role === 'leader')]
    if (leader !== undefined) return await commitMs(leader, 2).then(() => leader)
  }
}

async function measureCommits(tabs: readonly Page[]): Promise<boolean> {
  progress('measuring commits')
  const leader = await leaderOf(tabs)
  const roundTripMs = await leader.evaluate(() => window.stateBench.roundTripMs(21))
  console.log(`round trip: ${roundTripMs.toFixed(1)} ms`)
  return atMost('round trips per commit at the leader', (await commitMs(leader, 41)) / roundTripMs, 1.3)
}

async function measureFailover(tabs: readonly Page[]): Promise<boolean> {
  progress('measuring failover')
  const seconds: number[] = []
  while (seconds.length < failoverCount) {
    await delay(failoverIntervalMs)
    const leader = await leaderOf(tabs)
    await setDelay(leader, Infinity)
    const follower = tabs.find(tab => tab !== leader)!
    // The follower's first attempt still reaches the old leader, and is never answered.
    seconds.push((await commitMs(follower, 1)) / 1000)
    await setDelay(leader, linkDelayMs)
  }
  console.log(`seconds from a silent leader to the next commit: ${seconds.map(one => one.toFixed(2)).join(', ')}`)
  return atMost('median failover in seconds', seconds.toSorted((left, right) => left - right)[failoverCount >> 1]!, 2)
}

async function measureMemory(tabs: readonly Page[]): Promise<boolean> {
  const leader = await leaderOf(tabs)
  const commit = (count: number) => leader.evaluate(count => window.stateBench.commitMany(count), count)
  const read = () => leader.evaluate(() => window.stateBench.read())
  progress('warming up')
  await commit(warmUpCount)
  const [before, countBefore, startMs] = [await heapMegabytesOf(tabs), await read(), performance.now()]
  for (let done = 0; done < commandCount; done += warmUpCount) {
    progress(`${done} of ${commandCount} commands`)
    await commit(warmUpCount)
  }
  console.log(`commands per second: ${Math.round((1000 * commandCount) / (performance.now() - startMs))}`)
  if ((await read()) !== countBefore + commandCount) throw new Error('a command was lost or repeated')
  const after = await heapMegabytesOf(tabs)
  console.log(
    `heaps in MB: ${after.map((size, index) => `${before[index]!.toFixed(1)} to ${size.toFixed(1)}`).join(', ')}`,
  )
  return atMost('largest heap growth in MB', Math.max(...after.map((size, index) => size - before[index]!)), 1)
}

/** Includes the contents of byte arrays, which are outside the JavaScript heap. */
function heapMegabytesOf(tabs: readonly Page[]): Promise<number[]> {
  return Promise.all(
    tabs.map(async tab => {
      const session = await tab.context().newCDPSession(tab)
      await session.send('HeapProfiler.collectGarbage')
      const { usedSize, backingStorageSize } = await session.send('Runtime.getHeapUsage')
      await session.detach()
      return (usedSize + backingStorageSize) / 1e6
    }),
  )
}
