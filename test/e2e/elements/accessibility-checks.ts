// Provides the accessibility checks that browser tests run with axe.

import { readFileSync } from 'node:fs'
import { expect, type Page } from '@playwright/test'
import type { AxeResults, RunOptions, Selector } from 'axe-core'
import { isEndurance } from '../../support/tiers.ts'

const appearances = [
  ['en', 'light'],
  ['es', 'dark'],
  ['pt', 'light'],
] as const

/** Those that axe checks. */
export const languagesAndColorSchemes = isEndurance ? appearances.slice() : appearances.slice(1, 2)

type Language = (typeof appearances)[number][0]
type Part = Exclude<Selector, Node>

declare const axe: { run(context: unknown, options: RunOptions): Promise<AxeResults> }
const axeSource = readFileSync(new URL(import.meta.resolve('axe-core/axe.min.js')), 'utf8')

/** Loads axe only once into a page and its frames: that takes as long as many an analysis. */
export async function runAxe(page: Page, options: RunOptions, part?: Part, without?: Part): Promise<AxeResults> {
  for (const frame of page.frames().filter(frame => frame.url() !== ''))
    if (!(await frame.evaluate(() => 'axe' in window))) await frame.evaluate(axeSource)
  await page.evaluate(finishShortAnimations)
  const context = { include: [part ?? ':root'], exclude: without === undefined ? [] : [without] }
  const run = ([context, options]: readonly [unknown, RunOptions]) => axe.run(context, options).then(JSON.stringify)
  return JSON.parse(await page.evaluate(run, [context, options] as const)) // Playwright serializes large objects slowly
}

/** Axe would measure the contrast of colours that are still changing. The end of a transition can start another, of what inherits it. */
function finishShortAnimations(): void {
  const animationsIn = (root: Document | ShadowRoot): Animation[] => [
    ...root.getAnimations(),
    ...[...root.querySelectorAll('*')].flatMap(({ shadowRoot }) => (shadowRoot ? animationsIn(shadowRoot) : [])),
  ]
  const isShort = ({ playState, effect }: Animation) =>
    playState === 'running' && Number(effect?.getComputedTiming().endTime) <= 1000
  const running = () => animationsIn(document).filter(isShort)
  for (let left = running(); left.length > 0; left = running()) for (const animation of left) animation.finish()
}

/** Each broken property, with an element that breaks it. */
export async function findAccessibilityViolations(page: Page, part?: Part, without?: Part): Promise<string[]> {
  const { violations } = await runAxe(page, { resultTypes: ['violations'] }, part, without)
  return violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)
}

export interface AccessibilityOptions {
  /** Checks only this part of the page. */
  readonly part?: Part
  readonly without?: Part
  /** Waits until the page is translated, and checks what else depends on the length of its words. */
  inEachLanguage?(language: Language): Promise<void>
}

/** Axe finds nothing on an open page, however it is looked at. */
export async function expectAccessible(page: Page, options: AccessibilityOptions = {}): Promise<void> {
  for (const appearance of appearances) {
    const [language, colorScheme] = appearance
    await page.emulateMedia({ colorScheme })
    await page.evaluate(lang => void (document.documentElement.lang = lang), language)
    await options.inEachLanguage?.(language)
    if (!languagesAndColorSchemes.includes(appearance)) continue
    expect(
      await findAccessibilityViolations(page, options.part, options.without),
      `${language}, ${colorScheme}`,
    ).toEqual([])
  }
}

/** A panel of a lab, with the first ten rows of its table: the hundreds of others come from the same template, and take half a minute. */
export const expectAccessiblePanel = (page: Page, element: string): Promise<void> =>
  expectAccessible(page, {
    part: { fromShadowDom: ['swarm-lab', element] },
    without: { fromShadowDom: ['swarm-lab', element, 'tbody tr:nth-child(n + 11)'] },
  })
