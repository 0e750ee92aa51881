// The steps that players and instructors take in a challenge.

import { expect, type Locator, type Page } from '@playwright/test'
import { next } from './class-steps.ts'

export const gameOn = (page: Page): Locator => page.locator('swarm-class-challenge, swarm-solo-challenge')
export const choicesOn = (page: Page): Locator => gameOn(page).locator('.choice[aria-disabled=false]')
export const resultOn = (page: Page): Locator => page.locator('swarm-challenge-result')
export const announcementsOn = (page: Page): Locator => gameOn(page).locator('.announcements')

/** Presses a random button, if the player has a turn. A round can close at any moment, so this does not wait for one. */
const choose = (page: Page): Promise<boolean> =>
  choicesOn(page).evaluateAll((buttons: HTMLElement[]) => {
    const button = buttons[Math.floor(Math.random() * buttons.length)]
    button?.click()
    return button !== undefined
  })

/** Plays until `screen` shows the result. Resolves with the number of moves that each player has made. */
export async function playToResult(screen: Page, players: readonly Page[], beforeMove?: (page: Page) => Promise<void>) {
  const moves = new Map(players.map(page => [page, 0]))
  const takeTurns = async () => {
    for (const [page, count] of moves) {
      if ((await choicesOn(page).count()) === 0) continue
      await beforeMove?.(page)
      moves.set(page, count + Number(await choose(page)))
    }
    return await resultOn(screen).isVisible()
  }
  await expect.poll(takeTurns, { intervals: [200], timeout: 240_000 }).toBe(true)
  return [...moves.values()]
}

/** Starts the game whose rules are showing, and plays it until the instructor may go on. */
export async function playGame(instructor: Page, players: readonly Page[], beforeMove?: (page: Page) => Promise<void>) {
  for (const page of players) await expect(gameOn(page)).toContainText('The instructor will start the game.')
  await expect(resultOn(instructor)).toHaveCount(0)
  await next(instructor)
  const moves = await playToResult(instructor, players, beforeMove)
  await expect(instructor.locator('.moves .next')).not.toHaveText(/^Next$|Close the round/)
  return moves
}

/** Every button of the card must be on a phone's screen without scrolling. */
export async function expectChoicesInView(page: Page): Promise<void> {
  const overflowOf = (buttons: HTMLElement[]) =>
    Math.max(0, ...buttons.map(button => button.getBoundingClientRect().bottom + scrollY - innerHeight))
  expect(await gameOn(page).locator('.choice').evaluateAll(overflowOf)).toBe(0)
}

/** The visible texts that are smaller than `sizeMin` on the screen, or that lie outside the window. */
export const illegibleTextsOn = (page: Page, sizeMin: number): Promise<string[]> =>
  page.locator('swarm-class-stage *').evaluateAll(
    (elements, sizeMin) =>
      elements.flatMap(element => {
        const hasText = [...element.childNodes].some(node => node instanceof Text && node.data.trim() !== '')
        if (!hasText || !element.checkVisibility() || element.closest('.unseen')) return []
        const scale = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 0) : 1
        const size = Math.round(Number.parseFloat(getComputedStyle(element).fontSize) * scale)
        const { left, right, bottom } = element.getBoundingClientRect()
        const isInside = left >= 0 && right <= innerWidth && bottom <= innerHeight
        return size >= sizeMin && isInside ? [] : `${element.textContent} (${size} px)`
      }),
    sizeMin,
  )
