// Turns one run of a stage into a lab, whose protocol passes every input to a solution or to a recording of one.

import { emitted } from '../engine/checkers/properties/completed-step.ts'
import { propertiesFor } from '../engine/checkers/properties/property.ts'
import { accepts } from '../engine/core/codec.ts'
import { failCheck } from '../engine/core/failed-check.ts'
import type { PeerId, RequestId } from '../engine/core/ids.ts'
import type { AnyProtocol, Context } from '../engine/core/protocol.ts'
import { isRecord, text, variantOf } from '../engine/core/schema.ts'
import { msg, type Text } from '../engine/core/text.ts'
import { type WireValue, wireValue } from '../engine/core/wire-value.ts'
import type { Lab } from '../lab/define-lab.ts'
import type { Experiment } from '../lab/experiment.ts'
import type { Assignment, Stage } from './define-assignment.ts'
import { type NodeEffect, type NodeInput, ProgramError, type ProgramFailure, programFailure } from './program.ts'
import { atLine, isMessageType, type Stepper } from './recording.ts'
import { requestIdShuffler } from './shared/random-values.ts'

/** The simulator's view of a node. It is plain data, so a replay can be rewound like any other run. */
export interface SolutionNode {
  /** The student's fields. Only the recording of a counterexample has them. */
  fields: WireValue
  readonly runtime: {
    readonly incarnation: string
    steps: number
    /** The open requests, by the ID that the solution sees. */
    readonly requests: Map<number, { readonly type: string; readonly id: RequestId<any> }>
  }
}

export function explainFailure({ kind, message, line }: ProgramFailure): Text {
  const problem = {
    syntax: msg('Syntax error: {message}', { message }),
    exception: msg('The code threw an exception: {message}', { message }),
    endlessLoop: msg('A handler did not return. Check for an endless loop.'),
    invalidValue: msg('Invalid value: {message}', { message }),
    tooMuchWork: msg('The solution does too much work: {message}', { message }),
  }[kind]
  return line === null ? problem : msg('Line {line}: {problem}', { line: String(line), problem })
}

/** Every stage checks this first. */
const noErrors = propertiesFor().safety({
  id: 'no-errors',
  title: 'No errors',
  description:
    'Every handler returns without an exception and passes only valid values. A run has at most 100,000 handler calls and messages.',
  check(_memory, event) {
    const [error] = event.type === 'step' ? emitted<any, 'programError'>(event.effects, 'programError') : []
    return error === undefined || explainFailure((error as any).failure)
  },
})

/** The lab's name selects its catalog. */
export const labNameOf = ({ name }: Assignment): string => `assignment-${name}`

/** Only views need `messageTypes`. A solution's types are not known until it has run. */
export function stageExperiment(
  assignment: Assignment,
  stage: Stage,
  seed: number,
  stepper: Stepper,
  messageTypes: readonly string[] = [],
): Experiment {
  const protocol = solutionProtocol(assignment, seed, stepper, messageTypes)
  const { name, title, description, scenario, faultSchedule = null } = stage
  const lab: Lab = {
    name: labNameOf(assignment),
    title: assignment.title,
    description: assignment.description,
    protocol: () => protocol,
    defaultOptions: {},
    optionSchemas: {},
    scenarios: [{ ...(typeof scenario === 'function' ? scenario(seed) : scenario), name, title, description }],
    baseScenario: name,
    properties: [noErrors, ...stage.properties],
    mutants: [],
    eventTexts: { ...assignment.eventTexts, log: '{node} logs: {text}' },
    names: assignment.names ?? {},
  }
  return { lab, seed, scenario: name, faultSchedule }
}

