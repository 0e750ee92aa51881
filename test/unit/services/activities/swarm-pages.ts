// Pages that run an activity's tour without a DOM. Each has a real `PageSwarm`, whose peers meet on the in-memory network.

import { afterEach, expect, vi } from 'vitest'
import { english } from '../../../../src/locales/translator.ts'
import {
  type ActivityDefinition,
  checkParameters,
  defaultSettingsOf,
} from '../../../../src/services/activities/definition.ts'
import { publicActionsOf } from '../../../../src/services/activities/public-actions.ts'
import { steer } from '../../../../src/services/activities/steering.ts'
import type { Tour, TourOptions } from '../../../../src/services/activities/tour.ts'
import type { PageRoom } from '../../../../src/services/page/page-room.ts'
import type { PageSwarm } from '../../../../src/services/page/swarm.ts'
import { type TestTabOptions, testBrowser } from '../page/test-browser.ts'

const realSetImmediate = setImmediate

/** Advances fake time until the condition holds. Real tasks run in between, because signing and importing take some. */
export async function until(condition: () => unknown, timeoutMs = 120_000): Promise<void> {
  for (let elapsedMs = 0; !condition(); elapsedMs += 20) {
    if (elapsedMs > timeoutMs) throw new Error(`Still false after ${timeoutMs} ms: ${condition}`)
    await vi.dynamicImportSettled()
    await new Promise(resolve => realSetImmediate(resolve))
    await vi.advanceTimersByTimeAsync(20)
  }
}

/** Resolves with the promise, while fake time passes. */
export async function settle<Value>(promise: Promise<Value>): Promise<Value> {
  let isSettled = false
  void Promise.allSettled([promise]).then(() => (isSettled = true))
  await until(() => isSettled)
  return await promise
}

/** Requests an action as the element's method does. */
export function act(tour: Tour, name: string, parameters: object = {}): Promise<any> {
  const action = publicActionsOf(tour.session.definition)[name]!
  return settle(steer(tour, name, checkParameters(name, action, parameters)))
}

/** Waits until the tour offers this experiment, and performs it. */
export async function runExperiment(tour: Tour, label: string | RegExp): Promise<void> {
  const isOffered = () => tour.experiment?.isBusy === false && tour.experiment.label.match(label)
  await until(isOffered).catch(() => expect(tour.experiment, tour.caption).toEqual({ label, isBusy: false }))
  await settle(tour.runExperiment())
}

export async function expectCaption(tour: Tour, text: string | RegExp): Promise<void> {
  const matches = () => (typeof text === 'string' ? tour.caption.includes(text) : text.test(tour.caption))
  await until(matches).catch(() => expect(tour.caption).toMatch(text))
}

/** Every caption that the tour shows from now on, and every event that it emits. */
export function follow(tour: Tour) {
  const captions: string[] = []
  const events: [name: string, detail: any][] = []
  tour.session.subscribe(() => tour.caption === '' || captions.at(-1) === tour.caption || captions.push(tour.caption))
  for (const name of Object.keys(tour.session.definition.events))
    tour.session.on(name, detail => events.push([name, detail]))
  return { captions, events }
}

/**
 * Returns the function that opens a page in a new tab. The first has Elk and the stand-ins Fox, Owl and Yak. The next three take
 * those, and later ones add Bee, Lynx and so on. A page with `isOwn: false` is on another device.
 */
export function swarmPages<ItsTour extends Tour>(
  definition: ActivityDefinition,
  TourClass: new (swarm: PageSwarm, options: TourOptions<ItsTour['session']>) => ItsTour,
) {
  const tours: ItsTour[] = []
  const browser = testBrowser()
  afterEach(() => {
    for (const tour of tours.splice(0)) tour.close()
  })

  return function openPage(
    settings: Partial<ItsTour['session']['settings']> = {},
    room: Partial<PageRoom> = {},
    tab: TestTabOptions = {},
  ): ItsTour {
    const tour = new TourClass(browser.openSwarm(room, tab), {
      settings: { ...defaultSettingsOf(definition, 'page'), ...settings },
      t: english,
    })
    tour.setShown(true)
    tours.push(tour)
    return tour
  }
}

/** Closes the page's tab. Its own peer is lost, and another tab adopts its stand-ins. */
export function closePage(tour: Tour): void {
  tour.swarm.close()
  tour.close()
}

/** Opens one tab after another, and waits until each has taken its peer. Four tabs leave no stand-in. */
export async function openTabs<ItsTour extends Tour>(openPage: () => ItsTour, count: number): Promise<ItsTour[]> {
  const tabs: ItsTour[] = []
  const isSettled = ({ session, swarm: { view } }: Tour) =>
    session.isReady && view.windows.length === tabs.length && view.members.every(({ isOnline }) => isOnline)
  while (tabs.length < count) {
    tabs.push(openPage())
    await until(() => tabs.every(isSettled))
  }
  return tabs
}
