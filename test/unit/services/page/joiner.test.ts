// Joining, consent, resuming and leaving, with real page rooms. The test decides when the network finishes joining and leaving.

import { EventEmitter } from 'node:events'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { Joiner, type JoinSteps } from '../../../../src/services/page/joiner.ts'
import { forgetPageLink } from '../../../../src/services/page/page-link.ts'
import { PageRoom, type PageRoomSettings } from '../../../../src/services/page/page-room.ts'
import { ReferenceCountedMap } from '../../../../src/services/page/reference-counted.ts'
import { stubBrowserProfile } from '../../storage/test-storage.ts'

const joinRoom = vi.hoisted(() => vi.fn())
vi.mock('../../../../src/services/join-room.ts', () => ({ joinRoom }))

const settings: PageRoomSettings = {
  purpose: 'room',
  room: 'seminar',
  password: '',
  relays: ['wss://school.example/relay'],
  publicServers: null,
  joinOptions: {},
}

/** What has happened, in order. */
let log: string[] = []

const settle = () => vi.dynamicImportSettled()

function gate<T = void>() {
  let open: (value: T) => void = () => {}
  const opened = new Promise<T>(resolve => (open = resolve))
  return { open, opened }
}

function fakeRoom(leaving?: Promise<void>) {
  const left = new AbortController()
  async function leave(): Promise<void> {
    left.abort()
    await leaving
    log.push('left')
  }
  return Object.assign(new EventEmitter(), { peers: new Map(), signal: left.signal, onLeave() {}, leave })
}

function visit(fragment: string): void {
  vi.stubGlobal('location', new URL(`https://school.example/${fragment}`))
  forgetPageLink()
}

function element() {
  const states: string[] = []
  const joiner = new Joiner<string>(state => states.push(state.type))
  onTestFinished(() => joiner.leave())
  return { joiner, states }
}

function steps(more: Partial<PageRoomSettings> = {}, session: Promise<string> | string = 'session'): JoinSteps<string> {
  return async (attempt, arrive) => {
    const pageRoom = await attempt.open(PageRoom.open({ ...settings, ...more }))
    await attempt.askUser(pageRoom)
    await attempt.enter(pageRoom)
    arrive(await attempt.hold(session, name => void log.push(`closed ${name}`)))
  }
}

function askedRoom({ state }: Joiner<string>): PageRoom {
  if (state.type !== 'consent') throw new Error(`The state is ${state.type}.`)
  return state.pageRoom
}

beforeEach(() => {
  log = []
  stubBrowserProfile()
  visit('')
  joinRoom.mockReset().mockImplementation(async () => fakeRoom())
  const close = vi.spyOn(PageRoom.prototype, 'close')
  onTestFinished(() => close.mockRestore())
})

describe('leaving', () => {
  it('closes the session before the room', async () => {
    const { joiner } = element()
    await joiner.join(steps())
    expect(joiner.value).toBe('session')
    joiner.leave()
    expect(joiner.state).toEqual({ type: 'outside' })
    await settle()
    expect(log).toEqual(['closed session', 'left'])
    expect(PageRoom.prototype.close).toHaveBeenCalledOnce()
  })

  it('closes a page room that was still opening, and contacts nobody', async () => {
    const { joiner, states } = element()
    const joining = joiner.join(steps())
    joiner.leave()
    await joining
    expect(states).toEqual(['joining', 'outside'])
    expect(PageRoom.prototype.close).toHaveBeenCalledOnce()
    expect(joinRoom).not.toHaveBeenCalled()
  })

  it.each([
    { question: 'password', link: '#room=seminar&protected=1' },
    { question: 'consent', link: '#room=seminar&meet=anywhere' },
  ])('stops waiting for the $question', async ({ question, link }) => {
    visit(link)
    const { joiner, states } = element()
    const joining = joiner.join(steps())
    await settle()
    joiner.leave()
    await joining
    expect(states).toEqual(['joining', question, 'outside'])
    expect(PageRoom.prototype.close).toHaveBeenCalledOnce()
    expect(joinRoom).not.toHaveBeenCalled()
  })

  it('leaves the room however closely it races with the completed join', async () => {
    const interrupted = new Set<string>()
    for (let microtasks = 0; microtasks < 30; microtasks++) {
      const { joiner, states } = element()
      const room = fakeRoom()
      const network = gate<typeof room>()
      joinRoom.mockReturnValueOnce(network.opened)
      const joining = joiner.join(steps())
      await settle()
      network.open(room)
      for (let count = 0; count < microtasks; count++) await null
      interrupted.add(joiner.state.type)
      joiner.leave()
      await joining
      await settle()
      expect(room.signal.aborted, `after ${microtasks} microtasks`).toBe(true)
      expect(states.at(-1)).toBe('outside')
    }
    expect([...interrupted]).toEqual(['joining', 'joined'])
  })

  it('does not wait for a session that is still opening, and closes it when it arrives', async () => {
    const { joiner } = element()
    const session = gate<string>()
    const joining = joiner.join(steps({}, session.opened))
    await settle()
    joiner.leave()
    await settle()
    expect(log).toEqual(['left'])
    session.open('late')
    await joining
    expect(log).toEqual(['left', 'closed late'])
    expect(joiner.state).toEqual({ type: 'outside' })
  })
})