function solutionProtocol(
  assignment: Assignment,
  runSeed: number,
  stepper: Stepper,
  messageTypes: readonly string[],
): AnyProtocol {
  const { requests, events } = assignment.schema
  const eventSchema = variantOf(events)
  const shuffleId = requestIdShuffler(runSeed)

  function run(node: SolutionNode, input: NodeInput, ctx: Context<any>): SolutionNode {
    const { effects, failure, logs, state } = stepper(node.runtime.incarnation, node.runtime.steps++, input)
    if (state !== null) node.fields = parseState(state)
    for (const text of logs) ctx.emit({ type: 'log', text })
    if (failure !== null) ctx.emit({ type: 'programError', failure })
    try {
      for (const effect of effects) atLine(effect.line, () => perform(node, effect, ctx))
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error
      ctx.emit({ type: 'programError', failure: error.failure })
    }
    return node
  }

  function perform({ runtime }: SolutionNode, effect: NodeEffect, ctx: Context<any>): void {
    switch (effect.type) {
      case 'send':
        return send(effect.to, effect.message, ctx)
      case 'setTimer':
        return ctx.setTimer({ type: 'timer', name: effect.name }, effect.delayMs)
      case 'cancelTimer':
        return ctx.cancelTimer({ type: 'timer', name: effect.name })
      case 'save':
        return ctx.save(effect.value)
      case 'emit':
        return ctx.emit(eventSchema.check(effect.event, 'event'))
      case 'respond':
      case 'refuse': {
        // As on a closed connection, nobody hears a second answer, or an answer to a request from before a crash.
        const open = runtime.requests.get(effect.id)
        if (open === undefined) return
        runtime.requests.delete(effect.id)
        const { type, id } = open
        if (effect.type === 'refuse') return ctx.refuse(id, effect.reason)
        const { response } = requests[type]
        const value = effect.response === null && accepts(response, undefined) ? undefined : effect.response
        return ctx.respond(id, response.check(value, `the response to ${type}`))
      }
    }
  }

  const onMessage = (node: SolutionNode, { type, body }: any, sender: PeerId, ctx: Context<any>) =>
    void run(node, { type: 'message', now: ctx.nowMs, sender, message: { type, ...body } }, ctx)

  const onRequest = (node: SolutionNode, request: any, id: RequestId<any>, ctx: Context<any>) => {
    const visibleId = shuffleId(id)
    node.runtime.requests.set(visibleId, { type: request.type, id })
    run(node, { type: 'request', now: ctx.nowMs, id: visibleId, request }, ctx)
  }

  return {
    name: labNameOf(assignment),
    schema: {
      messages: Object.fromEntries(messageTypes.map(type => [type, { body: wireValue }])),
      timers: { timer: { name: text } },
      requests,
      events: { ...events, log: { text }, programError: { failure: programFailure } },
      durable: wireValue,
    },
    start(ctx, saved: any = null) {
      const seed = ctx.random.between(0, 2 ** 31 - 1)
      const runtime = { incarnation: `${ctx.self} ${seed}`, steps: 0, requests: new Map() }
      const input = { type: 'start', now: ctx.nowMs, id: ctx.self, nodes: ctx.initialMembers, seed, saved } as const
      return run({ fields: null, runtime }, input, ctx)
    },
    onMessage: new Proxy({}, { get: () => onMessage }),
    onTimer: { timer: (node, { name }: any, ctx) => void run(node, { type: 'timer', now: ctx.nowMs, name }, ctx) },
    onRequest: Object.fromEntries(Object.keys(requests).map(type => [type, onRequest])),
  }
}

function send(recipients: readonly PeerId[], message: WireValue, ctx: Context<any>): void {
  const { type, ...body } = isRecord(message) ? message : ({} as Record<string, unknown>)
  if (!isMessageType(type)) failCheck('message.type', 'a short name such as "Ping"', type)
  const sent = { type, body }
  for (const to of recipients) {
    if (!ctx.initialMembers.includes(to)) failCheck('recipient', ctx.initialMembers.join(' or '), to)
    ctx.send(to, sent)
  }
}

/** State that is too large or too exotic for the inspector is shown as text. */
function parseState(state: string): WireValue {
  try {
    return wireValue.check(JSON.parse(state), 'state')
  } catch {
    return state
  }
}
