// The Text view of an activity. It is derived from the same snapshot as the picture, and teaches the same things.

import type { PeerId } from '../../engine/core/ids.ts'
import { windowTitle } from '../page/windows.ts'
import type { CardContext } from './scene.ts'

export const stepsMax = 24

export interface TextSection {
  readonly heading: string
  /** Says in a sentence or two what the section shows, and why it matters. */
  readonly text?: string
  /** Events, in the order in which they happened. */
  readonly steps?: readonly string[]
  /** The first cell of each row is its header. */
  readonly table?: { readonly columns: readonly string[]; readonly rows: readonly (readonly string[])[] }
}

/** A reader goes through a list from its start, so a long one keeps its first steps and says how many follow. */
export function firstSteps(steps: readonly string[], { t }: CardContext): readonly string[] {
  if (steps.length <= stepsMax) return steps
  return [...steps.slice(0, stepsMax - 1), t('{count} more steps follow.', { count: steps.length - stepsMax + 1 })]
}

/** The window that a peer runs in, or that it is away. */
export function locationOf(id: PeerId, { t, peers }: CardContext): string {
  const member = peers.get(id)
  if (!member?.isOnline) return peers.noteOf(id)
  return member.window === null ? t('online') : windowTitle(member.window, t)
}
