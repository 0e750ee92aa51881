// A student plays a node on a phone, and keeps their seat, node and disk while the screen is locked. Locking is modeled by
// suspending the browser's processes and dropping its connections.

import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { expect as baseExpect, type Page, test } from '@playwright/test'
import type { SwarmOwnNode } from '../../../src/elements/classroom/swarm-own-node.ts'
import { expectAccessible } from '../elements/accessibility-checks.ts'
import { type ClassNetwork, networkOnLoopback } from './class-network.ts'
import {
  connectionOf,
  joinClass,
  next,
  openNodeTable,
  openPanel,
  ownNodeOn,
  press,
  runOnDevices,
  seatOf,
  submit,
  teach,
} from './class-steps.ts'

const expect = baseExpect.configure({ timeout: 90_000 })
test.describe.configure({ timeout: 600_000 })

let network: ClassNetwork
const sockets = new Set<Socket>()
/** The phone reaches the relay through this proxy, so that the test can drop its connections. */
const proxy = createServer(phone => {
  const relay = connect(Number(new URL(network.url).port), '127.0.0.1')
  for (const socket of [phone, relay]) sockets.add(socket.on('error', () => {}))
  phone.pipe(relay).pipe(phone)
})
const dropConnections = () => sockets.forEach(socket => void socket.destroy())

test.beforeAll(async () => {
  network = await networkOnLoopback()
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
})
test.afterAll(async () => {
  dropConnections()
  proxy.close()
  await network.close()
})

/** Each node's reachability as this student's own cluster sees it. The table on the page shows the instructor's view. */
const reachabilityOn = (page: Page) =>
  page
    .locator('swarm-own-node')
    .evaluate(({ run }: SwarmOwnNode) => run.cluster.nodes.map(({ isReachable }) => isReachable))

test('a student plays their node on a phone, and keeps it while the screen is locked', async () => {
  const { page: instructor } = await network.computer(1)
  const { page: ann } = await network.computer(2)
  const { page: ben, unplug: suspend, plugIn: resume } = await network.computer(3)
  const errors: string[] = []
  for (const page of [instructor, ann, ben]) page.on('pageerror', error => errors.push(`${error.stack}`))
  const inbox = ben.getByRole('region', { name: 'Incoming messages' })

  await instructor.goto(`${network.url}demo/classroom.html?protocol=two-phase-commit`)
  const link = new URL(await teach(instructor))
  await openPanel(instructor, 'seats')
  link.port = `${(proxy.address() as AddressInfo).port}`
  for (const [name, page] of Object.entries({ Ann: ann, Ben: ben })) {
    await page.setViewportSize({ width: 390, height: 844 })
    await joinClass(page, link.href, name)
    await expect(seatOf(instructor, name)).toBeVisible()
  }
  await instructor.getByLabel('New students').selectOption('Lock the class')
  await next(instructor)
  await openPanel(instructor, 'step')
  await expect(instructor.locator('swarm-lab .player')).toBeVisible()
  await instructor.locator('#run').getByLabel('Nodes').fill('2')
  await instructor.getByLabel('Play the node: students decide by hand').check()
  await runOnDevices(instructor)
  await openPanel(instructor, 'seats')
  const lookInside = () => ben.getByText('Inside your node').press('Enter')
  await lookInside()

  await test.step('Ann coordinates a transaction by hand, and Ben votes', async () => {
    await expect(ownNodeOn(ann).locator('.role')).toHaveText(/coordinator/i)
    await expect(ownNodeOn(ben).getByRole('button', { name: 'Start a transaction' })).toBeDisabled()
    await expect(ann.getByRole('button', { name: 'Start a transaction' })).toBeEnabled()
    await press(ann, 'Start a transaction')
    await expect(ben.getByText('PREPARE from Ann. Vote yes or no?')).toBeInViewport()
    await press(ben, 'Vote yes')
    await expect(ann.getByText('Ben votes yes, which makes 1 of 1. Commit or wait?')).toBeInViewport()
    await expect(ownNodeOn(ann).locator('.role')).toHaveText('waiting for you')
    await expect(seatOf(instructor, 'Ann')).toContainText('question waiting')
    await expect(instructor.getByText('Waiting for an answer from Ann.')).toBeVisible()
    await press(ann, 'Commit the transaction')
    await expect(ann.getByRole('region', { name: 'Play the node' })).toBeFocused()
    await expect(ownNodeOn(ann)).toContainText('Correct: Commit the transaction.')
    await expect(ownNodeOn(ann)).toContainText('Committed: every participant voted yes.')
    await expect(seatOf(instructor, 'Ann')).toContainText('1 of 1 correct')
    await expect(inbox).toContainText(/prepare from Ann/i)
    await expect(ben.locator('swarm-lab')).toHaveCount(0)
  })

  const committed = /traveler\s*“?Ann”?.*last transaction committed\s*[1-9]/s
  const expectCommitted = () => expect(ownNodeOn(ben).locator('.state')).toContainText(committed)
  await expectCommitted()

  await test.step('the nodes store Ann’s ID, so a new name replaces the old one in their state', async () => {
    await submit(ann, 'Your name', 'Anna')
    await expect(ownNodeOn(ben).locator('.state')).toContainText(/traveler\s*“?Anna/)
    await submit(ann, 'Your name', 'Ann')
  })

  const bensRow = (await openNodeTable(ann)).getByRole('row', { name: 'Ben' })
  const expectSameSeat = async () => {
    await expect(connectionOf(ben)).toContainText('Connected to the instructor')
    await expect(ben.getByLabel('Your name')).toHaveValue('Ben')
    await expect(ownNodeOn(ben).locator('.own-node')).toContainText(/participant.*running/is)
    await expectCommitted()
    await expect(seatOf(instructor, 'Ben')).not.toContainText(/has left|Reconnecting/)
    await expect(instructor.locator('.seat')).toHaveCount(2)
    await expect(bensRow).toContainText('running')
  }

  await test.step('Ben locks his screen until the class notices his silence', async () => {
    suspend()
    dropConnections()
    await expect(seatOf(instructor, 'Ben')).toContainText('Reconnecting')
    await expect(bensRow).toContainText('Reconnecting')
    resume()
    await expectSameSeat()
    await expect(inbox).toContainText(/prepare from Ann/i) // A reload would have cleared it.
  })

  await test.step('his browser reloads the tab, and his node restarts from its disk', async () => {
    await ben.reload()
    await lookInside()
    await expectSameSeat()
    // Ben may reconnect to the instructor before he reconnects to Ann, and the protocol does not resend PREPARE.
    for (const page of [ben, ann]) await expect.poll(() => reachabilityOn(page)).toEqual([true, true])
    await press(ann, 'Start a transaction')
    await expect(ownNodeOn(ben)).toContainText('your resource is already booked')
    await press(ben, 'Vote no')
    await expect(inbox).toContainText(/prepare from Ann/i)
    await expect(ownNodeOn(ann)).toContainText('Aborted: a participant voted no')
  })

  expect(await ann.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  await expectAccessible(ann)
  expect(errors).toEqual([])
})
