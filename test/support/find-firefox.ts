// Locates Firefox, if it is installed. Playwright drives Debian's build over WebDriver BiDi.

import { join } from 'node:path'
import { type Browser, firefox } from 'playwright'
import { thisHost } from './find-chromium.ts'

const names = ['firefox-esr', 'firefox'] as const

/** The program, or null: tests that need it say that they were skipped. */
export function findFirefox(): string | null {
  const { environment, isExecutable } = thisHost
  const named = environment.TABSWARM_FIREFOX
  const folders = ['/usr/bin', ...(environment.PATH ?? '').split(':')]
  const candidates = named ? [named] : folders.flatMap(folder => names.map(name => join(folder, name)))
  return candidates.find(path => isExecutable(path)) ?? null
}

const preferences = {
  'media.autoplay.default': 0, // allowed
  'media.cubeb.force_mock_context': true, // without a sound card, Web Audio would stay suspended
  // Gives 127.0.0.1 as an ICE candidate, where there is no other interface.
  'media.peerconnection.ice.loopback': true,
  'media.peerconnection.ice.obfuscate_host_addresses': false,
}

/** Null if it is too old for Playwright, as Firefox 140 is: it lacks a command of WebDriver BiDi. */
export async function launchFirefox(executablePath: string): Promise<Browser | null> {
  try {
    return await firefox.launch({ channel: 'moz-firefox', executablePath, firefoxUserPrefs: preferences })
  } catch (error) {
    if ((error as Error).message.includes('unknown command')) return null
    throw error
  }
}
