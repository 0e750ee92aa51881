// Pages as they are looked at, and what axe must not find there.

import { AxeBuilder } from '@axe-core/playwright'
import { expect, type Page } from '@playwright/test'
import { isSoak } from '../../soak.ts'

const appearances = [
  ['en', 'light'],
  ['es', 'dark'],
  ['pt', 'light'],
] as const

/** Those that axe checks: both colour schemes, and the third language only in the soak test. */
export const languagesAndColorSchemes = appearances.slice(0, isSoak ? 3 : 2)

type Language = (typeof appearances)[number][0]
type Part = Parameters<AxeBuilder['include']>[0]

/**
 * Each broken rule, with an element that breaks it. By default axe collects its results in a second tab, which takes longer
 * than the analysis and only pages with frames of another origin need.
 */
export async function findAccessibilityViolations(page: Page, part?: Part, without?: Part): Promise<string[]> {
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] })
  if (part !== undefined) axe.include(part)
  if (without !== undefined) axe.exclude(without)
  const { violations } = await axe.analyze()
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
