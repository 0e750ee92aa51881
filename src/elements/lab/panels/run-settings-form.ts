// This form sets a run's mutant, seed, node count, random faults and protocol options. An invalid value stays in its
// field, with a message that says what is wrong.

import { html, nothing, type TemplateResult } from 'lit'
import { type Fields, intBetween, uint } from '../../../engine/core/schema.ts'
import { labTitleOf } from '../../../lab/catalog.ts'
import { protocolOptionsOf } from '../../../lab/experiment.ts'
import { attributesForMutant, type LabAttributes, simulatedNodesMax } from '../../../lab/experiment-from-attributes.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { LabTexts } from '../../../lab/texts.ts'
import type { Translator } from '../../../locales/translator.ts'
import {
  type ControlContext,
  InvalidFieldError,
  readSchemaControls,
  renderSchemaControl,
} from '../../shared/schema-control.ts'
import { withoutMutantName } from '../comparison/compared-run.ts'
import { optionsWith } from '../session/options-attribute.ts'
import { showDiagram } from './sections.ts'

export interface ExperimentFormOptions {
  readonly session: LabSession
  readonly labTexts: LabTexts
  readonly attributes: LabAttributes
  readonly t: Translator
  readonly controls: ControlContext
  readonly changeAttributes: (change: LabAttributes) => void
  /** The scenario, mutant or protocol to compare with, or null. */
  readonly beside: string | null
  readonly compareWith: (beside: string | null) => void
}

const runFields: Fields = { seed: uint, nodes: intBetween(1, simulatedNodesMax) }

export function renderExperimentForm(options: ExperimentFormOptions): TemplateResult {
  const { session, labTexts, attributes, t, controls, changeAttributes } = options
  const { lab, run, members } = session
  const property = lab.mutants.find(({ name }) => name === run.header.mutant)?.breaks
  const optionFields = optionFieldsOf(session)
  const values = protocolOptionsOf(lab, run.header) as Readonly<Record<string, unknown>>
  const changedCount = Object.keys(run.header.options).length
  const control = (name: string, fields: Fields, value: unknown) =>
    renderSchemaControl(name, fields[name]!, value, controls)
  return html`<form class="setup" part="setup" @submit=${(event: Event) => event.preventDefault()}
    @change=${(event: Event) => changeField(event, { ...runFields, ...optionFields }, options)}>
    ${renderMutantChoice(options)}
    ${property === undefined ? nothing : html`<p class="wide quiet">${property}: ${labTexts.properties[property]}</p>`}
    <div class="with-button">${control('seed', runFields, run.header.seed)}
      <button type="button" aria-label=${t('Rerun with the next seed')} title=${t('Rerun with the next seed')}
        @click=${() => changeAttributes({ seed: `${run.header.seed + 1}` })}>+1</button></div>
    ${control('nodes', runFields, members.length)}
    <label class="check"><input type="checkbox" role="switch" .checked=${attributes.hasRandomFaults === true}
      @change=${(event: Event) => changeAttributes({ hasRandomFaults: (event.target as HTMLInputElement).checked })} />
      ${t('Random faults')}</label>
    <button type="button" class="again" @click=${() => changeAttributes({})}>${t('Restart')}</button>
    ${renderComparisonChoice(options)}
    <details class="wide" ?open=${changedCount > 0}>
      <summary>${t('Protocol options')}</summary>
      <div class="setup">${Object.keys(optionFields).map(name => control(name, optionFields, values[name]))}
        <button type="button" ?disabled=${changedCount === 0} @click=${() => changeAttributes({ options: null })}>${t('Default options')}</button></div>
    </details>
  </form>`
}

