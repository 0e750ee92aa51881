// The run viewer replays what the grader judged, and highlights the events and messages that explain a violation.

import { expect, test } from 'vitest'
import { replayRun } from '../../../../demo/assignments/replay-run.ts'
import { assignmentLoaders } from '../../../../src/assignments/catalog.ts'
import { inspectRun } from '../../../../src/assignments/grade.ts'
import { emitted } from '../../../../src/engine/checkers/properties/completed-step.ts'
import type { RecordedMessage } from '../../../../src/lab/recording/message-history.ts'
import { edited, grade, loadSolution, localRunner, referenceOf, starterOf } from '../../assignments/grading.ts'

const load = async (name: string) => (await assignmentLoaders[name]!()).default

/** Breaks the reference solution, and replays the stage's counterexample. */
async function counterexample(name: string, stage: string, ...edits: readonly (readonly [string, string])[]) {
  const assignment = await load(name)
  const source = edits.reduce((code, edit) => edited(code, ...edit), referenceOf(assignment, 'ts'))
  const violation = (await grade(assignment, source, 'ts', { stages: [stage], minimizes: true })).stages[0]!.violation!
  const { session, highlight } = replayRun(violation.experiment, violation)
  const events = session.history.events.filter(({ index }) => highlight.events.has(index))
  const requests = events.flatMap(event =>
    event.type === 'step' && event.input.type === 'request' ? (event.input.request as any) : [],
  )
  const messages = [...highlight.messages].sort((left, right) => left.sentIndex - right.sentIndex)
  return { values: violation.explanation.values as any, events, requests, messages }
}

const isLost = ({ end }: RecordedMessage): boolean => end?.lossReason != null
const carrying = (value: string, to: string) =>
  expect.objectContaining({ to, body: { type: 'post', body: expect.objectContaining({ value }) } })
const votersFor = (leader: string, messages: readonly RecordedMessage[]) =>
  messages
    .filter(({ to, body }: any) => to === leader && body.type === 'Vote' && body.body.isGranted)
    .map(({ from }) => from)

test('two leaders in a term are traced to both quorums, and to no heartbeat', async () => {
  const { values, messages } = await counterexample('raft', 'contested-elections', [
    'this.votedFor === null || this.votedFor === candidate',
    'true',
  ])
  const [first, second] = [votersFor(values.first, messages), votersFor(values.peer, messages)]
  expect([first.length, second.length]).toEqual([2, 2])
  expect(first.filter(voter => second.includes(voter))).not.toEqual([])
  expect(new Set(messages.map(({ body }) => body.type))).toEqual(new Set(['RequestVote', 'Vote']))
})

test('a forgotten vote is traced to the voter’s crash', async () => {
  const { values, messages, events } = await counterexample('raft', 'persistence', [
    'votedFor: this.votedFor,',
    'votedFor: null,',
  ])
  const node = votersFor(values.first, messages).find(voter => votersFor(values.peer, messages).includes(voter))
  expect(events).toContainEqual(expect.objectContaining({ fault: expect.objectContaining({ type: 'crash', node }) }))
})

test('a missing leader is traced to one failed election', async () => {
  const { messages } = await counterexample('raft', 'first-election', [
    'term === this.term && canVote && isUpToDate',
    'false',
  ])
  expect(messages.map(({ body }) => body.type).sort()).toEqual(['RequestVote', 'RequestVote', 'Vote', 'Vote'])
})

test('an undelivered value is traced to the lost message that carried it', async () => {
  const { values, messages, requests } = await counterexample(
    'gossip-broadcast',
    'unreliable-network',
    ["this.send(peer, { type: 'pull', values: [...this.seen] })", ''],
    ['this.respond(id)', "this.respond(id)\nthis.broadcast({ type: 'gossip', values: [value] })"],
  )
  expect(requests).toEqual([{ type: 'broadcast', value: values.value }])
  expect(messages).toMatchObject([{ to: values.peer, body: { body: { values: [values.value] } } }])
  expect(isLost(messages[0]!)).toBe(true)
})

test('an unanswered call is traced to its lost message', async () => {
  const { messages } = await counterexample('exactly-once-rpc', 'lost-messages', ['this.setTimer(key, retryMs)', ''])
  expect(messages.filter(isLost)).toHaveLength(1)
})

