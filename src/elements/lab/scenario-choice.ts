// The bar above the diagram says whether the run is simulated or live. A simulation also offers its scenarios there.

import { html, nothing, type TemplateResult } from 'lit'
import { msg } from '../../engine/core/text.ts'
import type { LabAttributes } from '../../lab/experiment-from-attributes.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../lab/key-moments.ts'
import type { LabTexts } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'

export const defaultRun: LabAttributes = {
  seed: null,
  nodes: null,
  mutant: null,
  hasRandomFaults: false,
  options: null,
}

const backendMessages = {
  simulated: msg('Simulation'),
  tabs: msg('Live in browser tabs'),
  laptops: msg('Live on several devices'),
  recorded: msg('Recording'),
}

export function renderBackendBadge({ run }: LabSession, t: Translator): TemplateResult {
  const backend = run.isEnded ? 'recorded' : run.backend
  return html`<span class="badge ${backend}" part="backend">${t(backendMessages[backend])}</span>`
}

/** Real peers do not follow a scenario's script, so its name would mislead. */
export function renderScenarioChoice(
  { lab, run }: LabSession,
  labTexts: LabTexts,
  t: Translator,
  choose: (change: LabAttributes) => void,
): TemplateResult | typeof nothing {
  if (run.backend !== 'simulated') return nothing
  const current = keyMomentsOf(run).scenario?.name
  return html`<select class="scenario" aria-label=${t('Scenario')}
    @change=${(event: Event) => choose({ ...defaultRun, scenario: (event.target as HTMLSelectElement).value })}>
    ${lab.scenarios.map(
      ({ name }) => html`<option value=${name} .selected=${name === current}>${labTexts.scenarioTitles[name]}</option>`,
    )}
  </select>`
}
