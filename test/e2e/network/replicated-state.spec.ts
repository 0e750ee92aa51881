// Replicated state across real tabs, under churn, slow joins and partitions, until every original tab has been replaced.

import { setTimeout as delay } from 'node:timers/promises'
import { expect, type Page, test } from '@playwright/test'
import { RegisterHistory } from '../../unit/services/replicated-state/register-history.ts'
import { insecureHost, serveTestPages, type TestPageServer } from './test-page-server.ts'

let pages: TestPageServer
test.beforeAll(async () => {
  pages = await serveTestPages()
})
test.afterAll(() => pages.close())

const patiently = expect.configure({ timeout: 60_000 })

async function load(page: Page, origin = pages.origin): Promise<Page> {
  await page.goto(`${origin}/replicated-state.html`)
  await page.waitForFunction(() => window.registerPage !== undefined)
  return page
}

const open = (page: Page, id: string | null) => page.evaluate(id => window.registerPage.open(id), id)
const statusOf = (page: Page) => page.evaluate(() => window.registerPage.register?.status)
const setConnected = (page: Page, isConnected: boolean) =>
  page.evaluate(on => window.registerPage.room[on ? 'reconnect' : 'disconnect'](), isConnected)

/** One client per tab, which keeps reading and writing the register. */
class Clients {
  readonly history = new RegisterHistory()
  readonly #running = new Map<Page, { okCount: number; done?: Promise<void> }>()

