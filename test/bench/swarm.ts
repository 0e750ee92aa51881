// Compares rooms with raw data channels, PeerJS, Trystero, y-webrtc and stock libp2p, in fresh tabs on the loopback interface.
// Usage: `npm run bench -- swarm [LIBRARY...] [--parts pair,mesh] [--rounds N] [--skip-idle]`. `carried` is Tabswarm without WebRTC.

import { parseArgs } from 'node:util'
import { type Browser, chromium, type Page } from 'playwright'
import { loopbackLaunch, loopbackPermissions } from '../e2e/network/test-page-server.ts'
import { atMost } from './at-most.ts'
import { serveBenchPage } from './bench-page-server.ts'
import type { SignalingServers } from './pages/connections/measured-connection.ts'
// The page's own types, for what it is asked.
import type { NetworkLibrary } from './pages/swarm.ts'
import { choose, parseRounds } from './parse-choices.ts'
import { progress } from './progress.ts'
import { rendererPercent } from './renderer-time.ts'
import { startSignalingServers } from './signaling-servers.ts'

const kinds: readonly NetworkLibrary[] = ['raw', 'tabswarm', 'carried', 'peerjs', 'trystero', 'y-webrtc', 'libp2p']
/** What ours is to be no slower than. */
const others: readonly NetworkLibrary[] = ['peerjs', 'trystero', 'y-webrtc', 'libp2p']
/** Tabs of one browser context would share documents over a BroadcastChannel. */
const meetsApart: readonly NetworkLibrary[] = ['y-webrtc']
const hasTargets = (kind: NetworkLibrary): boolean => kind === 'raw' || kind === 'tabswarm'
/** Those of the targets have more: one round can take twice as long as the next. */
const roundsOf = (kind: NetworkLibrary): number => (hasTargets(kind) ? 11 : 3)
const meshTabs = 6
/** New tabs go on starting and compiling after they have loaded: times that are measured meanwhile are longer, and vary more. */
const tabStartMs = 700
const idleMs = 10_000
/** A single garbage collection can dominate one sample. */
const idleRoundsOf = (kind: NetworkLibrary): number => (hasTargets(kind) ? 3 : 1)
/** Then it is idle. Traces show that V8 collects what the transfers have left up to 33 seconds later, also with bare channels. */
const settleMs = 35_000
/** What is not there by then has lost its way. */
const stuckMs = 90_000

const units = {
  'first message': 'ms',
  '1 KiB round trip, early': 'ms',
  '1 KiB round trip, steady': 'ms',
  bulk: 'MB/s',
  file: 'MB/s',
  'mesh of six': 'ms',
  '200 x 1 KiB to five': 'ms',
  'two idle tabs': '% of a core',
} as const
type Figure = keyof typeof units
type Recorder = (figure: Figure, value: number) => void
/** Of each kind, what was measured in each round. */
type Table = Readonly<Record<NetworkLibrary, Readonly<Record<Figure, number[]>>>>

function parseOptions(args: string[]) {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      rounds: { type: 'string' },
      parts: { type: 'string' },
      'skip-idle': { type: 'boolean', default: false },
    },
  })
  return {
    libraries: choose(positionals, kinds),
    parts: choose(values.parts?.split(',') ?? [], ['pair', 'mesh']),
    rounds: parseRounds(values.rounds),
    skipsIdle: values['skip-idle'],
  }
}

