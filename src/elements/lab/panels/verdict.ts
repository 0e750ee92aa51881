// The status below the player: the number of broken properties, which leads to the first violation, these properties in words, and
// the recording limit.

import { html, nothing, type TemplateResult } from 'lit'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../../lab/key-moments.ts'
import {
  propertiesOverMemoryLimit,
  propertiesUndecidedAfterGap,
  violationsOutsideFaultModel,
} from '../../../lab/live-property-verdicts.ts'
import { momentsOf, violationsOf } from '../../../lab/player-moments.ts'
import type { Run } from '../../../lab/run-interface.ts'
import { SimulatedRun } from '../../../lab/simulated-run.ts'
import { type LabTexts, translatedEvidence } from '../../../lab/texts.ts'
import type { Translator } from '../../../locales/translator.ts'

export function renderVerdict(
  session: LabSession,
  t: Translator,
  runCommand: (command: 'toViolation' | 'toEnd') => void,
): TemplateResult | typeof nothing {
  const broken = session.brokenPropertyCount
  if (broken === null) return nothing
  if (broken === 0 && propertiesFailingAtEnd(session.run, session.position).length > 0)
    return html`<button type="button" class="quiet-button verdict unknown" @click=${() => runCommand('toEnd')}>${t('Undecided: see the end')}</button>`
  if (broken === 0 && violationsOutsideFaultModel(session.propertyReports).length > 0)
    return html`<p class="verdict unknown">${t('The run broke an assumption of the protocol')}</p>`
  if (broken === 0 && propertiesUndecidedAfterGap(session.propertyReports).length > 0)
    return html`<p class="verdict unknown">${t('Undecided: the recording has a gap')}</p>`
  const isThere = violationsOf(session.run)[0]?.position === session.position
  return broken
    ? html`<button type="button" class="quiet-button verdict broken" aria-disabled=${isThere} @click=${() => runCommand('toViolation')}>${t('{count, plural, one {1 property is violated} other {{count} properties are violated}}', { count: broken })}</button>`
    : html`<p class="verdict holds">${session.arePropertiesDecided ? t('All properties hold') : t('No property is violated so far')}</p>`
}

/** The properties that are broken by now, each with what broke it and the way there. The caption may tell a single one. */
export function renderBrokenProperties(session: LabSession, labTexts: LabTexts): TemplateResult | typeof nothing {
  const { run, position } = session
  const broken = violationsOf(run).filter(violation => violation.position <= position)
  const isTold =
    broken.length === 1 && momentsOf(run).some(({ type, position: at }) => type === 'violation' && at === position)
  if (broken.length === 0 || isTold) return nothing
  return html`<ul class="broken-properties">${broken.map(
    ({ property, evidence, position }) => html`<li class="verdict broken"><div>
      <button type="button" class="quiet-button" @click=${() => session.goTo(position)}>${labTexts.properties[property]}</button>
      <small class="quiet">${translatedEvidence(labTexts, evidence)}</small></div></li>`,
  )}</ul>`
}

/** Explains why a failure that the user can see is not reported as a violation. */
export function renderUndecidedProperties(
  { run, position, brokenPropertyCount, propertyReports }: LabSession,
  labTexts: LabTexts,
  t: Translator,
): TemplateResult | typeof nothing {
  const undecided = [
    ...violationsOutsideFaultModel(propertyReports).map(({ id, violation, brokenAssumption }) => ({
      id,
      reason: `${labTexts.t(brokenAssumption)} ${t('Outside its assumptions, it does not guarantee this property: {violation}.', { violation: translatedEvidence(labTexts, violation) })}`,
    })),
    ...propertiesUndecidedAfterGap(propertyReports).map(id => ({
      id,
      reason: t(
        'This page joined late or a device was away, so earlier steps are missing from the recording. Restart the run to check this property again.',
      ),
    })),
    ...propertiesOverMemoryLimit(propertyReports).map(id => ({
      id,
      reason: t('This property needs more history than this page can keep. Restart the run to check it again.'),
    })),
    ...(brokenPropertyCount === 0 ? propertiesFailingAtEnd(run, position) : []).map(id => ({
      id,
      reason: t('This property sets no deadline, so it is violated only if the run ends like this.'),
    })),
  ]
  if (undecided.length === 0) return nothing
  return html`<ul class="broken-properties">${undecided.map(
    ({ id, reason }) => html`<li class="verdict unknown"><div><p>${labTexts.properties[id]}</p>
      <small class="quiet">${reason}</small></div></li>`,
  )}</ul>`
}

/**
 * The ids of the liveness properties that the scenario is written to break, from its last key moment until the end of the run
 * decides them: its caption tells of a failure that no property has reported yet.
 */
export function propertiesFailingAtEnd(run: Run, position: number): readonly string[] {
  const { scenario, declared, found, describedLength } = keyMomentsOf(run)
  const isStoryTold = describedLength === Infinity && position >= (found[declared.length - 1]?.position ?? Infinity)
  if (!isStoryTold) return []
  return run.propertyVerdicts
    .reportsAt(position)
    .filter(
      ({ id, type, verdict }) => type === 'liveness' && verdict.type === 'unknown' && scenario?.breaks?.includes(id),
    )
    .map(({ id }) => id)
}

export function renderFullRecording(
  { run, history }: LabSession,
  t: Translator,
  language: string,
): TemplateResult | typeof nothing {
  if (!(run instanceof SimulatedRun && run.isFull)) return nothing
  return html`<p class="full" role="status">${t('The recording is full with {count} events and messages, and the run ends here. Restart it with fewer nodes.', { count: history.recordedItemCount.toLocaleString(language) })}</p>`
}
