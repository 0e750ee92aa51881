// Downloaded files, opened from the disk.

import { pathToFileURL } from 'node:url'
import { test } from '@playwright/test'
import { type Host, runChecklist } from './checklist.ts'

const host: Host = {
  publish: async ({ folder }) => ({ url: `${pathToFileURL(folder)}/`, close: async () => {} }),
  secondTab: 'button',
}

test.describe('in Chromium', () => runChecklist(host))
test.describe('in Firefox', () => runChecklist({ ...host, browser: 'firefox' }))
