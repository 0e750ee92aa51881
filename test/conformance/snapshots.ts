// Checks global snapshots against Chandy and Lamport's two-process example. Our nodes represent what the processes
// exchange as coins.

import { type PeerId, peerId } from '../../src/engine/core/ids.ts'
import { snapshot } from '../../src/protocols/snapshot/protocol.ts'
import { type SentCall, SteppedNode } from '../unit/protocols/stepped-node.ts'
import { type Format, listOf, objectOf, oneOf, parseJson, text } from './format.ts'
import { type CaseResult, compareValues, defineTopic } from './topic.ts'

type State = 'send' | 'wait'

interface Example {
  readonly run: readonly string[]
  readonly recorded: {
    readonly P: State
    readonly Q: State
    readonly 'P to Q': readonly string[]
    readonly 'Q to P': readonly string[]
  }
}

/** A process in state `send` has one coin; without it, it waits for that of the other. */
const stateOf = (coins: number): State => (coins === 1 ? 'send' : 'wait')

function checkSnapshotExample({ run, recorded }: Example): CaseResult {
  const names = { P: peerId('n1'), Q: peerId('n2') }
  const newProcess = (self: PeerId, other: PeerId, coin: string) => ({
    node: new SteppedNode(snapshot({ method: 'chandyLamport', coins: 1 }), self, [other]),
    coin,
    inbox: [] as SentCall[],
    state: null as State | null,
    channel: [] as string[],
  })
  const processes = { P: newProcess(names.P, names.Q, 'M'), Q: newProcess(names.Q, names.P, "M'") }
  for (const line of run) {
    const [own, other] = line.startsWith('P') ? (['P', 'Q'] as const) : (['Q', 'P'] as const)
    const process = processes[own]
    if (line.includes('records')) process.node.request({ type: 'count' })
    else if (line.includes('receives')) process.node.receiveMessage(names[other], process.inbox.shift()!.message)
    else process.node.request({ type: 'pay', to: names[other], coins: 1 })
    processes[other].inbox.push(...process.node.calls)
    for (const event of process.node.events) {
      if (event.type === 'counted') process.state = stateOf(event.coins)
      if (event.type === 'gotCoins' && event.isNoted) process.channel.push(processes[other].coin)
    }
  }
  const { P, Q } = processes
  return compareValues('the recorded state', recorded, {
    P: P.state,
    Q: Q.state,
    'P to Q': Q.channel,
    'Q to P': P.channel,
  })
}

const state = oneOf('send', 'wait')
const messages = listOf(text)
const example: Format<Example> = objectOf({
  run: messages,
  recorded: objectOf({ P: state, Q: state, 'P to Q': messages, 'Q to P': messages }),
})

/** A file is one case. */
export const snapshots = defineTopic<Example>({
  files: /^snapshots\/chandy-lamport.*\.json$/,
  parse: contents => [parseJson(contents.toString(), example)],
  check: cases => cases.map(checkSnapshotExample),
})
