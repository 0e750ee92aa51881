// Joins a room in the rooms example, in a new window, as a person does.

import type { BrowserContext, Page } from '@playwright/test'
import { openWindow } from '../open-window.ts'

export async function joinRoomsPage(
  context: BrowserContext,
  { origin, room, name }: { readonly origin: string; readonly room: string; readonly name: string },
): Promise<Page> {
  const page = await openWindow(context)
  await page.goto(`${origin}demo/examples/rooms/index.html#room=${room}`)
  await page.getByLabel('Your name').fill(name)
  await page.getByRole('button', { name: 'Join' }).click()
  return page
}
