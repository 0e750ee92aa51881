// The MapReduce lab, with its mutants, request form and display names.

import {
  accepts,
  defineLab,
  type MainAction,
  type Mutant,
  msg,
  quickRestartFaultSchedule,
  type RequestForm,
  type RequestForms,
} from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import type { MapReduceNode } from './node-state.ts'
import { properties } from './properties.ts'
import {
  line,
  linesMax,
  type MapReduce,
  type MapReduceDecisions,
  type MapReduceOptions,
  mapReduce,
  queueMax,
  word as wordSchema,
} from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<MapReduceOptions, MapReduceDecisions>[] = [
  {
    name: 'countsPartsOfWords',
    title: 'Substring matches',
    description: 'The map function also counts a word when it appears inside a longer one.',
    breaks: 'sequential-equivalence',
    scenario: 'woodchuck',
    decisions: { isSame: (word, counted) => word.includes(counted) },
  },
  {
    name: 'takesSilenceForZero',
    title: 'Missing output as zero',
    description: 'A reducer uses a count of zero when it cannot fetch a map task’s output.',
    breaks: 'sequential-equivalence',
    demonstration: { scenario: 'woodchuck' },
    options: { silentMs: 10_000 },
    decisions: { countIn: response => response?.count ?? 0 },
  },
  {
    name: 'trustsTheDead',
    title: 'No re-execution',
    description: 'The coordinator does not rerun the completed map tasks of a failed worker.',
    breaks: 'termination',
    scenario: 'woodchuck',
    decisions: { isLostWith: () => false },
  },
  {
    name: 'overlooksRestarts',
    title: 'Restart overlooked',
    description: 'The coordinator assumes that a restarted worker still has its map output.',
    breaks: 'termination',
    scenario: 'away-for-a-blink',
    decisions: { isOtherLife: () => false },
  },
  {
    name: 'waitsForever',
    title: 'No worker timeout',
    description: 'The coordinator never marks a silent worker as failed.',
    breaks: 'termination',
    scenario: 'woodchuck',
    decisions: { isSilent: () => false },
  },
  {
    name: 'hasNoPatience',
    title: 'Early worker timeout',
    description: 'The coordinator marks a worker as failed after a tenth of the timeout.',
    breaks: 'worker-failure-handling',
    scenario: 'woodchuck',
    decisions: { isSilent: (silentMs, silentMsMax) => 10 * silentMs > silentMsMax },
  },
  {
    name: 'copiesEveryTask',
    title: 'Eager backup tasks',
    description: 'The coordinator starts backups for tasks that are not slow.',
    breaks: 'backup-tasks',
    scenario: 'woodchuck',
    decisions: { isSlow: () => true },
  },
  {
    name: 'countsFromOne',
    title: 'Reused job IDs',
    description: 'After a crash, the coordinator numbers its jobs from 1 again.',
    breaks: 'job-isolation',
    demonstration: { scenario: 'many-texts', seed: 1, hasRandomFaults: true },
    decisions: { jobId: (_random, latest) => latest + 1 },
  },
]

const [linesMin, wordCount] = [5, 5]
/** Roughly what fits in one row of the diagram. */
const wordsPerLine = 15

const countText: RequestForm<MapReduce, MapReduceNode, { text: typeof line }> = {
  fields: { text: line },
  requestFor({ text }, node) {
    const all = text.split(/\s+/).filter(part => part !== '')
    const workerCount = node?.role === 'coordinator' ? node.workers.size : 0
    const wanted = Math.max(linesMin, workerCount, Math.ceil(all.length / wordsPerLine))
    const lineCount = Math.min(wanted, linesMax, all.length)
    const startOf = (index: number) => Math.ceil((index * all.length) / lineCount)
    const lines = Array.from({ length: lineCount }, (_, index) =>
      all.slice(startOf(index), startOf(index + 1)).join(' '),
    )
    return { type: 'count', lines, words: mostFrequentWords(text) }
  },
}

const requestForms: RequestForms = { countText }

function mostFrequentWords(text: string): readonly string[] {
  const counts = new Map<string, number>()
  for (const word of text.toLowerCase().match(/\p{L}+/gu) ?? []) counts.set(word, (counts.get(word) ?? 0) + 1)
  // Ties go to the longer word, which is usually more interesting.
  const byCount = [...counts].sort(([one, left], [other, right]) => right - left || other.length - one.length)
  return byCount
    .map(([word]) => word)
    .filter(word => accepts(wordSchema, word))
    .slice(0, wordCount)
}

const texts = [
  'It was the best of times, it was the worst of times, it was the age of wisdom, it was the age of foolishness',
  'To be, or not to be, that is the question. To die, to sleep. To sleep, perchance to dream',
] as const

