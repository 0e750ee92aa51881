// The control for one of an activity's settings, in its top bar or on the instructor's console.

import { html, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import type { Translator } from '../../../locales/translator.ts'
import type { Setting } from '../../../services/activities/definition.ts'

export interface SettingControl<Value> {
  readonly t: Translator
  readonly setting: Setting<Value>
  readonly label: string
  readonly value: Value
  change(value: Value): void
}

/** A stepper for a number, or a list for a choice. */
export function renderSettingControl({ t, setting, label, value, change }: SettingControl<any>): TemplateResult {
  const { domain } = setting.schema
  if (domain?.type === 'integer') {
    const step = (sign: string, description: string, next: number) => {
      const isAllowed = next >= domain.low && next <= domain.high
      return html`<button type="button" class="quiet-button" aria-label=${description} aria-disabled=${!isAllowed}
        @click=${() => isAllowed && change(next)}>${sign}</button>`
    }
    return html`<div class="stepper"><span aria-hidden="true">${label}</span>
      ${step('−', t('Decrease {setting}', { setting: label }), value - 1)}
      <output class="number" aria-label=${label}><b>${value}</b></output>
      ${step('+', t('Increase {setting}', { setting: label }), value + 1)}</div>`
  }
  return html`<label>${label}<select @change=${({ target }: Event) => change((target as HTMLSelectElement).value)}>
    ${Object.entries(setting.choiceLabels ?? {}).map(
      ([choice, text]) => html`<option value=${choice} .selected=${live(choice === value)}>${t(text)}</option>`,
    )}</select></label>`
}
