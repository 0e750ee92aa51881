// Classes in which each student's node runs their own solution, over the in-memory network.

// @module-tag ci

import { beforeEach, expect, it, vi } from 'vitest'
import gossip from '../../../src/assignments/gossip-broadcast/live.ts'
import { liveLabOf } from '../../../src/assignments/live/live-lab.ts'
import type { LiveSetup } from '../../../src/assignments/live/live-setup.ts'
import type { Program } from '../../../src/assignments/program.ts'
import raft from '../../../src/assignments/raft/live.ts'
import { labNameOf } from '../../../src/assignments/solution-protocol.ts'
import type { PeerId } from '../../../src/engine/core/ids.ts'
import type { CodeStatus, OwnCode } from '../../../src/lab/own-code.ts'
import { violationsOf } from '../../../src/lab/player-moments.ts'
import { english } from '../../../src/locales/translator.ts'
import { EventEmitter } from '../../../src/network/base/async/event-emitter.ts'
import { groupsOf } from '../../../src/services/classroom/groups.ts'
import { isAwaitingCode } from '../../../src/services/classroom/lesson.ts'
import { ownCodeSubjectOf } from '../../../src/services/classroom/lesson-player.ts'
import { advanceTimeUntilSettled as settled } from '../network/simulated-time.ts'
import { batchTimers } from '../services/classroom/batch-timers.ts'
import {
  type ClassPage,
  eventually,
  openClass,
  runsOf,
  useClassPages,
  wait,
} from '../services/classroom/class-pages.ts'
import { loadSolution, referenceOf } from './grading.ts'
import { LocalRunner } from './local-runner.ts'
import { editedReference } from './test-solutions.ts'

const raftWith = (before: string, after: string) =>
  loadSolution(editedReference(raft.assignment, [[before, after]]), 'ts')
const gossipWith = (before: string, after: string) =>
  loadSolution(editedReference(gossip.assignment, [[before, after]]), 'ts')

// Python cannot start under fake timers.
const [raftInTypeScript, raftInPython, gossipInTypeScript, gossipInPython] = (await Promise.all(
  [raft, gossip].flatMap(({ assignment }) =>
    (['ts', 'py'] as const).map(extension => loadSolution(referenceOf(assignment, extension), extension)),
  ),
)) as [Program, Program, Program, Program]

useClassPages()
vi.setConfig({ testTimeout: 300_000 })
beforeEach(batchTimers)

/** The code on a page. Its class learns of a new status only by subscribing. */
class LoadedCode implements OwnCode {
  status: CodeStatus = 'missing'
  readonly #events = new EventEmitter<{ change: undefined }>()
  readonly subscribe = (listener: () => void) => this.#events.on('change', listener)
  readonly render = () => null

  load(status: CodeStatus): void {
    this.status = status
    this.#events.emit('change', undefined)
  }
}

/** Opens the lobby. A student whose program is null has loaded no file. */
async function openLobby(setup: LiveSetup, programs: readonly (Program | null)[], groupSize = 5) {
  const { instructor, students } = await openClass(programs.length)
  const name = labNameOf(setup.assignment)
  const noCode: Program = { createNode: () => expect.unreachable('This page has no code.') }
  const codes = students.map(() => new LoadedCode())
  const [, ...runners] = [instructor, ...students].map((page, index) => {
    const runner = new LocalRunner(programs[index - 1] ?? noCode)
    const lab = liveLabOf(setup, runner, codes[index - 1] ?? new LoadedCode())
    page.loadLab = async () => lab
    return runner
  })
  const subject = { ...ownCodeSubjectOf(name), groupSize }
  const next = () => settled(runsOf(instructor).startStep(subject, new AbortController().signal))
  await next()
  await wait(1000)
  for (const [index, code] of codes.entries()) if (programs[index] !== null) code.load('ready')
  await wait(1000)
  return { instructor, students, runners, codes, next }
}

