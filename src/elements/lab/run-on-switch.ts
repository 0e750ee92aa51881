// The "Run on" switch chooses between the simulator, the tabs of this browser and other devices.

import { html, type TemplateResult } from 'lit'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'

/** A run on `tabs` contacts no server, so it is private to this browser. */
export type LivePlace = 'tabs' | 'devices'

export const livePlaceOf = (text: string | null): LivePlace | null =>
  text === 'tabs' || text === 'devices' ? text : null

const choices = [
  [null, msg('Simulator')],
  ['tabs', msg('Browser tabs')],
  ['devices', msg('Other devices')],
] as const

/** These are buttons rather than radios, so that an arrow key cannot end a live run. Null stands for the simulator. */
export const renderRunOnSwitch = (
  current: LivePlace | null,
  t: Translator,
  choose: (place: LivePlace | null) => void,
): TemplateResult =>
  html`<div class="run-on" part="run-on" role="group" aria-labelledby="run-on">
    <span id="run-on">${t('Run on')}</span>
    <div>${choices.map(
      ([place, label]) =>
        html`<button type="button" aria-pressed=${place === current} @click=${() => choose(place)}>${t(label)}</button>`,
    )}</div>
  </div>`
