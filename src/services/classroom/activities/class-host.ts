// Opens the lesson's activity on a student's device or on the projector. Both run a session of the activity, with the few
// changes that a class needs. Every kind loads on first use.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Schema } from '../../../engine/core/schema.ts'
import { deepEqual } from '../../../engine/core/state-value.ts'
import type { Translator } from '../../../locales/translator.ts'
import { activities } from '../../activities/catalog.ts'
import { defaultSettingsOf } from '../../activities/definition.ts'
import type { ActivityHost } from '../../activities/host.ts'
import type { AnySession, SessionOptions } from '../../activities/session.ts'
import type { ClassActivity, ClassActivityKind } from '../class-activity.ts'
import type { Lesson } from '../lesson.ts'

export interface ClassHost extends ActivityHost {
  readonly lesson: Lesson
  /** The latest state of this run. The lesson may already have moved on to another. */
  readonly activity: ClassActivity
  /** The group, in the instructor's order. Empty if the whole class takes part. */
  readonly members: readonly PeerId[]
}

interface ClassSessionType {
  new (host: ClassHost, options: SessionOptions<any>): AnySession
  loadReportSchema(): Promise<Schema<any>>
}

export const classSessions: Readonly<Record<ClassActivityKind, () => Promise<ClassSessionType>>> = {
  gossip: async () => (await import('./gossip.ts')).ClassGossipSession,
  dht: async () => (await import('./dht.ts')).ClassDhtSession,
  document: async () => (await import('./document.ts')).ClassDocumentSession,
  'proof-of-work': async () => (await import('./proof-of-work.ts')).ClassProofOfWorkSession,
  'proof-of-stake': async () => (await import('./proof-of-stake.ts')).ClassProofOfStakeSession,
}

/** The session follows the instructor's settings until the signal aborts. */
export async function openClassSession(host: ClassHost, t: Translator, signal: AbortSignal): Promise<AnySession> {
  const { kind } = host.activity.settings
  const Session = await classSessions[kind]()
  signal.throwIfAborted() // The class may have moved on during the download.
  let applied = host.activity.settings
  const session = new Session(host, { settings: { ...defaultSettingsOf(activities[kind], 'class'), ...applied }, t })
  const unsubscribe = host.subscribe(() => {
    if (deepEqual(host.activity.settings, applied)) return
    applied = host.activity.settings
    session.configure(applied)
  })
  signal.addEventListener('abort', () => {
    unsubscribe()
    session.close()
  })
  return session
}
