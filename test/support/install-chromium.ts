// Installs Chromium if it is missing. It tries Playwright's download, then the system's packages, and otherwise fails
// with a clear error.

import { spawnSync } from 'node:child_process'
import { type BrowserSearchHost, ChromiumError, chromiumCommandNames, findChromium, thisHost } from './find-chromium.ts'

export interface InstallCommand {
  readonly words: readonly [program: string, ...rest: string[]]
  readonly limitMs: number
}

/** A machine that can also be changed. `run` says whether the command ended well within its limit. */
export interface BrowserInstallHost extends BrowserSearchHost {
  readonly isRoot: boolean
  run(command: InstallCommand): boolean
}

/** Half of what a first test run may cost altogether; a download that is still going by then is as good as none. */
const downloadLimitMs = 180_000
const packagesLimitMs = 300_000

export const aptGet = {
  update: { words: ['apt-get', 'update'], limitMs: packagesLimitMs } satisfies InstallCommand,
  install: (...packages: string[]): InstallCommand => ({
    words: ['apt-get', 'install', '--yes', '--no-install-recommends', ...packages],
    limitMs: packagesLimitMs,
  }),
}

/** Finds a Chromium or installs one; throws, naming all that was tried, when there is none to be had. */
export function findOrInstallChromium(machine: BrowserInstallHost = thisChangeableMachine): string {
  const present = findChromium(machine)
  if (present) return present
  const tried: string[] = []
  for (const commands of waysToInstall(machine)) {
    for (const command of commands) {
      tried.push(command.words.join(' '))
      if (!machine.run(command)) break
    }
    const installed = findChromium(machine)
    if (installed) return installed
  }
  throw new ChromiumError(
    [
      'no Chromium, and the browser tests need one. Install it, or name it: TABSWARM_CHROMIUM=/path/to/chromium npm test',
      `looked for: ${machine.playwrightsOwn}, /usr/bin/chromium, and on the PATH ${chromiumCommandNames.join(', ')}`,
      ...tried.map(command => `tried: ${command}`),
    ].join('\n  '),
  )
}

function waysToInstall(machine: BrowserInstallHost): InstallCommand[][] {
  return [
    [{ words: [process.execPath, 'node_modules/playwright/cli.js', 'install', 'chromium'], limitMs: downloadLimitMs }],
    systemPackages(machine),
  ]
}

function systemPackages(machine: BrowserInstallHost): InstallCommand[] {
  // The headless shell makes tests of pages faster. Not all systems have it.
  const commands = [aptGet.update, aptGet.install('chromium'), aptGet.install('chromium-headless-shell')]
  return machine.isRoot ? commands : commands.map(command => ({ ...command, words: ['sudo', '-n', ...command.words] }))
}

export const thisChangeableMachine: BrowserInstallHost = {
  ...thisHost,
  isRoot: process.getuid?.() === 0,
  run({ words: [program, ...rest], limitMs }) {
    console.log(`$ ${[program, ...rest].join(' ')}`)
    const environment = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
    const ended = spawnSync(program, rest, {
      stdio: ['ignore', 'inherit', 'inherit'],
      env: environment,
      timeout: limitMs,
    })
    if (ended.error) console.log(`${program}: ${ended.error.message}`)
    return ended.status === 0
  },
}