/** If the lab groups its properties, the reader first picks a group, and then one of its mutants. */
function renderMutantChoice({
  session: { lab, run },
  labTexts,
  t,
  controls,
  changeAttributes,
}: ExperimentFormOptions): TemplateResult {
  const { mutants, propertyGroups = {} } = lab
  const groups = Object.entries(propertyGroups).map(([name, properties]) => ({
    title: controls.formatter.name(`propertyGroup.${name}`),
    mutants: mutants.filter(({ breaks }) => properties.some(({ id }) => id === breaks)),
  }))
  const chosenGroup = groups.find(group => group.mutants.some(({ name }) => name === run.header.mutant))
  const choose = (event: Event) => {
    const mutant = mutants.find(({ name }) => name === (event.target as HTMLSelectElement).value)
    changeAttributes(mutant === undefined ? { mutant: null } : attributesForMutant(lab, mutant))
    showDiagram(event)
  }
  const option = (name: string, title: string, isChosen: boolean) =>
    html`<option value=${name} .selected=${isChosen}>${title}</option>`
  const mutantOptions = (shown: typeof mutants) =>
    shown.map(({ name }) => option(name, labTexts.mutants[name]!, name === run.header.mutant))
  return html`<label class="wide">${t('Mutant (a deliberate bug)')}
      <select @change=${choose}>
        ${option('', t('none'), run.header.mutant === null)}
        ${groups.length === 0 ? mutantOptions(mutants) : groups.map(group => option(group.mutants[0]!.name, group.title, group === chosenGroup))}
      </select></label>
    ${chosenGroup === undefined ? nothing : html`<select class="wide" aria-label=${t('Mutant (a deliberate bug)')} @change=${choose}>${mutantOptions(chosenGroup.mutants)}</select>`}`
}

/** Offers the other scenarios, the protocol without the current mutant, and alternative protocols. */
function renderComparisonChoice({
  session,
  labTexts,
  t,
  beside,
  changeAttributes,
  compareWith,
}: ExperimentFormOptions): TemplateResult {
  const { lab, run } = session
  const { protocols = [], scenario = null } = lab.alternatives ?? {}
  const others = lab.scenarios.filter(({ name }) => name !== run.header.scenario)
  const option = (name: string, title: unknown) =>
    html`<option value=${name} .selected=${name === (beside ?? '')}>${title}</option>`
  const choose = (event: Event) => {
    const { value } = event.target as HTMLSelectElement
    if (protocols.includes(value) && run.header.scenario !== scenario) changeAttributes({ scenario })
    compareWith(value || null)
  }
  return html`<label class="wide">${t('Compare with')}
    <select @change=${choose}>
      ${option('', t('nothing'))} ${others.map(({ name }) => option(name, labTexts.scenarioTitles[name]!))}
      ${run.header.mutant === null ? nothing : option(withoutMutantName, t('Without the bug'))}
      ${protocols.map(name => option(name, labTexts.t(labTitleOf(name))))}
    </select></label>`
}

/** The options that fit a simple control. The rest can only be set through the `options` attribute. */
const optionFieldsOf = ({ lab }: LabSession): Fields =>
  Object.fromEntries(
    Object.entries(lab.optionSchemas as Fields).filter(
      ([, { domain }]) => domain !== undefined && domain.type !== 'text',
    ),
  )

function changeField(
  { target, currentTarget }: Event,
  fields: Fields,
  { session, controls, changeAttributes }: ExperimentFormOptions,
): void {
  const changed = target as HTMLInputElement
  const form = currentTarget as HTMLFormElement
  const fieldOf = (control: HTMLInputElement) => control.name.split('.')[0]! // the ends of a range are two controls
  const name = fieldOf(changed)
  if (!Object.hasOwn(fields, name)) return
  for (const control of form.querySelectorAll('input')) if (fieldOf(control) === name) control.setCustomValidity('')
  try {
    const { [name]: value } = readSchemaControls(form, { [name]: fields[name]! }, controls)
    changeAttributes(name in runFields ? { [name]: `${value}` } : { options: optionsWith(session, { [name]: value }) })
  } catch (error) {
    if (!(error instanceof InvalidFieldError)) throw error
    changed.setCustomValidity(error.message)
    changed.reportValidity()
  }
}
