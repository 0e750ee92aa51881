// The result of a class's game, as the projector or a student's device shows it.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import { decodeOrNull } from '../../../network/base/encoding/schema-codec.ts'
import { type Challenge, type NameContext, type Result, seatNamer } from '../../challenges/challenge.ts'
import type { Lesson } from '../lesson.ts'

export interface Viewer {
  readonly t: Translator
  readonly lesson: Lesson
  /** The viewer's own group, or the projected one. */
  readonly group: number
  nameOf(student: PeerId): string
}

export function namesFor({ t, lesson, group, nameOf }: Viewer): NameContext {
  const students = lesson.challenge?.groups[group] ?? []
  return { t, nameOf: seatNamer(students.map(nameOf), t) }
}

/** Null until the game is over. */
export function resultFor({ schemas }: Challenge, viewer: Viewer): Result<unknown> | null {
  const { challenge: run, firstGame } = viewer.lesson
  const outcome = run?.outcome && decodeOrNull(schemas.outcome, run.outcome, 'outcome')
  if (!run || !outcome) return null
  const hasFirst = run.game === 2 && firstGame?.kind === run.kind
  const first = hasFirst ? decodeOrNull(schemas.outcome, firstGame.outcome, 'outcome') : null
  return { ...namesFor(viewer), game: run.game, outcome, first, group: viewer.group, isCutShort: run.isCutShort }
}