export async function swarmBench(args: string[]): Promise<boolean> {
  const options = parseOptions(args)
  const { libraries, parts, rounds, skipsIdle } = options
  const pages = await serveBenchPage('swarm')
  const { servers, stop } = await startSignalingServers()
  const browser = await chromium.launch(loopbackLaunch)
  const table = emptyTable()
  try {
    for (let round = 0; round < (rounds ?? roundsOf('tabswarm')); round++) {
      // In turns, so that what else the machine does falls on all of them.
      for (const kind of libraries.filter(kind => round < (rounds ?? roundsOf(kind)))) {
        progress(`${kind}: round ${round + 1}/${rounds ?? roundsOf(kind)}`)
        const meeting = { browser, url: `${pages.origin}/swarm.html`, servers, kind, round }
        const record: Recorder = (figure, value) => {
          table[kind][figure].push(value)
          progress(`  ${figure}: ${value.toFixed(2)} ${units[figure]}`)
        }
        if (parts.includes('pair'))
          await orStuck(meeting, measurePair(meeting, record, !skipsIdle && round < idleRoundsOf(kind)))
        if (parts.includes('mesh')) await orStuck(meeting, measureMesh(meeting, record))
      }
    }
  } finally {
    await browser.close()
    await stop()
    await pages.close()
  }
  print(table)
  return judge(table, options)
}

interface Meeting {
  readonly browser: Browser
  readonly url: string
  readonly servers: SignalingServers
  readonly kind: NetworkLibrary
  readonly round: number
}

async function measurePair(meeting: Meeting, record: Recorder, measuresIdle: boolean): Promise<void> {
  await withTabs(meeting, 2, async ([tab, other], connectMs) => {
    record('first message', connectMs)
    // V8 optimizes a function after about 400 calls, so the early figure includes compiling the message path.
    record('1 KiB round trip, early', await tab.evaluate(() => window.swarmBench.roundTrip(400)))
    record('1 KiB round trip, steady', await tab.evaluate(() => window.swarmBench.roundTrip(800)))
    record('bulk', await tab.evaluate(() => window.swarmBench.bulk()))
    await other!.evaluate(() => window.swarmBench.receiveFiles())
    const fileRate = await tab.evaluate(() => window.swarmBench.file())
    if (fileRate !== null) record('file', fileRate)
    if (measuresIdle) record('two idle tabs', await idlePercent(meeting.browser))
  })
}

async function measureMesh(meeting: Meeting, record: Recorder): Promise<void> {
  await withTabs(meeting, meshTabs, async ([tab], connectMs) => {
    record('mesh of six', connectMs)
    record('200 x 1 KiB to five', await tab.evaluate(() => window.swarmBench.burst()))
  })
}

/** Opens fresh tabs, and has all of them connect at once; the last says when they are. */
async function withTabs(
  { browser, url, servers, kind, round }: Meeting,
  count: number,
  run: (tabs: readonly [Page, ...Page[]], connectMs: number) => Promise<void>,
): Promise<void> {
  const open = () => browser.newContext({ permissions: [...loopbackPermissions] })
  const contexts = await Promise.all(Array.from({ length: meetsApart.includes(kind) ? count : 1 }, open))
  try {
    const pages = Array.from({ length: count }, (_, index) => contexts[index % contexts.length]!.newPage())
    const tabs = (await Promise.all(pages)) as [Page, ...Page[]]
    for (const tab of tabs) {
      await tab.goto(url)
      await tab.waitForFunction(() => 'swarmBench' in window)
      await tab.evaluate(kind => window.swarmBench.load(kind), kind)
    }
    await pause(tabStartMs)
    const name = `${kind}-${round}-${count}`
    const connecting = tabs.map((tab, index) =>
      tab.evaluate(place => window.swarmBench.connect(place), { name, index, count, servers }),
    )
    await run(tabs, Math.max(...(await Promise.all(connecting))))
  } finally {
    await Promise.all(contexts.map(context => context.close()))
  }
}

