// Tabs of a test that have joined a room, with queries of their state.

import { type BrowserContext, expect, type Page } from '@playwright/test'
import type { PeerId } from '../../../src/engine/core/ids.ts'
import type { JoinOptions } from '../../../src/network/app/join/join-room.ts'

export interface RoomTab {
  readonly page: Page
  readonly id: PeerId
}

export async function openRoomTab(context: BrowserContext, url: string, options: JoinOptions): Promise<RoomTab> {
  return await joinRoomIn(await context.newPage(), url, options)
}

export async function joinRoomIn(page: Page, url: string, options: JoinOptions): Promise<RoomTab> {
  await page.goto(url)
  await page.waitForFunction(() => window.join !== undefined)
  return { page, id: await page.evaluate(options => window.join(options), options) }
}

/** Route to each peer that a tab sees. */
export const connectionsOf = ({ page }: RoomTab): Promise<Record<PeerId, string>> =>
  page.evaluate(() => Object.fromEntries([...window.room.peers.values()].map(({ id, route }) => [id, route])))

export async function expectPeers(
  tab: RoomTab,
  others: readonly RoomTab[],
  route: string,
  timeoutMs = 10_000,
): Promise<void> {
  await expect
    .poll(() => connectionsOf(tab), { timeout: timeoutMs, intervals: [20, 50, 100, 200] })
    .toEqual(Object.fromEntries(others.map(({ id }) => [id, route])))
}

export const eventsSeenBy = ({ page }: RoomTab): Promise<string[]> => page.evaluate(() => window.told)

/** A silent peer stays in the room, so this fails if the peer has left. */
export async function expectReachable(
  { page }: RoomTab,
  peer: RoomTab,
  isReachable: boolean,
  timeoutMs = 10_000,
): Promise<void> {
  await expect
    .poll(() => page.evaluate(id => window.room.peers.get(id)?.isReachable, peer.id), {
      timeout: timeoutMs,
      intervals: [100],
    })
    .toBe(isReachable)
}

/** Each tab sends the number to the other, once. */
export async function exchange([left, right]: readonly [RoomTab, RoomTab], number: number): Promise<void> {
  const send = ({ page }: RoomTab, { id }: RoomTab) =>
    page.evaluate(({ id, number }) => window.room.send(id, number), { id, number })
  await Promise.all([send(left, right), send(right, left)])
}

/** Expects that each tab has received exactly these numbers, in order, and has never seen a peer leave. */
export async function expectExchanged(
  tabs: readonly [RoomTab, RoomTab],
  numbers: readonly number[],
  timeoutMs = 15_000,
): Promise<void> {
  const eventsOf = async (tab: RoomTab) => (await eventsSeenBy(tab)).filter(line => /^(message|left) /.test(line))
  await expect
    .poll(() => Promise.all(tabs.map(eventsOf)), { timeout: timeoutMs, intervals: [100] })
    .toEqual(tabs.toReversed().map(({ id }) => numbers.map(number => `message ${id} ${number}`)))
}

/** Closes the tabs' browser contexts. */
export const closeAll = (tabs: readonly RoomTab[]) => Promise.all(tabs.map(({ page }) => page.context().close()))
