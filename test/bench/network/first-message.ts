// Measures the time from a newcomer's call to join until its first message reaches a member who was waiting in another browser.
// Usage: `npm run bench -- first-message [LIBRARY...] [--rounds N] [--distant-peers]`. `keyed` is Tabswarm in a room with a key.

import { setTimeout as delay } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import type { BrowserContext } from 'playwright'
import { atMost } from '../at-most.ts'
import type { Library } from '../pages/first-message.ts'
import { choose, parseRounds } from '../parse-choices.ts'
import { progress } from '../progress.ts'
import { type BenchNetwork, startBenchNetwork } from './bench-network.ts'

const ours: readonly Library[] = ['tabswarm', 'keyed']
const others: readonly Library[] = ['raw', 'peerjs', 'trystero']
const defaultRounds = 4
/** The peers are as far from each other by default, so a relayed message takes twice as long as a direct one. */
const serverRoundTripMs = 80
/** Otherwise ICE would have to resolve each candidate by multicast, which it does not do on the internet. */
const browserFlags = ['--disable-features=WebRtcHideLocalIpsWithMdns']
/** Long enough for the member to register with its server, and for both pages to finish starting. */
const memberHeadStartMs = 1500
const timeoutMs = 15_000

interface Result {
  readonly firstMessageMs: number
  /** Until the newcomer can send over a data channel. */
  readonly directMs: number
  readonly peerRoundTripMs: number
  readonly serverRoundTripMs: number
}

interface Setup extends BenchNetwork {
  readonly newcomer: BrowserContext
  readonly member: BrowserContext
}

function parseOptions(args: string[]) {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { rounds: { type: 'string' }, 'distant-peers': { type: 'boolean', default: false } },
  })
  return {
    chosen: choose(positionals, [...ours, ...others]),
    rounds: parseRounds(values.rounds) ?? defaultRounds,
    // A round trip crosses two cables in each direction.
    browserDelayMs: serverRoundTripMs / (values['distant-peers'] ? 2 : 4),
  }
}

export async function firstMessageBench(args: string[]): Promise<boolean> {
  const { chosen, rounds, browserDelayMs } = parseOptions(args)
  const serverDelayMs = serverRoundTripMs / 2 - browserDelayMs
  const { network, servers } = await startBenchNetwork('first-message', browserFlags, serverDelayMs)
  const openBrowser = async (number: number) => (await network.laptop(number, browserDelayMs)).browser.newContext()
  const [newcomer, member] = await Promise.all([openBrowser(1), openBrowser(2)])
  const results = new Map(chosen.map(library => [library, [] as Result[]]))
  // The libraries take turns, so that background load affects them equally.
  for (let round = 1; round <= rounds; round++) {
    for (const [library, measured] of results) {
      const result = await measure({ network, servers, newcomer, member }, library, round)
      measured.push(result)
      progress(`${library}, round ${round}/${rounds}: ${result.firstMessageMs} ms`)
    }
  }
  await network.close()
  print(results)

  const medianOf = (library: Library) => median((results.get(library) ?? []).map(result => result.firstMessageMs))
  const isChosen = (library: Library) => chosen.includes(library)
  const isFirst = (library: Library, other: Library) =>
    atMost(`${library} over ${other}`, medianOf(library) / medianOf(other), 1)
  return ours
    .filter(isChosen)
    .flatMap(library => others.filter(isChosen).map(other => isFirst(library, other)))
    .every(Boolean)
}

async function measure(setup: Setup, library: Library, round: number): Promise<Result> {
  const openPage = async (context: BrowserContext) => {
    const page = await context.newPage()
    await page.goto(`${setup.network.secureOrigin}/first-message.html`)
    return page
  }
  const [newcomer, member] = await Promise.all([openPage(setup.newcomer), openPage(setup.member)])
  const tab = { name: `${library}-${round}`, count: 2, servers: setup.servers, remoteRoute: 'any' } as const
  // Tabswarm's time depends on which peer dials, which is the one with the lower ID. The rounds alternate.
  const waiting = member.evaluate(({ library, tab, peerId }) => window.firstMessageBench.wait(library, tab, peerId), {
    library,
    tab: { ...tab, index: 1 },
    peerId: round % 2 === 1 ? 'high' : 'low',
  } as const)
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
  const [arrivedAt, { joinedAt, directAt, ...roundTrips }] = times
  return { firstMessageMs: arrivedAt - joinedAt, directMs: directAt - joinedAt, ...roundTrips }
}

function print(results: ReadonlyMap<Library, readonly Result[]>): void {
  const printRow = (label: string, cells: readonly string[]) =>
    console.log(`${label.padEnd(9)}${cells.map(cell => cell.padStart(15)).join('')}`)
  printRow('ms', ['first message', 'fastest', 'slowest', 'direct route', 'RTT to peer', 'RTT to server'])
  for (const [library, measured] of results) {
    const all = (figure: keyof Result) => measured.map(result => result[figure])
    const times = all('firstMessageMs')
    const medians = [all('directMs'), all('peerRoundTripMs'), all('serverRoundTripMs')].map(median)
    const cells = [median(times), Math.min(...times), Math.max(...times), ...medians].map(ms => ms.toFixed(0))
    printRow(library, cells)
  }
}

/** Averages the two middle values of an even count, so that neither order of the peer IDs decides the result. */
function median(values: readonly number[]): number {
  const sorted = values.toSorted((left, right) => left - right)
  const at = (index: number) => sorted[index] ?? Number.NaN
  return (at((sorted.length - 1) >> 1) + at(sorted.length >> 1)) / 2
}