  get tabs(): Page[] {
    return [...this.#running.keys()]
  }

  start(page: Page): void {
    const client: { okCount: number; done?: Promise<void> } = { okCount: 0 }
    const isRunning = () => this.#running.get(page) === client
    this.#running.set(page, client)
    client.done = (async () => {
      for (; isRunning(); await delay(150)) {
        const { type } = await this.history.record(operation =>
          page
            .evaluate(operation => window.registerPage.perform(window.registerPage.register!, operation), operation)
            .catch(error => (isRunning() ? Promise.reject(error) : { type: 'info' })),
        )
        if (type === 'ok') client.okCount++
      }
    })()
  }

  /** `action` interrupts whatever operation is in flight. */
  async stop(page: Page, action?: () => Promise<unknown>): Promise<void> {
    const { done } = this.#running.get(page)!
    this.#running.delete(page)
    await Promise.all([done, action?.()])
  }

  async expectProgress(tabs = this.tabs): Promise<void> {
    const counts = () => tabs.map(page => this.#running.get(page)!.okCount)
    const before = counts()
    await patiently.poll(() => counts().every((count, index) => count >= before[index]! + 4)).toBe(true)
  }

  /** Waits until all tabs agree on the voters and have committed since, and returns the leader. */
  async settle(voterCount: number): Promise<Page> {
    let leader: Page | undefined
    await patiently(async () => {
      const statuses = await Promise.all(this.tabs.map(statusOf))
      await this.expectProgress()
      expect(await Promise.all(this.tabs.map(statusOf))).toEqual(statuses)
      for (const status of statuses) {
        expect(status).toMatchObject({ isAvailable: true, isPersistent: true, voterCount, recoveryCount: 0 })
        expect([status!.voters.length, status!.learners.length]).toEqual([voterCount, statuses.length - voterCount])
      }
      leader = this.tabs[statuses.findIndex(status => status!.role === 'leader')]
    }).toPass()
    return leader!
  }
}

test('stays linearizable until every tab has been replaced, and resumes after all have closed', async ({ context }) => {
  test.setTimeout(300_000)
  const errors: Error[] = []
  context.on('weberror', error => errors.push(error.error()))
  const clients = new Clients()
  const [originals, newcomers]: [Page[], Page[]] = [[], []]
  let id: string | null = null
  for (let count = 0; count < 3; count++) {
    const page = await load(await context.newPage())
    id = await open(page, id)
    originals.push(page)
    clients.start(page)
  }
  // These start joining while they cannot reach anybody. That also gives them new disks, instead of those of closed tabs.
  const joins: Promise<string>[] = []
  for (let count = 0; count < 3; count++) {
    const page = await load(await context.newPage())
    await setConnected(page, false)
    newcomers.push(page)
    joins.push(open(page, id))
  }
  expect(await Promise.all(newcomers.map(statusOf))).toEqual([undefined, undefined, undefined])

  for (const [round, original] of originals.entries()) {
    const newcomer = newcomers[round]!
    await setConnected(newcomer, true)
    await joins[round]
    clients.start(newcomer)
    const leader = await clients.settle(3)
    if (round === 0) {
      await clients.stop(original, () => original.evaluate(() => window.registerPage.register!.leave()))
    } else if (round === 1) {
      await setConnected(leader, false)
      await clients.expectProgress(clients.tabs.filter(page => page !== leader))
      await patiently.poll(async () => (await statusOf(leader))!.reason).toBe('offline')
      await setConnected(leader, true)
      await clients.settle(3)
    } else {
      await clients.stop(leader, () => load(leader))
      await open(leader, id)
      clients.start(leader)
      await clients.settle(3)
    }
    await (round === 0 ? original.close() : clients.stop(original, () => original.close()))
    await clients.settle(3)
  }

  await clients.stop(newcomers[0]!, () => newcomers[0]!.close())
  const lastVoter = await clients.settle(1)
  const learner = clients.tabs.find(page => page !== lastVoter)!
  for (const page of [lastVoter, learner]) await clients.stop(page, () => page.close())
  // Of the six disks in this browser, a single new tab has to find the last voter's.
  const reopened = await load(await context.newPage())
  const lockedDisks = async () =>
    (await navigator.locks.query()).held!.filter(({ name }) => name!.includes('replicas/'))
  await patiently.poll(() => reopened.evaluate(lockedDisks)).toEqual([])
  await open(reopened, id)
  expect(clients.history.problems(await reopened.evaluate(() => window.registerPage.register!.read()))).toEqual([])
  expect(errors).toEqual([])
})

test('a tab resumes the voters of closed tabs and of its own earlier joins', async ({ context }) => {
  const first = await load(await context.newPage())
  const id = await open(first, null)
  const second = await load(await context.newPage())
  await open(second, id)
  const write = (id: number) =>
    second.evaluate(id => window.registerPage.register!.dispatch({ id, f: 'write', value: id }), id)
  const expectVoters = (voterCount: number) =>
    patiently.poll(() => statusOf(second)).toMatchObject({ isAvailable: true, voterCount, recoveryCount: 0 })
  await write(1)
  await first.close()
  await patiently.poll(async () => (await statusOf(second))!.role).toBe('leader')
  await write(2)

  for (let count = 0; count < 2; count++) await second.evaluate(id => window.registerPage.joinAgain(id), id)
  await expectVoters(3)
  await open(await load(second), id)
  await expectVoters(1)
  await write(3)
  expect(await second.evaluate(() => window.registerPage.register!.state.applied)).toEqual([1, 2, 3])
})

test('on plain HTTP, a tab that has lost its replica while showing a dialog commits nothing more', async ({
  context,
}) => {
  const origin = pages.origin.replace('127.0.0.1', insecureHost)
  const blocked = await load(await context.newPage(), origin)
  const id = await open(blocked, null)
  const [dialog, outcome] = [
    blocked.waitForEvent('dialog'),
    blocked.waitForEvent('console', message => message.text().startsWith('write')),
  ]
  await blocked.evaluate(() => {
    // Without the message that tells the tab, only the fence can stop its write.
    const { get } = Object.getOwnPropertyDescriptor(MessageEvent.prototype, 'data')!
    Object.defineProperty(MessageEvent.prototype, 'data', {
      get() {
        return get!.call(this)?.type === 'taken' ? null : get!.call(this)
      },
    })
    setTimeout(async () => {
      confirm('Write?')
      const { perform, register } = window.registerPage
      console.log('write', (await perform(register!, { id: 1, f: 'write', value: 1 })).type)
    })
  })
  await dialog
  const second = await load(await context.newPage(), origin)
  await open(second, id)
  await second.evaluate(() => window.registerPage.register!.dispatch({ id: 2, f: 'write', value: 2 }))
  await (await dialog).accept()
  expect((await outcome).text()).toMatch(/write (fail|info)/)
  expect(await statusOf(blocked)).toMatchObject({ reason: 'storage' })
  await blocked.close()
  await open(await load(second, origin), id)
  expect(await second.evaluate(() => window.registerPage.register!.read())).toMatchObject({ applied: [2] })
})

test('on plain HTTP, a tab that has lost its identity while showing a dialog returns as another peer', async ({
  context,
}) => {
  const origin = pages.origin.replace('127.0.0.1', insecureHost)
  const selfOf = (page: Page) => page.evaluate(() => window.registerPage.room.self)
  const blocked = await load(await context.newPage(), origin)
  const [self, dialog] = [await selfOf(blocked), blocked.waitForEvent('dialog')]
  await blocked.evaluate(() => void setTimeout(() => confirm('Wait?')))
  await dialog
  const second = await load(await context.newPage(), origin)
  expect(await selfOf(second)).toBe(self)
  await Promise.all([blocked.waitForEvent('load'), (await dialog).accept()])
  await patiently.poll(() => second.evaluate(() => window.registerPage.room.peers.size)).toBe(1)
  expect(await selfOf(blocked)).not.toBe(self)
})

test('opens a state on a page that is too busy to answer within a second', async ({ page }) => {
  await load(page)
  await page.evaluate(() => {
    const { request } = LockManager.prototype
    LockManager.prototype.request = function (this: LockManager, ...all: Parameters<typeof request>) {
      const granted = request.apply(this, all)
      for (const untilMs = performance.now() + 1200; performance.now() < untilMs; );
      return granted
    } as typeof request
  })
  await open(page, null)
  expect(await statusOf(page)).toMatchObject({ isAvailable: true, isPersistent: true })
})
