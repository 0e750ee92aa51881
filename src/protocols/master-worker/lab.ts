// The master-worker lab, with its mutants and display names.

import { defineLab, type MainAction, type Mutant, msg } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { viewNames } from './fractal.ts'
import { properties } from './properties.ts'
import {
  type MasterWorkerDecisions,
  type MasterWorkerNode,
  type MasterWorkerOptions,
  masterWorker,
} from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<MasterWorkerOptions, MasterWorkerDecisions>[] = [
  {
    name: 'takesAnyTile',
    title: 'Job ID ignored',
    description: 'The master accepts a late result from an earlier job.',
    breaks: 'sequential-equivalence',
    scenario: 'next-picture',
    decisions: { isOfImage: () => true },
  },
  {
    name: 'waitsForever',
    title: 'No task timeout',
    description: 'The master never reassigns a task, however long it takes.',
    breaks: 'termination',
    scenario: 'one-lid-closes',
    decisions: { isOverdue: () => false },
  },
  {
    name: 'countsFromOne',
    title: 'Reused job IDs',
    description: 'After a crash, the master numbers its jobs from 1 again.',
    breaks: 'sequential-equivalence',
    demonstration: { scenario: 'many-pictures', seed: 12, hasRandomFaults: true },
    decisions: { imageId: (_random, latest) => latest + 1 },
  },
  {
    name: 'looksAtTheLastTile',
    title: 'Early completion',
    description: 'The master declares the job complete as soon as the last tile is done, without checking the others.',
    breaks: 'sequential-equivalence',
    scenario: 'one-lid-closes',
    decisions: { isComplete: areDone => areDone.at(-1) === true },
  },
  {
    name: 'deliversOnce',
    title: 'No result retry',
    description: 'A worker sends its result once, even if the master never acknowledges it.',
    breaks: 'workers-progress',
    demonstration: { scenario: 'many-pictures', seed: 36, hasRandomFaults: true },
    decisions: { mustDeliverAgain: () => false },
  },
  {
    name: 'hasNoPatience',
    title: 'Immediate reassignment',
    description: 'The master reassigns unfinished tasks without waiting for their timeout.',
    breaks: 'justified-reassignment',
    scenario: 'who-is-free',
    decisions: { isOverdue: () => true },
  },
  {
    name: 'forgetsTheLastWorker',
    title: 'Last worker skipped',
    description: 'The master partitions the tasks among all workers but the last.',
    breaks: 'work-conservation',
    scenario: 'equal-shares',
    decisions: { shareOf: (tile, count) => tile % Math.max(1, count - 1) },
  },
]

const busyWorker = (node: MasterWorkerNode) => node.role === 'worker' && Number(node.current !== null)

const mainActions: readonly MainAction<MasterWorkerNode>[] = [
  {
    label: msg('Render an image'),
    // The master runs one job at a time.
    target: node => node.role === 'master' && node.image?.requestId == null,
    request: 'draw',
    values: ({ node }) => ({
      view: viewNames[
        node.role === 'master' && node.image ? (viewNames.indexOf(node.image.view) + 1) % viewNames.length : 0
      ],
    }),
    describeResponse: () => ({ sentence: msg('The image is complete: the workers have finished every task.') }),
  },
  { label: msg('Pause a worker'), target: busyWorker, fault: 'pause' },
  { label: msg('Crash a worker'), target: busyWorker, fault: 'crash', isToggle: true },
]

export default defineLab({
  title: 'Master-worker',
  description:
    'Render a fractal in parallel, and compare static partitioning with a work queue when one worker is slow.',
  setup:
    'A master splits an image of the Mandelbrot set into independent tasks, and workers compute them in parallel. Tasks differ in cost and workers in speed, so the speedup depends on how the tasks are assigned.',
  parameters: [
    { name: 'distribution', label: msg('Scheduling') },
    { name: 'slowFactor', label: msg('n4’s slowdown'), values: [1, 2, 3, 5, 8] },
  ],
  paper: { title: 'Goux et al. (2000)', url: 'https://doi.org/10.1109/HPDC.2000.868633' },
  usedBy: ['BOINC', 'HTCondor', 'Celery'],
  terms: ['worker', 'straggler', 'work-queue', 'speedup', 'timeout'],
  protocol: masterWorker,
  scenarios,
  baseScenario: 'many-pictures',
  eventTexts: {
    drew: '{worker} finishes task {tile}.',
    tooLate: '{worker} delivers task {tile}, but another worker has already finished it.',
    givenToAnother: 'The master stops waiting for {worker} and puts task {tile} back in the work queue.',
    completed: 'Every task is done, so the image is complete.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions,
  /**
   * Every participant runs a worker at its real speed, and the first also hosts the master. A closed tab remains a
   * member, so with static partitioning it delays each job by `tileTimeoutMs`.
   */
  onRealPeers: {
    options: { tileSize: 'small', slowFactor: 1, stepMicroseconds: 500, tileTimeoutMs: 5_000 },
    hasNodePerParticipant: true,
    initialNodes: 2,
  },
  variedOptions: { distribution: ['whoIsFree', 'equalShares'] },
  explorationBounds: { requests: [{ type: 'draw', view: 'whole' }] },
  displayNames: {
    // Calls and timers
    getTile: 'GetTask',
    getTileReply: 'GetTask reply',
    deliver: 'Result',
    deliverReply: 'Result reply',
    checkTiles: 'task timeout check',
    tileDone: 'task computed',
    // Requests and events
    draw: 'render an image',
    view: 'region',
    'view.whole': 'whole set',
    'view.top': 'top bulb',
    'view.antenna': 'antenna',
    drew: 'task finished',
    tooLate: 'duplicate result',
    givenToAnother: 'task requeued',
    completed: 'job complete',
    // State of a node
    task: 'task',
    tiles: 'tasks',
    image: 'job',
    id: 'job ID',
    pixels: 'pixels',
    current: 'current task',
    givenMs: 'assigned at (ms)',
    waiting: 'idle workers',
    'reason.another picture is being drawn': 'another job is running',
    // Options
    distribution: 'scheduling',
    'distribution.whoIsFree': 'work queue',
    'distribution.equalShares': 'static partitioning',
    tileSize: 'task size',
    'tileSize.large': '12 large tiles',
    'tileSize.small': '48 small tiles',
    stepMicroseconds: 'time per step (µs)',
    slowFactor: 'straggler’s slowdown',
    tileTimeoutMs: 'task timeout (ms)',
  },
})
