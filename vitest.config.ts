// Vitest projects. test/support/steps.ts assigns them to tiers.

import { availableParallelism } from 'node:os'
import { playwright } from '@vitest/browser-playwright'
import { defineConfig } from 'vitest/config'
import { labCodePlugin } from './src/tooling/lab-code/plugin.ts'
import { labSourcesPlugin } from './src/tooling/lab-sources-plugin.ts'
import { localesPlugin } from './src/tooling/locales/plugin.ts'
import { chromiumFlags, findChromium, findHeadlessShell } from './test/support/find-chromium.ts'
import { currentTier, filesOutsideTier } from './test/support/tiers.ts'

const chromium = findHeadlessShell() ?? findChromium()

const browserTests = 'test/**/*.browser.test.ts'
/** Tests of classes and live labs are left out where they can share a worker, because they spend their time in labs. */
const networkTests = [
  'test/unit/{network,server}/**/*.test.ts',
  'test/unit/services/*.test.ts',
  'test/unit/services/!(classroom|live-lab)/**/*.test.ts',
  'test/unit/services/classroom/{class-activities,large-class,lecture-hall,lesson-player}.test.ts',
  'test/unit/demo/notes.test.ts', // Its module mock has no effect in a worker that has already loaded the real module.
]
const securityTests = 'test/security/**/*.test.ts'

const inTier = {
  tags: [
    { name: 'ci', description: 'Too slow for `npm test`.' },
    { name: 'full', description: 'Runs only in `npm run test:full`.' },
  ],
  exclude: ['**/node_modules', ...filesOutsideTier(currentTier)],
}

const inNode = {
  ...inTier,
  exclude: [...inTier.exclude, browserTests],
  testTimeout: 60_000,
  execArgv: ['--min-semi-space-size=32', '--max-semi-space-size=64'], // Fewer garbage collections save about 10%.
}

/** These tests replace clocks, globals and modules, so each file gets its own process. Many also wait on sockets. */
const isolated = { ...inNode, maxWorkers: Math.max(4, availableParallelism()), sequence: { groupOrder: 1 } }

/**
 * Vitest reads every import through a getter, which slows simulations by about 20%, so we let Node load the pure modules.
 * That hides them from Vite's module graph, which watch mode and coverage depend on.
 */
const isPlainRun = process.argv.includes('run') && !process.argv.some(argument => argument.startsWith('--coverage'))
const nativeModules = isPlainRun ? [/\/src\/(algorithms|engine|lab|protocols)\/.*\.ts$/] : []

export default defineConfig({
  test: {
    maxWorkers: '100%', // The default reserves a core for the main process, which is mostly idle.
    resolveSnapshotPath: (testPath, extension) => testPath + extension,
    coverage: {
      include: ['src/**/*.ts'],
      exclude: ['src/tooling/**', 'src/cli/*-template*/**'],
      reporter: ['text-summary', 'html'],
      reportsDirectory: 'test-results/coverage',
      reportOnFailure: true,
    },
    projects: [
      {
        plugins: [labSourcesPlugin, labCodePlugin()],
        test: {
          ...inNode,
          name: 'node',
          include: ['test/**/*.test.ts'],
          exclude: [...inTier.exclude, browserTests, ...networkTests, securityTests],
          isolate: false, // Each worker loads and optimizes the labs only once.
          execArgv: [...inNode.execArgv, '--import', 'tsx'],
          server: { deps: { external: nativeModules } },
        },
      },
      { test: { ...isolated, name: 'node-network', include: networkTests } },
      { test: { ...isolated, name: 'security', include: [securityTests] } },
      {
        test: {
          ...inTier,
          name: 'package',
          include: ['test/e2e/package/*.check.ts'],
          globalSetup: 'test/e2e/package/pack.setup.ts',
          testTimeout: 300_000,
          hookTimeout: 600_000,
        },
      },
      {
        plugins: [localesPlugin()],
        optimizeDeps: { noDiscovery: true, include: ['@lingui/core', '@lingui/message-utils/compileMessage'] }, // Discovering a dependency late would reload the page mid-test.
        test: {
          ...inTier,
          name: 'chromium',
          include: [browserTests],
          testTimeout: 120_000,
          globalSetup: 'test/e2e/cross-engine-determinism.setup.ts',
          browser: {
            enabled: true,
            headless: true,
            screenshotFailures: false,
            provider: playwright({
              launchOptions: { args: [...chromiumFlags], ...(chromium ? { executablePath: chromium } : {}) },
            }),
            instances: [{ browser: 'chromium' }],
          },
        },
      },
    ],
  },
})