async function startClass(...lobby: Parameters<typeof openLobby>) {
  const opened = await openLobby(...lobby)
  await opened.next()
  await eventually(() => expect(opened.instructor.synchronizer.recording).not.toBeNull())
  for (const page of opened.students.filter((_, index) => lobby[1][index] !== null))
    await eventually(() => expect(page.synchronizer.run).not.toBeNull())
  return opened
}

const clusterOf = ({ synchronizer }: ClassPage) => synchronizer.run!.cluster
const ownNodeOf = (page: ClassPage): PeerId => clusterOf(page).ownNode!
const statusOf = (page: ClassPage): any => clusterOf(page).node(ownNodeOf(page))
const ask = (page: ClassPage, request: object) => settled(clusterOf(page).request(ownNodeOf(page), request as never))
const broadcast = (page: ClassPage, value: number) => ask(page, { type: 'broadcast', value })
const violationsOn = ({ synchronizer }: ClassPage) =>
  violationsOf(synchronizer.recording!.run).map(({ property, evidence }) => `${property}: ${english(evidence!)}`)

it('opens a lobby, and then forms groups of the students who have loaded a solution', async () => {
  const programs = [null, ...Array<Program>(6).fill(gossipInTypeScript)]
  const { instructor, students, next } = await openLobby(gossip, programs, 3)
  expect(isAwaitingCode(students[0].session.lesson)).toBe(true)
  expect(students.map(({ room }) => instructor.session.codeStatusOf(room.self))).toEqual([
    'missing',
    ...Array(6).fill('ready'),
  ])

  await next()
  const groups = groupsOf(instructor.session.lesson).map(({ hosts }) => hosts)
  expect(groups.map(({ length }) => length)).toEqual([3, 3])
  expect(groups.flat().sort()).toEqual(['s2', 's3', 's4', 's5', 's6', 's7'])
})

it('leaves out the solutions that failed the compatibility check, if the instructor chooses to', async () => {
  const { instructor, codes, next } = await openLobby(gossip, Array(3).fill(gossipInTypeScript))
  codes[1]!.load('incompatible')
  await wait(1000)
  expect(instructor.session.studentsWithCode).toHaveLength(3)

  instructor.session.admitsIncompatibleCode = false
  await next()
  expect(groupsOf(instructor.session.lesson).map(({ hosts }) => hosts)).toEqual([['s1', 's3']])
})

it('replicates one log across Raft solutions in Python and TypeScript, through a leader crash', async () => {
  const programs = [raftInTypeScript, raftInPython, raftInTypeScript, raftInPython, raftInPython]
  const { instructor, students } = await startClass(raft, programs)
  async function commit(command: string, pages: readonly ClassPage[]): Promise<void> {
    const leaders = () => pages.filter(page => statusOf(page).role === 'leader')
    await eventually(() => expect(leaders()).toHaveLength(1))
    await ask(leaders()[0]!, { type: 'submit', command })
    for (const page of pages)
      await eventually(() =>
        expect(statusOf(page).applied.latest).toContainEqual(expect.objectContaining({ output: command })),
      )
  }
  await commit('first', students)

  runsOf(instructor).injectIntoGroups('crashLeader')
  await eventually(() => expect(students.filter(statusOf)).toHaveLength(4))
  await commit('second', students.filter(statusOf))
  expect(violationsOn(instructor)).toEqual([])
})

it('fills empty seats with copies of the members’ solutions, each on its author’s device', async () => {
  const { instructor, students, runners } = await startClass(gossip, [gossipInTypeScript, gossipInPython, null])
  await broadcast(students[0], 7)
  await eventually(() => expect(statusOf(students[1]).latestValues).toEqual([7]))

  const nodesRunBy = runners.map(({ inputs }) => [...new Set(inputs.map(({ node }) => node))].sort())
  const { nodes } = clusterOf(instructor)
  expect(nodesRunBy).toEqual(
    students.map(({ room }) => nodes.flatMap(({ id, peer }) => (peer === room.self ? id : []))),
  )
  expect(nodesRunBy.map(({ length }) => length).sort()).toEqual([0, 2, 3])
  expect(violationsOn(instructor)).toEqual([])
})

