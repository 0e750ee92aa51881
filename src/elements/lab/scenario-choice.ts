// The choice of a scenario, beside the title of a lab, and the backend unless it is the simulator.

import { html, nothing, type TemplateResult } from 'lit'
import type { LabSession } from '../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../lab/key-moments.ts'
import type { LabTexts } from '../../lab/texts.ts'
import type { LabShellTexts } from '../../locales/lab/texts.ts'
import type { LabAttributes } from './session/experiment-from-attributes.ts'

export const defaultRun: LabAttributes = {
  seed: null,
  nodes: null,
  mutant: null,
  hasRandomFaults: false,
  options: null,
}

export function renderScenarioChoice(
  { lab, run }: LabSession,
  labTexts: LabTexts,
  texts: LabShellTexts,
  choose: (change: LabAttributes) => void,
): TemplateResult {
  const current = keyMomentsOf(run).scenario?.name
  const backend = run.isEnded ? 'recorded' : run.backend
  return html`<select class="quiet-button scenario" aria-label=${texts.scenario}
      @change=${(event: Event) => choose({ ...defaultRun, scenario: (event.target as HTMLSelectElement).value })}>
      ${lab.scenarios.map(
        ({ name }) =>
          html`<option value=${name} .selected=${name === current}>${labTexts.scenarioTitles[name]}</option>`,
      )}
    </select>
    ${backend === 'simulated' ? nothing : html`<span class="badge" part="backend">${texts.backend[backend]}</span>`}`
}
