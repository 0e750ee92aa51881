// What a user does on the Notes page.

import { expect, type Page } from '@playwright/test'

const noteOn = (page: Page) => page.locator('.note:not([hidden])')
export const textOn = (page: Page) => noteOn(page).getByRole('textbox', { name: 'Text', exact: true })
export const statusOn = (page: Page) => noteOn(page).locator('[part=status]')
export const buttonOn = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
export const titlesOn = (page: Page) => page.getByRole('navigation', { name: 'Your notes' }).locator('a .name')

/** Appends to the note. */
export async function type(page: Page, text: string): Promise<void> {
  await textOn(page).press('ControlOrMeta+End')
  await page.keyboard.insertText(text)
}

/** The text must start with a heading. */
export async function createNote(page: Page, text: string): Promise<void> {
  await expect(statusOn(page)).toBeVisible()
  await buttonOn(page, 'New note').click()
  await expect(textOn(page).locator('.cm-placeholder')).toBeVisible()
  await expect(textOn(page)).toBeFocused()
  await page.keyboard.insertText(text)
  await expect(titlesOn(page).first()).toHaveText(/^# (.*)/.exec(text)![1]!)
}

export async function chooseAction(page: Page, name: string): Promise<void> {
  await buttonOn(page, 'More actions').click()
  await buttonOn(page, name).click()
}

/** Shares a private note. The dialog asks for a name if the user has none yet. */
export async function share(page: Page, name?: string): Promise<{ readonly edit: string; readonly view: string }> {
  await buttonOn(page, 'Share').click()
  if (name !== undefined) await page.getByLabel('Your name, as others will see it').fill(name)
  await buttonOn(page, 'Create links').click()
  const edit = await page.getByLabel('Edit link').inputValue()
  await buttonOn(page, 'Can view').click()
  const view = await page.getByLabel('View link').inputValue()
  await page.keyboard.press('Escape')
  await expect(statusOn(page)).not.toContainText('only in this browser')
  return { edit, view }
}

/** Opens an edit link, and waits for the note. */
export async function joinAs(page: Page, name: string, link: string): Promise<Page> {
  await page.goto(link)
  await expect(textOn(page)).toBeVisible()
  await page.getByLabel('Your name', { exact: true }).fill(name)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: `${name} (you)` })).toBeVisible()
  return page
}

/** Resolves with the wall-clock time at which the editor shows the text. */
export async function whenTextIsVisible(page: Page, text: string): Promise<number> {
  const timeIfVisible = (expected: string) => {
    const editor = document.querySelector('tabswarm-notes')?.shadowRoot?.querySelector('swarm-editor')
    const content = editor?.shadowRoot?.querySelector('.cm-content')
    return content?.textContent.includes(expected) && content.checkVisibility() && Date.now()
  }
  const time = await page.waitForFunction(timeIfVisible, text, { polling: 20, timeout: 60_000 })
  return (await time.jsonValue()) as number
}

/** The colored runs of text, each with its author's name. */
export const attributionOn = (page: Page): Promise<string[]> =>
  textOn(page)
    .locator('.written')
    .evaluateAll(runs => runs.map(run => `${run.getAttribute('title')}: ${run.textContent}`))