test('a delivery out of order is traced to both broadcasts, and to the delivery that links them', async () => {
  const { values, requests, messages } = await counterexample('causal-broadcast', 'causal-order', [
    'this.nodes.every(node => post.after[node]! <= this.delivered[node]!)',
    '(post.after[post.origin] === this.delivered[post.origin])',
  ])
  expect(requests.map(({ value }) => value)).toEqual([values.missing, values.value])
  expect(messages).toContainEqual(carrying(values.missing, values.origin))
})

test('a value that a crashed origin left behind is traced to the node that has it', async () => {
  const { values, messages } = await counterexample('causal-broadcast', 'partition-and-crash', [
    'if (isNew(post, message.delivered))',
    'if (post.origin === this.id && isNew(post, message.delivered))',
  ])
  expect(messages).toContainEqual(carrying(values.value, values.holder))
})

test('a removed element that returns is traced to its add, its remove and the read', async () => {
  const {
    values: { element },
    requests,
  } = await counterexample('crdt-set', 'removes', ['this.removed.add(tag)', ''])
  expect(requests).toEqual([{ type: 'add', element }, { type: 'remove', element }, { type: 'read' }])
})

test('a stale read is traced to the two writes that it confuses', async () => {
  const fetch = "this.startPhase(request, { type: 'Fetch', id })"
  const { requests } = await counterexample('quorum-register', 'reads-and-writes', [
    fetch,
    `if (request.type === 'read') this.respond(id, { value: this.version.value })\nelse ${fetch}`,
  ])
  expect(requests.map(({ type }) => type)).toEqual(['write', 'write', 'read'])
})

test('a read without a write-back is traced to the write that reached only one other replica', async () => {
  const { messages, values } = await counterexample('quorum-register', 'write-back', [
    'const { request, call, newest } = operation',
    `const { request, call, newest } = operation
    if (request.type === 'read') return this.finish(id, { value: newest.value })`,
  ])
  const { value, node: witness } = values.witness.values
  const stores = messages.filter(({ body }: any) => body.type === 'Store' && `${body.body.version.value}` === value)
  expect(stores).toHaveLength(4)
  expect(stores.filter(message => !isLost(message))).toMatchObject([{ to: witness }])
})

test('an overwritten entry is traced to both submissions, the four elections and the partitions', async () => {
  const { values, requests, events } = await counterexample('raft', 'figure-8', [
    ' && this.termAt(index) === this.term',
    '',
  ])
  const commands = [values.earlierEntry, values.entry].map(entry => entry.values.command)
  expect(requests.map(({ command }) => command)).toEqual(expect.arrayContaining(commands))
  const elected = events.flatMap(event =>
    event.type === 'step' && emitted<any, 'leader'>(event.effects, 'leader').length > 0 ? event.node : [],
  )
  expect(elected).toEqual([values.first, values.peer, values.first, values.peer])
  expect(events.filter(event => event.type === 'fault' && event.fault.type === 'partition')).toHaveLength(3)
})

test('a passing run is replayed with its output, and without highlights', async () => {
  const assignment = await load('gossip-broadcast')
  const source = edited(
    referenceOf(assignment, 'ts'),
    'this.seen.add(value)',
    'this.seen.add(value)\nconsole.log(value)',
  )
  const runner = localRunner(assignment, await loadSolution(source, 'ts'))
  const { output, highlight } = replayRun(await inspectRun(assignment, assignment.stages[0]!, 1, runner), null)
  expect(output).toHaveLength(5 * 20)
  expect(highlight.events.size).toBe(0)
})

test.each(Object.keys(assignmentLoaders))(
  '%s: every failure of the starter replays faithfully',
  { tags: ['full'] },
  async name => {
    const assignment = await load(name)
    const { stages } = await grade(assignment, starterOf(assignment, 'ts'), 'ts', { minimizes: true })
    for (const { violation } of stages) {
      const { session, highlight } = replayRun(violation!.experiment, violation)
      expect(session.history.divergence).toBeNull()
      expect(session.currentEvent?.type).toBe('step')
      if (violation!.at !== null) expect(highlight.events).toContain(violation!.at)
    }
  },
)