const mainActions: readonly MainAction<MapReduceNode>[] = [
  {
    label: msg('Run a word count job'),
    target: node => node.role === 'coordinator' && node.queue.length < queueMax,
    request: 'countText',
    // Consecutive jobs get different input.
    values({ node }) {
      const previous = node.role === 'coordinator' ? (node.queue.at(-1) ?? node.job) : null
      return { text: texts[previous?.lines.join(' ') === texts[0] ? 1 : 0] }
    },
    describeResponse: () => ({ sentence: msg('The job is complete: every map and reduce task has finished.') }),
  },
  {
    label: msg('Crash a worker'),
    // A worker's map output is lost with it, so this picks the one that has the most to lose.
    target: node => node.role === 'worker' && node.results.size + Number(node.current !== null),
    fault: 'crash',
  },
  { label: msg('Restart a node'), fault: 'restart' },
]

export default defineLab({
  title: 'MapReduce',
  description: 'Follow a word count through map, shuffle and reduce while workers crash or fall behind.',
  setup:
    'A coordinator runs a word count on several workers. Each map task counts words in one line, and each reduce task sums the counts for one word. The result must be correct even if workers fail.',
  parameters: [
    { name: 'hasBackupTasks', label: msg('Backup tasks') },
    { name: 'slowFactor', label: msg('n5’s slowdown'), values: [1, 2, 4, 10] },
  ],
  paper: { title: 'MapReduce (2004)', url: 'https://research.google.com/archive/mapreduce-osdi04.pdf' },
  usedBy: ['Hadoop', 'Spark'],
  terms: ['map', 'shuffle', 'reduce', 'worker', 'straggler', 'heartbeat', 'timeout'],
  protocol: mapReduce,
  scenarios,
  baseScenario: 'many-texts',
  eventTexts: {
    began: '{worker} is assigned map task {line}.',
    counted: '{worker} finishes map task {line}.',
    tooLate: '{worker} reports map task {line}, which is already done, so the result is ignored.',
    lost: '{worker}’s map output is lost. Map tasks to rerun: {lineCount}.',
    addedUp: '{worker} finishes the reduce task for {word}, with a total of {count}.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions,
  requestForms,
  /** Every participant runs a worker, and the first also hosts the coordinator. */
  onRealPeers: {
    options: { slowFactor: 1, lineMs: 500, silentMs: 3_000, timeoutMs: 1_000 },
    hasNodePerParticipant: true,
    initialNodes: 2,
  },
  /** Quick restarts make late replies and outdated results overlap with the next task. */
  faultSchedule: quickRestartFaultSchedule,
  variedOptions: { hasBackupTasks: [true, false], timeoutMs: [50, 300] },
  explorationBounds: { requests: [{ type: 'count', lines: ['ha'], words: ['ha'] }] },
  displayNames: {
    // Calls and timers
    poll: 'Heartbeat',
    pollReply: 'Heartbeat reply',
    mapped: 'MapDone',
    mappedReply: 'MapDone reply',
    reduced: 'ReduceDone',
    reducedReply: 'ReduceDone reply',
    getCount: 'Fetch',
    getCountReply: 'Fetch reply',
    checkWorkers: 'worker timeout check',
    done: 'task computed',
    assignment: 'task',
    map: 'map task',
    reduce: 'reduce task',
    sources: 'map output locations',
    life: 'incarnation',
    isBusy: 'busy',
    // Requests and events
    countText: 'count words in your own text',
    text: 'text',
    began: 'map task assigned',
    counted: 'map task done',
    tooLate: 'duplicate result',
    lost: 'map output lost',
    lineCount: 'map tasks',
    addedUp: 'reduce task done',
    isCopy: 'backup task',
    // State of a node
    job: 'job',
    queue: 'queued jobs',
    id: 'job ID',
    maps: 'map tasks',
    reduces: 'reduce tasks',
    workers: 'workers',
    startedMs: 'started at (ms)',
    doneBy: 'finished by',
    durationMs: 'duration (ms)',
    waiting: 'idle workers',
    latestPollMs: 'last heartbeat (ms)',
    current: 'current task',
    taskCount: 'tasks started',
    index: 'task index',
    counts: 'counts',
    results: 'map output',
    'reason.too many texts are waiting': 'the job queue is full',
    'reason.there is nothing to count': 'the input is empty',
    // Options
    hasBackupTasks: 'backup tasks',
    lineMs: 'map time per line (ms)',
    wordMs: 'reduce time per occurrence (ms)',
    slowFactor: 'straggler’s slowdown',
    pollMs: 'heartbeat interval (ms)',
    silentMs: 'worker timeout (ms)',
  },
})
