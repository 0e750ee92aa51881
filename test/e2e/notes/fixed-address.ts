// Serves a build at an address that never changes. A room's ID depends on the site's address, and so does the data saved in it.

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { BrowserContext } from '@playwright/test'

export const fixedAddress = 'https://tabswarm.test/'
/** A page that can reach the site's storage, but runs none of its code. */
export const blankPageUrl = `${fixedAddress}blank`

/** Replaces the build that was served before. No request reaches the network. */
export async function serveAtFixedAddress(context: BrowserContext, folder: string): Promise<void> {
  await context.unrouteAll()
  await context.route(`${fixedAddress}**`, route => {
    const path = join(folder, new URL(route.request().url()).pathname)
    return route.fulfill(existsSync(path) ? { path } : { status: 404, contentType: 'text/html', body: 'Not found' })
  })
}
