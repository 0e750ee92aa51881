// Compares shared documents with y-webrtc, automerge-repo and y-indexeddb in one browser. Also measures the size of an edit on the
// wire, and how fast 30 concurrent typists converge. Usage: `npm run bench -- documents [PART...] [--rounds N]`.

import { parseArgs } from 'node:util'
import { type BrowserContext, chromium, type Page } from 'playwright'
import { loopbackLaunch, loopbackPermissions } from '../e2e/network/test-page-server.ts'
import { measureConvergence } from '../unit/services/documents/concurrent-typing.ts'
import { atMost } from './at-most.ts'
import { serveBenchPage } from './bench-page-server.ts'
import { editingTraceUpdate, wireOverheadRatio } from './document-wire-overhead.ts'
import type { DocumentLibrary } from './pages/document-libraries.ts'
// Declares `window.documentsBench`.
import type {} from './pages/documents.ts'
import { choose, parseRounds } from './parse-choices.ts'
import { progress } from './progress.ts'

/** The highest acceptable ratio to each baseline. */
const aims = { keystroke: 1, burst: 1 / 5, bytes: 1.3, load: 1.5, open: 1, crowdMs: 2000 } as const
const kinds: readonly DocumentLibrary[] = ['tabswarm', 'y-webrtc', 'automerge-repo']
const tabCount = 6
const keys = 40
const burst = { edits: 200, letters: 1024 } as const

const parts = {
  edits: compareEdits,
  'wire-overhead': compareWireOverhead,
  'late-joiner': compareLateJoiner,
  storage: compareOpenings,
  crowd: measureCrowd,
} satisfies Record<string, (withTabs: WithTabs, rounds?: number) => Promise<boolean>>

export async function documentsBench(args: string[]): Promise<boolean> {
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options: { rounds: { type: 'string' } } })
  const chosen = choose(positionals, Object.keys(parts) as (keyof typeof parts)[])
  const rounds = parseRounds(values.rounds)
  const pages = await serveBenchPage('documents')
  const browser = await chromium.launch(loopbackLaunch)
  const withTabs: WithTabs = async (count, run) => {
    const context = await browser.newContext({ permissions: [...loopbackPermissions] })
    try {
      return await run(await openTabs(context, `${pages.origin}/documents.html`, count))
    } finally {
      await context.close()
    }
  }
  const results: boolean[] = []
  try {
    for (const part of chosen) results.push(await parts[part](withTabs, rounds))
  } finally {
    await browser.close()
    await pages.close()
  }
  return results.every(Boolean)
}

async function compareEdits(withTabs: WithTabs, rounds = 5): Promise<boolean> {
  const edits = await measureEdits(withTabs, rounds)
  for (const kind of kinds) {
    const { keystrokes, bursts } = edits[kind]
    console.log(
      `${kind}: a keystroke to five other tabs and back: median ${ms(median(keystrokes))}, ` +
        `95th percentile ${ms(quantile(keystrokes, 0.95))}; 200 x 1 KiB: ${ms(median(bursts))}`,
    )
  }
  const { tabswarm: ours, 'y-webrtc': theirs } = edits
  const ratio = (share: number) => quantile(ours.keystrokes, share) / quantile(theirs.keystrokes, share)
  return [
    atMost('a keystroke, over y-webrtc, median', ratio(0.5), aims.keystroke),
    atMost('a keystroke, over y-webrtc, 95th percentile', ratio(0.95), aims.keystroke),
    atMost('200 x 1 KiB, over y-webrtc', median(ours.bursts) / median(theirs.bursts), aims.burst),
  ].every(Boolean)
}

async function compareWireOverhead(): Promise<boolean> {
  progress('measuring wire overhead')
  requireTrace()
  return atMost('bytes on the wire, over those of the yjs updates', await wireOverheadRatio(), aims.bytes)
}

async function compareLateJoiner(withTabs: WithTabs, rounds = 9): Promise<boolean> {
  const { shared, alone } = await measureLoads(withTabs, requireTrace(), rounds)
  console.log(`a paper of 259,778 edits: ${ms(median(shared))} to a late joiner, ${ms(median(alone))} in yjs alone`)
  return atMost('a late joiner, over yjs alone', median(shared) / median(alone), aims.load)
}

async function compareOpenings(withTabs: WithTabs, rounds = 15): Promise<boolean> {
  const { ours, theirs } = await measureOpenings(withTabs, requireTrace(), rounds)
  console.log(`the paper from the database: ${ms(median(ours))}, y-indexeddb ${ms(median(theirs))}`)
  return atMost('from the database, over y-indexeddb', median(ours) / median(theirs), aims.open)
}

async function measureCrowd(): Promise<boolean> {
  progress('thirty peers typing at once')
  const { tookMs } = await measureConvergence({ seed: 30 })
  return atMost('ms after the last key until thirty peers typing at once converge', tookMs, aims.crowdMs)
}

