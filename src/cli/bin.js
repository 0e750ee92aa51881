#!/usr/bin/env node
// Starts the `tabswarm` command: from its sources in a clone, so that it needs no build, and from `dist` in the package.

import { existsSync } from 'node:fs'

if (existsSync(new URL('main.ts', import.meta.url))) {
  const loader = import.meta.resolve('tsx')
  process.execArgv.push('--import', loader) // The grader and the simulator's workers run in child processes.
  await import(loader)
  await import('./main.ts')
} else await import('../../dist/cli/main.js')
