// Executes playback commands from keyboard shortcuts.

import type { LabSession } from '../../../lab/interactive/session.ts'
import { selectionOf } from '../view/selection.ts'
import type { PlaybackController } from './controller.ts'
import type { PlaybackCommand } from './keyboard-shortcuts.ts'
import { stepToMoment } from './steps.ts'

/** Long enough that rendering does not dominate, and short enough to keep the page responsive. */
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
    case 'moment':
    case 'momentBack':
      return void stepToMoment(session, command === 'moment')
    case 'toStart':
      return void session.goTo(0)
    case 'toEnd':
      return void playToEndInSlices(session)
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

/** Plays to the end in time slices. Any command that changes the position or the branch stops it. */
export async function playToEndInSlices(session: LabSession): Promise<void> {
  for (;;) {
    const endsMs = performance.now() + sliceMs
    if (session.playToEnd(() => performance.now() > endsMs)) return
    const { position, branch } = session
    await new Promise(requestAnimationFrame)
    if (session.position !== position || session.branch.id !== branch.id) return
  }
}
