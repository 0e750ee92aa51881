// Members of the class that `classroom.ts` measures: tabs of the real page, and peers in Node that do the same without a screen.

import { fork } from 'node:child_process'
import { once } from 'node:events'
import type { Page } from '@playwright/test'
import { WebSocket } from 'ws'
import { LabClusterConfigReader } from '../../src/elements/live-cluster/cluster-config.ts'
import { joinRoom } from '../../src/network/join-room.ts'
import type { WebSocketLike } from '../../src/network/message-ports/web-socket.ts'
import ping from '../../src/protocols/ping/lab.ts'
import { classPermissions } from '../../src/services/classroom/class-permissions.ts'
import { ClassSession, classRoomName } from '../../src/services/classroom/class-session.ts'
import { currentQuestionOf, type Question } from '../../src/services/classroom/lesson.ts'
import { joinCluster } from '../../src/services/cluster/open-cluster.ts'

export const timeoutMs = 60_000
const pollMs = 10

export interface ClassMember {
  /** Hosts a node of the instructor's run if it is given one, and resolves once it has the run's summary. */
  joinRun(): Promise<void>
  /** Resolves once its summary has a paused node, or has none, with the time by the clock of the computer. */
  seePause(isPaused: boolean): Promise<number>
  /** Resolves once it has the question in this phase, with the time by the clock of the computer. */
  see(phase: Question['phase']): Promise<number>
  predict(): Promise<void>
}

export interface ClassAddress {
  readonly relayUrl: string
  readonly site: string
  readonly classCode: string
}

export function memberInTab(page: Page): ClassMember {
  const waitFor = async (selector: string): Promise<number> => {
    const isShown = (selector: string) =>
      document.querySelector('swarm-classroom')!.shadowRoot!.querySelector(selector) !== null && Date.now()
    return (await (await page.waitForFunction(isShown, selector, { polling: pollMs })).jsonValue()) as number
  }
  const selectors = { open: '.choices', counted: '.counts', closed: '[part=classroom]:not(:has(.ballot))' }
  return {
    joinRun: () => page.locator('.run-summary').waitFor(),
    seePause: isPaused => waitFor(isPaused ? '.run-summary .paused' : '.run-summary:not(:has(.paused))'),
    see: phase => waitFor(selectors[phase]),
    predict: () => page.locator('.choices button').first().press('Enter'),
  }
}

export interface MemberCall {
  readonly id: number
  readonly member: number
  readonly method: keyof ClassMember | 'join' | 'usage'
  readonly argument: any
}

/** Members in a process of their own. */
export interface MembersProcess {
  join(address: ClassAddress): Promise<ClassMember>
  /** Of the whole process. */
  usage(): Promise<{ readonly megabytes: number; readonly processorMs: number }>
}

export async function startMembersProcess(): Promise<MembersProcess> {
  // Detached: Linux shares the processor equally among sessions, and the relay needs its own share.
  const child = fork(new URL('class-members-process.ts', import.meta.url), { detached: true })
  await once(child, 'message')
  child.on('exit', code => process.exit(code ?? 1)) // it has printed why
  const pending = new Map<number, (result: any) => void>()
  child.on('message', ({ id, result }: { id: number; result: unknown }) => pending.get(id)!(result))
  const call = (member: number, method: MemberCall['method'], argument?: unknown) =>
    new Promise<any>(resolve => {
      const id = pending.size
      pending.set(id, resolve)
      child.send({ id, member, method, argument } satisfies MemberCall)
    })
  let memberCount = 0
  return {
    async join(address) {
      const member = memberCount++
      await call(member, 'join', address)
      return {
        joinRun: () => call(member, 'joinRun'),
        see: phase => call(member, 'see', phase),
        predict: () => call(member, 'predict'),
        seePause: isPaused => call(member, 'seePause', isPaused),
      }
    },
    usage: () => call(0, 'usage'),
  }
}

/** Resolves once it has the lesson. */
export async function joinInNode({ relayUrl, site, classCode }: ClassAddress): Promise<ClassMember> {
  const room = await joinRoom({
    room: classRoomName,
    owner: classCode,
    site,
    relays: [relayUrl],
    storage: 'memory',
    openWebSocket: url => new WebSocket(url) as unknown as WebSocketLike,
  })
  const session = new ClassSession({ room, changed: () => {} })
  await until(() => session.lesson.shown !== null)
  return {
    async joinRun() {
      await until(() => session.lesson.shown?.type === 'live')
      const { shown } = session.lesson
      if (shown?.type !== 'live') throw new Error('the run has ended')
      const { protocol } = new LabClusterConfigReader(ping).write(shown.attributes)
      const permissions = classPermissions(() => session.lesson)
      const signal = AbortSignal.timeout(timeoutMs)
      if (shown.hosts.includes(room.self))
        await joinCluster(room, { name: 'class', runId: shown.runId, protocol, permissions, signal })
      await until(() => session.summary !== null)
    },
    async seePause(isPaused) {
      await until(() => session.summary!.nodes.some(({ status }) => status === 'paused') === isPaused)
      return Date.now()
    },
    async see(phase) {
      await until(() => (currentQuestionOf(session.lesson)?.phase ?? 'closed') === phase)
      return Date.now()
    },
    predict: async () => session.predict(0),
  }
}

async function until(isTrue: () => boolean | Promise<boolean>): Promise<void> {
  const endMs = performance.now() + timeoutMs
  while (!(await isTrue())) {
    if (performance.now() > endMs) throw new Error(`it took more than ${timeoutMs / 1000} s`)
    await new Promise(resolve => setTimeout(resolve, pollMs))
  }
}
