// The player has Back, Next and Play buttons, and a track with a labeled step for the setup and for each moment of the run.
// While a side panel is open, it also steps through single events.

import { html, nothing, type TemplateResult } from 'lit'
import { styled } from '../../../diagrams/style-map.ts'
import { msg } from '../../../engine/core/text.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { CaptionTexts } from '../caption.ts'
import { revealAboveBar } from '../sticky-bar.ts'
import type { PlaybackController } from './controller.ts'
import { secondsText, setupPositionOf } from './steps.ts'
import { currentStepOf, goToNextStep, goToPreviousStep, goToStep, type Step, stepsOf, titleOfStep } from './track.ts'
import { fractionOf, seekToFraction } from './track-scale.ts'

interface PlayerOptions {
  readonly session: LabSession
  readonly texts: CaptionTexts
  readonly language: string
  readonly playback: PlaybackController
}

const commandMessages = {
  replay: msg('Play again'),
  pause: msg('Pause'),
  play: msg('Play'),
}

export function renderPlayer(options: PlayerOptions): TemplateResult {
  const { session, texts, language, playback } = options
  const { run, atMs } = session
  const { t } = texts
  const steps = stepsOf(run)
  const titles = steps.map(step => titleOfStep(step, session, texts))
  const current = currentStepOf(session)
  const fraction = fractionOf(session)
  const command = playback.isPlaying ? 'pause' : playback.isAtEnd ? 'replay' : 'play'
  const seek = (event: Event) => {
    playback.pause()
    seekToFraction(session, Number((event.target as HTMLInputElement).value))
  }
  return html`<div class="player" part="player" role="group" aria-label=${t('Playback')}>
    <div class="controls" @click=${revealCaption}>
      ${session.isLive ? nothing : renderBackAndNext(options)}
      <button type="button" class="play" title=${t(commandMessages[command])}
        aria-label=${t(commandMessages[command])} @click=${() => playback.toggle()}>
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d=${icons[command]}></path></svg>
      </button>
      ${renderEventStepper(options)}
    </div>
    <div class="player-track" ${styled({ '--progress': `${100 * fraction}%` })}>
      <input type="range" min="0" max="1" step="any" .value=${`${fraction}`} aria-label=${t('Position in the run')}
        aria-valuetext="${secondsText(atMs, language)}, ${titles[current]}" @input=${seek} />
      <ol>${steps.map((moment, index) => renderStep(moment, titles[index]!, index - current, options))}</ol>
    </div>
  </div>`
}

function revealCaption({ currentTarget }: Event): void {
  const controls = currentTarget as HTMLElement
  void revealAboveBar(controls.closest('.stage')?.querySelector('.caption') ?? null, controls)
}

/** A disabled button would lose the focus at either end of the run, so these use `aria-disabled`. */
function renderBackAndNext({ session, texts: { t }, playback }: PlayerOptions): TemplateResult {
  const isAtSetup = session.position <= setupPositionOf(session.run)
  return html`<button type="button" class="back" part="action" aria-disabled=${isAtSetup} @click=${() => goToPreviousStep(session, playback)}><span aria-hidden="true">‹</span> ${t('Back')}</button>
    <button type="button" class="forward primary" part="action" aria-disabled=${playback.isAtEnd} @click=${() => goToNextStep(session, playback)}>${t('Next')} <span aria-hidden="true">›</span></button>`
}

/** The panels show one event at a time, and many events can lie between two steps of the track. */
function renderEventStepper({ session, texts: { t }, playback }: PlayerOptions): TemplateResult {
  const { position, history } = session
  const renderButton = (sign: string, label: string, move: () => void, isDisabled = false) => {
    const step = () => {
      playback.pause()
      move()
    }
    return html`<button type="button" title=${label} aria-label=${label} aria-disabled=${isDisabled} @click=${step}>${sign}</button>`
  }
  return html`<div class="place">
    ${renderButton('‹', t('Step back'), () => session.stepBack(), position === 0)}
    <span class="number">${t('{position} of {length} events', { position, length: history.length })}</span>
    ${renderButton('›', t('Step forward'), () => session.step())}
    ${renderButton('»', t('Next key event'), () => session.stepToKeyEvent())}
  </div>`
}

/** `moment` is null for the setup. `distance` counts the steps from the current one. */
function renderStep(
  moment: Step,
  title: string,
  distance: number,
  { session, texts, playback }: PlayerOptions,
): TemplateResult {
  const goTo = () => {
    playback.pause()
    void goToStep(session, moment)
  }
  const isMissed = moment?.type === 'missing' && moment.position < Infinity
  const label = isMissed ? `${title} (${texts.t('did not happen')})` : title
  const state = distance === 0 ? 'now' : distance < 0 ? 'past' : isMissed ? 'missed' : ''
  return html`<li class="${moment?.type ?? 'start'} ${state}"><button type="button" title=${label} aria-label=${isMissed ? label : nothing}
    aria-current=${distance === 0 ? 'step' : 'false'} @click=${goTo}><span>${title}</span></button></li>`
}

const icons = {
  play: 'M7 4l13 8-13 8z',
  pause: 'M6 5h4v14H6zM14 5h4v14h-4z',
  replay: 'M12 4V0L6 5.5 12 11V7a5.5 5.5 0 1 1-5.5 5.5h-3A8.5 8.5 0 1 0 12 4z',
} as const
