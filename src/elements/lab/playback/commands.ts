// Executes playback commands from shortcuts and buttons.

import type { LabSession } from '../../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../../lab/key-moments.ts'
import { momentsOf } from '../../../lab/player-moments.ts'
import { selectionOf } from '../../lab-view/selection.ts'
import type { PlaybackController } from './controller.ts'
import type { PlaybackCommand } from './keyboard-shortcuts.ts'

/** Time slice of playing to the end: the page stays responsive, and does not spend most of its time drawing. */
const sliceMs = 40

interface PlaybackContext {
  readonly session: LabSession
  readonly playback: PlaybackController
  showActions(): void
  toggleFullScreen(): void
  showHelp(): void
  releaseFocus(): void
}

export function runPlaybackCommand(
  command: PlaybackCommand,
  { session, playback, showActions, toggleFullScreen, showHelp, releaseFocus }: PlaybackContext,
): void {
  if (typeof command === 'object') {
    const peer = session.members[command.selectNode]
    if (peer !== undefined) selectionOf(session).select({ peer })
    return
  }
  if (command !== 'toggle' && command !== 'fullScreen') playback.pause()
  switch (command) {
    case 'toggle':
      return playback.toggle()
    case 'step':
      return void session.step()
    case 'stepBack':
      return void session.stepBack()
    case 'decision':
      return void session.stepToKeyEvent()
    case 'decisionBack':
      return void session.stepBackToKeyEvent()
    case 'moment':
    case 'momentBack':
      return void stepToMoment(session, command === 'moment')
    case 'toStart':
      return void session.goTo(0)
    case 'toEnd':
      return playToEndInSlices(session)
    case 'toViolation':
      return void session.goToViolation()
    case 'toActions':
      return showActions()
    case 'fullScreen':
      return toggleFullScreen()
    case 'help':
      return showHelp()
    case 'leave':
      return releaseFocus()
  }
}

/** To the next or previous moment on the track; where there is none, to a key event, unless the story has been told. */
export function stepToMoment(session: LabSession, isForward: boolean): boolean {
  const { run, position } = session
  const moments = momentsOf(run)
  const found = isForward
    ? moments.find(moment => moment.position > position)
    : moments.findLast(moment => moment.position < position)
  if (found !== undefined) return session.goTo(found.position)
  if (keyMomentsOf(run).describedLength === Infinity) return !isForward && session.goTo(0)
  return isForward ? session.stepToKeyEvent() : session.stepBackToKeyEvent()
}

/** Plays in time slices; any other command ends it, because it changes the position or the branch. */
export function playToEndInSlices(session: LabSession): void {
  const endsMs = performance.now() + sliceMs
  if (session.playToEnd(() => performance.now() > endsMs)) return
  const { position, branch } = session
  requestAnimationFrame(() => {
    if (session.position === position && session.branch.id === branch.id) playToEndInSlices(session)
  })
}