describe('joining again', () => {
  it.each(['joining', 'joined'])('waits until a room has been left that was %s', async type => {
    const { joiner } = element()
    const leaving = gate()
    const network = gate()
    joinRoom.mockReturnValueOnce(network.opened.then(() => fakeRoom(leaving.opened)))
    if (type === 'joined') network.open()
    void joiner.join(steps({}, 'first'))
    await settle()
    expect(joiner.state.type).toBe(type)
    joiner.leave()
    const joining = joiner.join(steps({}, 'second'))
    network.open()
    await settle()
    expect(joinRoom).toHaveBeenCalledOnce()
    leaving.open()
    await joining
    expect(joiner.value).toBe('second')
  })

  it('ignores the failure of the earlier attempt', async () => {
    const { joiner, states } = element()
    const failure = gate()
    const first = joiner.join(() => failure.opened.then(() => Promise.reject(new Error('Too late.'))))
    await joiner.join(steps())
    failure.open()
    await first
    expect(joiner.value).toBe('session')
    expect(states).not.toContain('failed')
  })

  it('lets a listener that runs while leaving join again', async () => {
    const { joiner, states } = element()
    await joiner.join(async (attempt, arrive) => {
      attempt.signal.addEventListener('abort', () => void joiner.join(steps()))
      arrive('first')
    })
    joiner.leave()
    await settle()
    expect(joiner.value).toBe('session')
    expect(states).not.toContain('outside')
  })
})

describe('consent', () => {
  it('contacts nobody until the user allows public servers', async () => {
    const { joiner, states } = element()
    const joining = joiner.join(steps({ publicServers: 'ask' }))
    await settle()
    expect(joinRoom).not.toHaveBeenCalled()
    askedRoom(joiner).allowPublicServers()
    await joining
    expect(states).toEqual(['joining', 'consent', 'joining', 'joined'])
    expect(joinRoom.mock.calls).toMatchObject([[{ meet: 'anywhere' }]])
  })

  it('joins without any server if the user keeps the room private instead', async () => {
    const { joiner } = element()
    const joining = joiner.join(steps({ publicServers: 'ask' }))
    await settle()
    askedRoom(joiner).makePrivate()
    await joining
    expect(joiner.value).toBe('session')
    expect(joinRoom.mock.calls).toMatchObject([[{ relays: [] }]])
    expect(joinRoom.mock.lastCall?.[0]).not.toHaveProperty('meet')
  })

  it('joins once the password has been entered', async () => {
    visit('#room=seminar&protected=1')
    const { joiner } = element()
    void joiner.join(steps())
    await settle()
    expect(joiner.state).toEqual({ type: 'password' })
    await joiner.join(steps({ password: 'secret' }))
    expect(joinRoom.mock.calls).toMatchObject([[{ password: 'secret' }]])
  })
})

describe('failure', () => {
  it('reports the error, and joins on the next try', async () => {
    const { joiner } = element()
    const error = new Error('Offline.')
    joinRoom.mockRejectedValueOnce(error)
    await joiner.join(steps())
    expect(joiner.state).toEqual({ type: 'failed', error })
    expect(PageRoom.prototype.close).toHaveBeenCalledOnce()
    await joiner.join(steps())
    expect(joiner.value).toBe('session')
  })

  it('leaves the room if a later step fails, and forgets the error on leaving', async () => {
    const { joiner } = element()
    await joiner.join(async attempt => {
      await attempt.enter(await attempt.open(PageRoom.open(settings)))
      throw new Error('No such lab.')
    })
    await settle()
    expect(joiner.state.type).toBe('failed')
    expect(log).toEqual(['left'])
    joiner.leave()
    expect(joiner.state).toEqual({ type: 'outside' })
  })
})

describe('resuming', () => {
  it('rejoins after a reload without asking for consent again', async () => {
    const before = element()
    const joining = before.joiner.join(steps({ publicServers: 'ask' }))
    await settle()
    askedRoom(before.joiner).allowPublicServers()
    await joining
    const { joiner, states } = element()
    const resuming = joiner.resume(async () => true, steps({ publicServers: 'ask' }))
    await null
    expect(joiner.state).toEqual({ type: 'joining', intent: 'resume' })
    await resuming
    expect(joiner.value).toBe('session')
    expect(states).not.toContain('consent')
    expect(joinRoom.mock.lastCall).toMatchObject([{ meet: 'anywhere' }])
  })

  it('stays outside if nothing is saved', async () => {
    const { joiner, states } = element()
    await joiner.resume(async () => false, steps())
    expect(states).toEqual(['outside'])
  })

  it('returns outside if the steps find nothing to join', async () => {
    const { joiner, states } = element()
    await joiner.resume(
      async () => true,
      async () => {},
    )
    expect(states).toEqual(['outside', 'joining', 'outside'])
  })

  it('yields to what the user joins while it is still looking', async () => {
    const { joiner } = element()
    const isSaved = gate<boolean>()
    const resuming = joiner.resume(() => isSaved.opened, steps({}, 'saved'))
    await joiner.join(steps({}, 'chosen'))
    isSaved.open(true)
    await resuming
    expect(joiner.value).toBe('chosen')
    expect(joinRoom).toHaveBeenCalledOnce()
  })
})

it('a shared room is joined once, and left with its last reference', async () => {
  const rooms = new ReferenceCountedMap()
  const acquire = () =>
    rooms.acquire('seminar', async attempt => attempt.enter(await attempt.open(PageRoom.open(settings))))
  const [first, second] = await Promise.all([acquire(), acquire()])
  expect(joinRoom).toHaveBeenCalledOnce()
  first.release()
  await settle()
  expect(log).toEqual([])
  second.release()
  await settle()
  expect(log).toEqual(['left'])
})