it('names a node that votes twice in one term', async () => {
  const votesTwice = await raftWith('term === this.term && canVote && isUpToDate', 'term === this.term && isUpToDate')
  // With equal timeouts, both of the others become candidates in the same term.
  const punctual = await raftWith('[200, 400]', '[100, 100]')
  const { instructor, students } = await startClass(raft, [punctual, punctual, votesTwice], 3)
  const voter = ownNodeOf(students[2])

  await eventually(() =>
    expect(violationsOn(instructor)).toContainEqual(expect.stringContaining(`one-vote-per-term: ${voter} voted twice`)),
  )
  await eventually(() =>
    expect(students[0].session.summary!.properties).toContainEqual({
      id: 'one-vote-per-term',
      verdict: 'violated',
      node: voter,
    }),
  )
})

it('names the source of an invented value before the nodes that deliver it', async () => {
  const inventive = await gossipWith('values: [...this.seen] }', 'values: [...this.seen, 666] }')
  const { instructor, students } = await startClass(gossip, [gossipInTypeScript, gossipInTypeScript, inventive], 3)
  await eventually(() =>
    expect(violationsOn(instructor)).toEqual([
      expect.stringContaining(`known-values: ${ownNodeOf(students[2])} sent 666`),
      expect.stringContaining('integrity: '),
    ]),
  )
})

it('names the sender of a malformed message, which never reaches the recipient’s code', async () => {
  const misspelled = await gossipWith("{ type: 'pull', values: [...this.seen] }", "{ type: 'pull', values: 'all' }")
  const { instructor, students, runners } = await startClass(
    gossip,
    [gossipInTypeScript, gossipInPython, misspelled],
    3,
  )
  await wait(10_000)

  const sender = ownNodeOf(students[2])
  expect(violationsOn(instructor)).toEqual([
    expect.stringMatching(new RegExp(`^message-format: ${sender} sent n\\d a malformed message: pull.values: `)),
  ])
  const received = runners.flatMap(({ inputs }) =>
    inputs.flatMap(({ input }) => (input.type === 'message' ? [input.message] : [])),
  )
  expect(received).not.toEqual([])
  expect(received).not.toContainEqual({ type: 'pull', values: 'all' })
})

it.for([
  ['an exception', "throw new Error('my secret')", 'exception'],
  ['an endless loop', 'while (true) {}', 'endlessLoop'],
  [
    'a flood of messages',
    "for (let count = 0; count < 500; count++) this.send(this.id, { type: 'gossip', values: [value] })",
    'tooMuchWork',
  ],
] as const)(
  'crashes only the node whose code has %s, until its author restarts it with a fix',
  async ([, statement, kind]) => {
    const broken = await gossipWith('  learn(value: number) {', `  learn(value: number) { ${statement}`)
    const { instructor, students, runners } = await startClass(
      gossip,
      [gossipInTypeScript, gossipInTypeScript, broken],
      3,
    )
    const [author, runner] = [students[2], runners[2]!]
    const node = ownNodeOf(author)
    await broadcast(students[0], 7)
    await eventually(() => expect(runner.failures.get(node)).toMatchObject({ kind, line: 37 }))
    await broadcast(students[0], 8)
    await eventually(() => expect(statusOf(students[1]).deliveredCount).toBe(2))
    expect(statusOf(author)).toBeUndefined()
    expect(violationsOn(instructor)).toContain(`no-errors: ${node} crashed because of an error at line 37 of its code.`)

    runner.program = gossipInTypeScript
    clusterOf(author).restartOwnNodes([node])
    await eventually(() => expect(statusOf(author).deliveredCount).toBe(2))
  },
)