/** Says which round was stuck, or has failed in another library, and goes on: it is missing in the table. */
async function orStuck({ browser, kind, round }: Meeting, measuring: Promise<void>): Promise<void> {
  let stop: NodeJS.Timeout | undefined
  const late = new Promise<true>(resolve => {
    stop = setTimeout(resolve, stuckMs, true)
  })
  const reportFailure = (error: Error) => {
    if (!others.includes(kind)) throw error
    console.log(`${kind}: round ${round + 1} failed: ${error.message.split('\n')[0]}`)
  }
  const isStuck = await Promise.race([measuring, late]).catch(reportFailure)
  clearTimeout(stop)
  if (isStuck !== true) return
  console.log(`${kind}: round ${round + 1} was stuck after ${stuckMs / 1000} s`)
  await Promise.all(browser.contexts().map(context => context.close()))
  await measuring.catch(() => {}) // its tabs are gone
}

/** Of the browser's pages, while nobody asks anything of them. */
async function idlePercent(browser: Browser): Promise<number> {
  progress(`measuring idle CPU, which takes ${(settleMs + idleMs) / 1000} s`)
  await pause(settleMs)
  return await rendererPercent(browser, idleMs)
}

const pause = (ms: number): Promise<void> => new Promise(resolve => setTimeout(resolve, ms))

function print(table: Table): void {
  for (const figure of Object.keys(units) as Figure[]) {
    const measured = kinds.filter(kind => table[kind][figure].length > 0)
    if (measured.length > 0) console.log(`${figure}, ${units[figure]}, median (and all)`)
    for (const kind of measured) {
      const all = table[kind][figure].map(value => value.toFixed(2)).join(', ')
      console.log(`  ${kind.padEnd(10)} ${median(table[kind][figure]).toFixed(2).padStart(9)}  (${all})`)
    }
  }
}

/** A target is skipped if what it needs was not selected. If that was selected but produced no result, the target is missed. */
function judge(table: Table, { libraries, parts, skipsIdle }: ReturnType<typeof parseOptions>): boolean {
  const ours = (figure: Figure) => median(table.tabswarm[figure])
  const overRaw = (figure: Figure) => ours(figure) / median(table.raw[figure])
  const bursts = others.map(kind => median(table[kind]['200 x 1 KiB to five'])).filter(Number.isFinite) // not those that were stuck
  const fastest = bursts.length === 0 ? Number.NaN : Math.min(...bursts)
  const hasRaw = libraries.includes('raw')
  const hasPair = parts.includes('pair')
  const hasMesh = parts.includes('mesh')
  const hasOthers = others.some(kind => libraries.includes(kind))
  const check = (isSelected: boolean, what: string, value: number, target: number): boolean => {
    if (isSelected && libraries.includes('tabswarm')) return atMost(what, value, target)
    console.log(`skipped ${what}`)
    return true
  }
  return [
    check(hasPair && hasRaw, 'first message, over raw', overRaw('first message'), 1.5),
    check(hasPair && hasRaw, 'early round trip, over raw', overRaw('1 KiB round trip, early'), 1.2),
    check(hasPair && hasRaw, 'steady round trip, over raw', overRaw('1 KiB round trip, steady'), 1.2),
    check(hasPair && hasRaw, 'bulk, raw over ours', 1 / overRaw('bulk'), 1 / 0.8),
    check(hasPair, 'file, bulk over files', ours('bulk') / ours('file'), 4),
    check(hasMesh && hasRaw, 'mesh of six, over raw', overRaw('mesh of six'), 1.5),
    check(
      hasMesh && hasOthers,
      '200 x 1 KiB to five, over the fastest library run',
      ours('200 x 1 KiB to five') / fastest,
      1,
    ),
    check(hasPair && !skipsIdle, 'two idle tabs, % of a core', ours('two idle tabs'), 1),
  ].every(Boolean)
}

const emptyTable = (): Table =>
  Object.fromEntries(
    kinds.map(kind => [kind, Object.fromEntries(Object.keys(units).map(figure => [figure, []]))]),
  ) as unknown as Table

/** Of nothing, NaN: which meets no aim. */
const median = (numbers: readonly number[]): number =>
  numbers.toSorted((left, right) => left - right)[numbers.length >> 1] ?? Number.NaN