let trace: string | undefined

/** The recorded writing of a paper, as one update in base64. */
function requireTrace(): string {
  if (trace !== undefined) return trace
  const update = editingTraceUpdate()
  if (update === null) throw new Error('The editing trace is missing: ../shared/ground-truth/editing-traces')
  trace = Buffer.from(update).toString('base64')
  return trace
}

type WithTabs = <T>(count: number, run: (tabs: readonly Page[]) => Promise<T>) => Promise<T>
type Edits = { readonly keystrokes: number[]; readonly bursts: number[] }

async function openTabs(context: BrowserContext, url: string, count: number): Promise<Page[]> {
  const tabs = await Promise.all(Array.from({ length: count }, () => context.newPage()))
  for (const tab of tabs) {
    await tab.goto(url)
    await tab.waitForFunction(() => window.documentsBench !== undefined)
  }
  return tabs
}

/** The libraries take turns, so that background load affects them equally. */
async function measureEdits(withTabs: WithTabs, rounds: number): Promise<Record<DocumentLibrary, Edits>> {
  const edits = Object.fromEntries(kinds.map(kind => [kind, { keystrokes: [], bursts: [] }])) as unknown as Record<
    DocumentLibrary,
    Edits
  >
  for (let round = 0; round < rounds; round++) {
    for (const kind of kinds) {
      progress(`${kind}: editing, round ${round + 1}/${rounds}`)
      await withTabs(tabCount, async tabs => {
        const room = `${kind} ${round}`
        const [first, ...others] = tabs as [Page, ...Page[]]
        const key = await first.evaluate(([kind, room]) => window.documentsBench.open(kind, { room, key: null }), [
          kind,
          room,
        ] as const)
        for (const tab of others) {
          await tab.evaluate(([kind, room, key]) => window.documentsBench.open(kind, { room, key }), [
            kind,
            room,
            key,
          ] as const)
        }
        for (const tab of tabs)
          await tab.waitForFunction(count => window.documentsBench.others() === count, others.length)
        const typed = keys + warmUp
        const lengths = [...Array(typed).keys()].map(index => index + 1)
        lengths.push(typed + burst.edits * burst.letters)
        for (const tab of others) await tab.evaluate(lengths => window.documentsBench.echo(lengths), lengths)
        const count = others.length
        await first.evaluate(([keys, count]) => window.documentsBench.keystrokes(keys, count), [warmUp, count] as const)
        edits[kind].keystrokes.push(
          ...(await first.evaluate(([keys, count]) => window.documentsBench.keystrokes(keys, count), [
            keys,
            count,
          ] as const)),
        )
        edits[kind].bursts.push(
          await first.evaluate(([edits, letters, count]) => window.documentsBench.burst(edits, letters, count), [
            burst.edits,
            burst.letters,
            count,
          ] as const),
        )
      })
    }
  }
  return edits
}

/** The first keystrokes in a new page run code that has not been optimized yet. */
const warmUp = 10

/** Both the newcomer and the baseline use a new tab, in which yjs has not run yet. */
async function measureLoads(withTabs: WithTabs, update: string, rounds: number) {
  const [shared, alone]: [number[], number[]] = [[], []]
  for (let count = 0; count < rounds; count++) {
    progress(`joining late, round ${count + 1}/${rounds}`)
    await withTabs(3, async tabs => {
      const [server, joiner, baseline] = tabs as [Page, Page, Page]
      for (const tab of [server, joiner]) await tab.evaluate(room => window.documentsBench.join(room), `late ${count}`)
      await joiner.waitForFunction(() => window.documentsBench.peers() === 1)
      const length = await server.evaluate(update => window.documentsBench.serve(update), update)
      shared.push(await joiner.evaluate(length => window.documentsBench.load(length), length))
      alone.push(await baseline.evaluate(update => window.documentsBench.loadAlone(update), update))
    })
  }
  return { shared, alone }
}

async function measureOpenings(withTabs: WithTabs, update: string, rounds: number) {
  progress('opening from the database')
  return await withTabs(1, async ([tab]) => {
    await tab!.evaluate(update => window.documentsBench.keep(update), update)
    const [ours, theirs]: [number[], number[]] = [[], []]
    for (let count = 0; count < rounds; count++) {
      const opened = await tab!.evaluate(() => window.documentsBench.openKept())
      ours.push(opened.ours)
      theirs.push(opened.theirs)
    }
    return { ours, theirs }
  })
}

const ms = (value: number): string => `${value.toFixed(1)} ms`

const quantile = (numbers: readonly number[], share: number): number =>
  numbers.toSorted((left, right) => left - right)[Math.min(numbers.length - 1, Math.floor(numbers.length * share))]!

const median = (numbers: readonly number[]): number => quantile(numbers, 0.5)
