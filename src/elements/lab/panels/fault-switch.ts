// Renders the switch that toggles between a scenario and its faulty counterpart.

import { html, nothing, type TemplateResult } from 'lit'
import type { LabAttributes } from '../../../lab/experiment-from-attributes.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { Translator } from '../../../locales/translator.ts'
import { defaultRun } from '../scenario-choice.ts'

export function renderFaultSwitch(
  { lab, run }: LabSession,
  t: Translator,
  choose: (change: LabAttributes) => void,
): TemplateResult | typeof nothing {
  const current = run.header.scenario
  const without = lab.scenarios.find(
    ({ name, withFault }) => withFault !== undefined && (name === current || withFault === current),
  )
  if (without === undefined || run.backend !== 'simulated') return nothing
  const isOn = current === without.withFault
  return html`<label class="check"><input type="checkbox" role="switch" .checked=${isOn}
    @change=${() => choose({ ...defaultRun, scenario: isOn ? without.name : without.withFault! })} />${t('With the fault')}</label>`
}
