// The Chromium profiles that `npm run record-profile` has recorded from earlier releases. Never edit or record them again.

import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { BrowserProfile } from './browser-profile.ts'

/** What the user has entered, and has not deleted since. */
export interface WrittenNote {
  readonly kind: 'text' | 'board'
  /** As Notes lists it. */
  readonly title: string
  /** A line of the text, or a card. */
  readonly content: string
  /** The name of a version that already has this content. */
  readonly version?: string
}

export interface RecordedProfile extends BrowserProfile {
  readonly notes: readonly WrittenNote[]
}

export const profilesFolder = join(import.meta.dirname, 'fixtures/profiles')

export const recordedProfileNames = (): string[] => readdirSync(profilesFolder).map(file => basename(file, '.json'))

export const recordedProfile = (name: string): RecordedProfile =>
  JSON.parse(readFileSync(join(profilesFolder, `${name}.json`), 'utf8'))
