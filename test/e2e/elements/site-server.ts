// The pages as a visitor gets them, served by a static host under a path of its own.

import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { test } from '@playwright/test'
import sirv from 'sirv'
import { builtSiteFolder } from '../build-pages.ts'

export interface ServedSite {
  readonly folder: string
  /** Ends with a slash. */
  readonly origin: string
  close(): Promise<void>
}

/**
 * What a careful host allows its pages: no inline script, no eval, nothing from elsewhere. The sandboxes, which run
 * in a frame without an origin, have a policy of their own.
 */
const strictContentSecurityPolicy = (scriptSources: string) =>
  `default-src 'none'; script-src ${scriptSources}; style-src 'self'; font-src 'self'; img-src 'self' data:; connect-src 'self'; worker-src 'self'; frame-src 'self'; manifest-src 'self'; base-uri 'none'`

export async function serveSite(folder = builtSiteFolder(), scriptSources = "'self'", port = 0): Promise<ServedSite> {
  const serveFile = sirv(folder)
  const server = createServer((request, response) => {
    request.url = request.url!.replace('/any/path', '')
    if (!request.url.endsWith('-sandbox.html'))
      response.setHeader('content-security-policy', strictContentSecurityPolicy(scriptSources))
    serveFile(request, response)
  })
  await new Promise<void>(resolve => server.listen(port, '127.0.0.1', resolve))
  return {
    folder,
    origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}/any/path/`,
    async close() {
      server.closeAllConnections()
      await new Promise(resolve => server.close(resolve))
    },
  }
}

/** Serves the site for the tests of the current file or group. Its fields can be read only once a test is running. */
export function useSite(): Omit<ServedSite, 'close'> {
  let site: ServedSite
  test.beforeAll(async () => {
    site = await serveSite()
  })
  test.afterAll(() => site.close())
  return {
    get folder() {
      return site.folder
    },
    get origin() {
      return site.origin
    },
  }
}
