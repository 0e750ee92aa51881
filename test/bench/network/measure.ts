// Measures one network condition. Each library gets a tab in the same two browsers, so all of them face the same outage.

import { setTimeout as delay } from 'node:timers/promises'
import type { Page } from 'playwright'
import type { Laptop, TestNetwork } from '../../e2e/network/network-namespaces.ts'
import type { SignalingServers } from '../pages/connections/measured-connection.ts'
import type { Library, MessageLog } from '../pages/network.ts'
import { progress } from '../progress.ts'
import { type Condition, conditions } from './conditions.ts'

const connectTimeoutMs = 60_000
const resumeTimeoutMs = 30_000
const transferTimeoutMs = 90_000
/** Traffic flows for this long before the impairment, and again after it has resumed. */
const steadyMs = 2000
/** A message is lost if it has not arrived this long after the traffic stops. */
const drainTimeoutMs = 5000

/** The counts add up both directions. */
export interface Result {
  readonly sent: number
  readonly lost: number
  readonly duplicated: number
  readonly reordered: number
  readonly leaves: number
  /** The longest time that a delivered message took. */
  readonly slowestMs: number
  /** Until a message sent after the impairment arrives, in the slower direction. Infinity if none does. */
  readonly resumeMs: number
}

interface Setup {
  readonly network: TestNetwork
  readonly servers: SignalingServers
  readonly condition: Condition
}

/** A library's result is null if it failed to connect before the impairment. */
export async function measure(setup: Setup, libraries: readonly Library[]): Promise<Map<Library, Result | null>> {
  const { network, condition } = setup
  const { route, roundTripMs = 0, messageBytes } = condition
  const number = 2 * conditions.indexOf(condition) + 1
  const laptops = await Promise.all([network.laptop(number, roundTripMs / 2), network.laptop(number + 1)])
  if (route === 'relay') for (const laptop of laptops) laptop.isolate()
  const pairs = await Promise.all(libraries.map(library => connect(setup, laptops, library)))
  if (messageBytes === undefined)
    for (const tab of pairs.flat()) await tab?.evaluate(() => window.networkBench.startSending())
  await delay(steadyMs)
  progress('  impairing the network')
  await condition.impair(laptops, network)
  const since = Date.now()
  const results = await Promise.all(pairs.map(tabs => tabs && awaitRecovery(tabs, condition, since)))
  await Promise.all(laptops.map(({ browser }) => browser.close()))
  return new Map(results.map((result, index) => [libraries[index]!, result]))
}

function connect(
  { network, servers, condition }: Setup,
  laptops: readonly Laptop[],
  library: Library,
): Promise<Page[] | null> {
  const connecting = laptops.map(async ({ browser }, index) => {
    const page = await browser.newPage()
    await page.goto(`${network.secureOrigin}/network.html`)
    const tab = { name: condition.name, index, count: 2, servers, remoteRoute: condition.route }
    await page.evaluate(({ library, tab }) => window.networkBench.connect(library, tab), { library, tab })
    return page
  })
  return Promise.race([Promise.all(connecting), delay(connectTimeoutMs, null)])
}

async function awaitRecovery(tabs: readonly Page[], { messageBytes }: Condition, since: number): Promise<Result> {
  const poll = async (timeoutMs: number, isDone: (result: Result) => boolean): Promise<Result> => {
    for (const deadline = Date.now() + timeoutMs; ; await delay(500)) {
      const result = summarize(await Promise.all(tabs.map(tab => tab.evaluate(() => window.networkBench.log))), since)
      if (isDone(result) || Date.now() > deadline) return result
    }
  }
  if (messageBytes !== undefined) await tabs[0]!.evaluate(bytes => window.networkBench.send(bytes), messageBytes)
  await poll(messageBytes === undefined ? resumeTimeoutMs : transferTimeoutMs, ({ resumeMs }) =>
    Number.isFinite(resumeMs),
  )
  await delay(steadyMs)
  for (const tab of tabs) await tab.evaluate(() => window.networkBench.stopSending())
  return await poll(drainTimeoutMs, ({ lost }) => lost === 0)
}

function summarize(logs: readonly MessageLog[], since: number): Result {
  const result = { sent: 0, lost: 0, duplicated: 0, reordered: 0, leaves: 0, slowestMs: 0, resumeMs: 0 }
  for (const [index, { received, leaves }] of logs.entries()) {
    const { sent } = logs[1 - index]!
    const numbers = [...new Set(received.map(({ number }) => number))]
    result.sent += sent
    result.lost += sent - numbers.length
    result.duplicated += received.length - numbers.length
    result.reordered += numbers.filter((number, at) => numbers.findIndex(other => other >= number) < at).length
    result.leaves += leaves
    result.slowestMs = Math.max(result.slowestMs, ...received.map(({ sentAt, receivedAt }) => receivedAt - sentAt))
    const resumedAt = received.find(({ sentAt }) => sentAt >= since)?.receivedAt ?? Number.POSITIVE_INFINITY
    if (sent > 0) result.resumeMs = Math.max(result.resumeMs, resumedAt - since)
  }
  return result
}
