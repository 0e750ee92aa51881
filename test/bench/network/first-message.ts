// Measures the time from a newcomer's call to join until its first message reaches a member who was waiting in another browser.
// Usage: `npm run bench -- first-message [LIBRARY...] [--rounds N]`. `keyed` is Tabswarm in a room with a key.

import { setTimeout as delay } from 'node:timers/promises'
import type { BrowserContext } from 'playwright'
import { atMost } from '../at-most.ts'
import type { Library } from '../pages/first-message.ts'
import { parseChoices } from '../parse-choices.ts'
import { progress } from '../progress.ts'
import { type BenchNetwork, startBenchNetwork } from './bench-network.ts'

const ours: readonly Library[] = ['tabswarm', 'keyed']
const others: readonly Library[] = ['raw', 'peerjs', 'trystero']
const defaultRounds = 5
/** Between any two of the newcomer, the member and the servers. A relayed message therefore takes twice as long as a direct one. */
const roundTripMs = 80
/** A round trip crosses two cables in each direction. */
const cableDelayMs = roundTripMs / 4
/** Otherwise ICE would have to resolve each candidate by multicast, which it does not do on the internet. */
const browserFlags = ['--disable-features=WebRtcHideLocalIpsWithMdns']
/** Long enough for the member to register with its server, and for both pages to finish starting. */
const memberHeadStartMs = 1500
const timeoutMs = 15_000

const columns = ['first message', 'direct route', 'RTT to peer', 'RTT to server'] as const
type Result = Readonly<Record<(typeof columns)[number], number>>

interface Setup extends BenchNetwork {
  readonly newcomer: BrowserContext
  readonly member: BrowserContext
}

export async function firstMessageBench(args: string[]): Promise<boolean> {
  const { chosen, rounds = defaultRounds } = parseChoices(args, [...ours, ...others])
  const { network, servers } = await startBenchNetwork('first-message', browserFlags, cableDelayMs)
  const openBrowser = async (number: number) => (await network.laptop(number, cableDelayMs)).browser.newContext()
  const [newcomer, member] = await Promise.all([openBrowser(1), openBrowser(2)])
  const results = new Map(chosen.map(library => [library, [] as Result[]]))
  // The libraries take turns, so that background load affects them equally.
  for (let round = 1; round <= rounds; round++) {
    for (const [library, measured] of results) {
      const result = await measure({ network, servers, newcomer, member }, library, `${library}-${round}`)
      measured.push(result)
      progress(`${library}, round ${round}/${rounds}: ${result['first message']} ms`)
    }
  }
  await network.close()

  const median = (library: Library, column: keyof Result) => {
    const values = (results.get(library) ?? []).map(result => result[column])
    return values.toSorted((left, right) => left - right)[values.length >> 1] ?? Number.NaN
  }
  printRow('median, ms', columns)
  for (const library of chosen)
    printRow(
      library,
      columns.map(column => median(library, column).toFixed(0)),
    )
  const isChosen = (library: Library) => chosen.includes(library)
  const isFirst = (library: Library, other: Library) =>
    atMost(`${library} over ${other}`, median(library, 'first message') / median(other, 'first message'), 1)
  return ours
    .filter(isChosen)
    .flatMap(library => others.filter(isChosen).map(other => isFirst(library, other)))
    .every(Boolean)
}

async function measure(setup: Setup, library: Library, name: string): Promise<Result> {
  const openPage = async (context: BrowserContext) => {
    const page = await context.newPage()
    await page.goto(`${setup.network.secureOrigin}/first-message.html`)
    return page
  }
  const [newcomer, member] = await Promise.all([openPage(setup.newcomer), openPage(setup.member)])
  const tab = { name, count: 2, servers: setup.servers, remoteRoute: 'any' } as const
  const waiting = member.evaluate(({ library, tab }) => window.firstMessageBench.wait(library, tab), {
    library,
    tab: { ...tab, index: 1 },
  })
  // The lower index makes the offer, which saves raw WebRTC and PeerJS a round trip if it is the newcomer's.
  const joining = delay(memberHeadStartMs).then(() =>
    newcomer.evaluate(({ library, tab }) => window.firstMessageBench.join(library, tab), {
      library,
      tab: { ...tab, index: 0, isNewcomer: true },
    }),
  )
  const times = await Promise.race([Promise.all([waiting, joining]), delay(timeoutMs, null)])
  if (times === null) throw new Error(`${library} did not connect within ${timeoutMs / 1000} s`)
  await Promise.all([newcomer.close(), member.close()])
  const [arrivedAt, { joinedAt, directAt, peerRoundTripMs, serverRoundTripMs }] = times
  return {
    'first message': arrivedAt - joinedAt,
    'direct route': directAt - joinedAt,
    'RTT to peer': peerRoundTripMs,
    'RTT to server': serverRoundTripMs,
  }
}

function printRow(label: string, cells: readonly string[]): void {
  console.log(`${label.padEnd(13)}${cells.map(cell => cell.padStart(15)).join('')}`)
}
