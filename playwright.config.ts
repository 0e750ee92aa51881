// Playwright projects. test/support/steps.ts assigns them to tiers.

import { defineConfig } from '@playwright/test'
import { loopbackLaunch, loopbackPermissions } from './test/e2e/network/test-page-server.ts'
import { findHeadlessShell } from './test/support/find-chromium.ts'
import { currentTier, filesOutsideTier, tiersAfter } from './test/support/tiers.ts'

/** Tests that need a hidden tab, the back-forward cache or a profile on disk launch a full Chromium themselves. */
const shell = findHeadlessShell()

const journeys = 'e2e/journeys/*.spec.ts'
const network = 'e2e/{documents,network}/**/*.spec.ts'
/** These measure CPU time or saturate the machine, so nothing else should run at the same time. */
const exclusive = '{loading-time,many-tabs,overloaded-tabs,lesson}.spec.ts'
const laterFiles = filesOutsideTier(currentTier)

export default defineConfig({
  testDir: 'test/e2e',
  testMatch: '*.spec.ts',
  globalSetup: './test/e2e/build-pages.ts',
  snapshotPathTemplate: '{testDir}/{testFileDir}/goldens/{arg}{ext}',
  outputDir: 'test-results/playwright',
  testIgnore: laterFiles,
  grepInvert: tiersAfter(currentTier).map(tier => new RegExp(`@${tier}\\b`)),
  // A test that needs the retry is reported as flaky, which is a bug to fix.
  retries: currentTier === 'ci' ? 1 : 0,
  // Network tests mostly wait and page tests mostly compute, so this mix keeps two cores busy.
  workers: 3,
  projects: [
    { name: 'network', testMatch: network, testIgnore: [...laterFiles, exclusive], workers: 1 },
    { name: 'pages', testIgnore: [...laterFiles, journeys, network, exclusive], workers: 2 },
    { name: 'journeys', testMatch: journeys, fullyParallel: true, workers: 2 },
    { name: 'exclusive', testMatch: exclusive, workers: 1 },
  ],
  // Generous enough for a busy machine. Tests of speed set their own limits.
  timeout: 90_000,
  expect: { timeout: 20_000 },
  reporter: 'list',
  use: {
    browserName: 'chromium',
    // Recording the DOM and the screen throughout would slow down every test.
    trace: { mode: 'retain-on-first-failure', snapshots: false, screenshots: false },
    screenshot: 'only-on-failure',
    actionTimeout: 90_000,
    launchOptions: shell === null ? loopbackLaunch : { ...loopbackLaunch, executablePath: shell },
    // Routes do not see the requests that a service worker answers. The specs in e2e/offline allow it.
    serviceWorkers: 'block',
    permissions: [...loopbackPermissions],
  },
})
