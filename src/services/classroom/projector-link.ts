// Connects the instructor's console to a projector window in the same browser. That window is not a member of the class: it
// draws what the console sends it, and passes a clicker's commands back.

import type { PeerId } from '../../engine/core/ids.ts'
import type { CodeStatus } from '../../lab/own-code.ts'
import { Throttle } from '../../network/base/limits/throttle.ts'
import type { GameCommand } from './challenges/challenge-director.ts'
import type { GameProgress } from './challenges/hosted-game.ts'
import type { Lesson } from './lesson.ts'
import type { RunSummary } from './run-summary.ts'

const sendIntervalMs = 200

export interface StageStudent {
  readonly id: PeerId
  readonly name: string
  readonly isPresent: boolean
  readonly codeStatus: CodeStatus
}

/** Everything that the projector draws from. It holds no notes, and no answer before it is revealed. */
export interface StageState {
  readonly classCode: string
  readonly link: string
  /** What students type if they cannot scan the link. */
  readonly address: string
  readonly isRehearsal: boolean
  /** The relay or its public address is down or full. Only the console says why. */
  readonly isJoiningBlocked: boolean
  /** Without a relay or public servers, only this browser's tabs can join. */
  readonly hasServers: boolean
  /** Shows the class code in the middle of a lesson. */
  readonly isLobbyOpen: boolean
  readonly lesson: Lesson
  readonly students: readonly StageStudent[]
  readonly predictionCount: number
  /** The students who are present, and those who predicted before they left. */
  readonly voterCount: number
  readonly reports: ReadonlyMap<PeerId, unknown>
  readonly game: GameProgress | null
  /** Of the live run that the console shows. Only a projector window needs it. */
  readonly summary: RunSummary | null
}

/** `project` chooses the group that the stage shows. */
export type StageCommand =
  | 'next'
  | 'back'
  | 'restart'
  | 'toggleLobby'
  | GameCommand
  | { readonly type: 'project'; readonly index: number }

type Message =
  | { readonly type: 'console-opened' | 'console-closed' | 'projector-opened' | 'projector-closed' }
  | { readonly type: 'state'; readonly state: StageState }
  | { readonly type: 'command'; readonly command: StageCommand }

const windowNamePrefix = 'tabswarm-projector-'

/** A window's name survives a reload, and is the name of the channel too. */
export const projectorWindowName = (classCode: string): string => windowNamePrefix + classCode

export const isProjectorWindow = (): boolean => window === window.top && window.name.startsWith(windowNamePrefix)

function openChannel(name: string, receive: (message: Message) => void, signal: AbortSignal) {
  const channel = new BroadcastChannel(name)
  channel.onmessage = ({ data }) => receive(data)
  signal.addEventListener('abort', () => queueMicrotask(() => channel.close()))
  return (message: Message) => channel.postMessage(message)
}

export interface ProjectorFeedOptions {
  readonly classCode: string
  /** Tells the projector that the class is over. */
  readonly signal: AbortSignal
  state(): StageState
  onCommand(command: StageCommand): void
}

/** The console's end. Returns the function to call when the state may have changed. */
export function feedProjector({ classCode, signal, state, onCommand }: ProjectorFeedOptions): () => void {
  let hasProjector = false
  const throttle = new Throttle<'state', true>(sendIntervalMs, () => post({ type: 'state', state: state() }))
  const changed = () => void (hasProjector && !signal.aborted && throttle.receive('state', true))
  const receive = (message: Message) => {
    if (message.type === 'command') onCommand(message.command)
    hasProjector = message.type !== 'projector-closed'
    changed()
  }
  const post = openChannel(projectorWindowName(classCode), receive, signal)
  post({ type: 'console-opened' })
  signal.addEventListener('abort', () => {
    throttle.clear()
    post({ type: 'console-closed' })
  })
  return changed
}

/** The projector's end. The state is null once the console has left the class. Returns the function that sends commands. */
export function followConsole(
  onState: (state: StageState | null) => void,
  signal: AbortSignal,
): (command: StageCommand) => void {
  const receive = (message: Message) => {
    if (message.type === 'console-opened') post({ type: 'projector-opened' })
    if (message.type === 'console-closed') onState(null)
    if (message.type === 'state') onState(message.state)
  }
  const post = openChannel(window.name, receive, signal)
  post({ type: 'projector-opened' })
  addEventListener('pagehide', () => post({ type: 'projector-closed' }), { signal })
  return command => post({ type: 'command', command })
}
