// Leads from the home page to the rooms example, as a visitor would find it.

import type { Page } from '@playwright/test'
import type { Visit } from './visitor.ts'

export async function openRoomsExample(homePage: Page): Promise<Page> {
  await homePage.getByRole('main').getByRole('link', { name: 'Examples', exact: true }).click()
  await homePage.getByRole('table').getByRole('link', { name: 'Chat, files and calls' }).click()
  return homePage
}

export async function joinRoom(visit: Visit, room: string, name: string): Promise<Page> {
  const page = await openRoomsExample(await visit())
  await page.getByRole('textbox', { name: 'Room', exact: true }).fill(room)
  await page.getByLabel('Your name').fill(name)
  await page.getByRole('button', { name: 'Join', exact: true }).click()
  return page
}
