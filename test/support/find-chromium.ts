// Locates Chromium and defines the flags that all tests launch it with.

import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { chromium } from 'playwright'

/** No sandbox, because containers have none to give; the others keep a test browser off the network. */
export const chromiumFlags = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--disable-smooth-scrolling', // a click on a button that is still moving can miss it
] as const

/** All that the search looks at, so that a test can describe a machine without having it. */
export interface BrowserSearchHost {
  readonly environment: Readonly<Record<string, string | undefined>>
  /** Where Playwright keeps the browser that it downloads, downloaded or not. */
  readonly playwrightsOwn: string
  isExecutable(path: string): boolean
}

export class ChromiumError extends Error {
  override readonly name = 'ChromiumError'
}

export const chromiumCommandNames = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'] as const

/** The Chromium to use, or null. One that was named but cannot be started is an error: silence would test another. */
export function findChromium(machine: BrowserSearchHost = thisHost): string | null {
  const found = candidates(machine).find(path => machine.isExecutable(path))
  const named = machine.environment.TABSWARM_CHROMIUM
  if (named && !found) throw new ChromiumError(`TABSWARM_CHROMIUM: expected a program, got ${named}`)
  return found ?? null
}

/**
 * Chromium without its windows, extensions and services: the same engine for three fifths of the processor time or less. It
 * never hides a tab. Null if there is none, or if the developer named a browser.
 */
export function findHeadlessShell(machine: BrowserSearchHost = thisHost): string | null {
  if (machine.environment.TABSWARM_CHROMIUM) return null
  return findProgram('chromium-headless-shell', machine)
}

/** Looks a program up on the PATH. */
export function findProgram(name: string, machine: BrowserSearchHost = thisHost): string | null {
  return pathsOf(name, machine).find(path => machine.isExecutable(path)) ?? null
}

export const thisHost: BrowserSearchHost = {
  environment: process.env,
  playwrightsOwn: chromium.executablePath(),
  isExecutable(path) {
    try {
      accessSync(path, constants.X_OK)
      return statSync(path).isFile()
    } catch {
      return false
    }
  },
}

/** The paths worth trying, best first: what the developer named, what Playwright was made for, what the system has. */
function candidates(machine: BrowserSearchHost): string[] {
  const named = machine.environment.TABSWARM_CHROMIUM
  if (named) return [named]
  return [machine.playwrightsOwn, '/usr/bin/chromium', ...chromiumCommandNames.flatMap(name => pathsOf(name, machine))]
}

const pathsOf = (program: string, { environment }: BrowserSearchHost): string[] =>
  (environment.PATH ?? '').split(delimiter).flatMap(folder => (folder === '' ? [] : join(folder, program)))
