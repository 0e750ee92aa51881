// The status below the player: the number of broken rules, which leads to the first violation, these rules in words, and
// the recording limit.

import { html, nothing, type TemplateResult } from 'lit'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../../lab/key-moments.ts'
import { rulesUndecidedAfterGap } from '../../../lab/live-rule-verdicts.ts'
import { momentsOf, violationsOf } from '../../../lab/player-moments.ts'
import type { Run } from '../../../lab/run-interface.ts'
import { SimulatedRun } from '../../../lab/simulated-run.ts'
import { type LabTexts, translatedEvidence } from '../../../lab/texts.ts'
import type { LabPanelsTexts } from '../../../locales/lab-panels/texts.ts'

export function renderVerdict(
  session: LabSession,
  texts: LabPanelsTexts,
  runCommand: (command: 'toViolation' | 'toEnd') => void,
): TemplateResult {
  const broken = session.brokenRuleCount
  if (broken === 0 && rulesFailingAtEnd(session.run, session.position).length > 0)
    return html`<button type="button" class="quiet-button verdict unknown" @click=${() => runCommand('toEnd')}>${texts.goToVerdict}</button>`
  if (broken === 0 && rulesUndecidedAfterGap(session.ruleReports).length > 0)
    return html`<p class="verdict unknown">${texts.recordingGap}</p>`
  const isThere = violationsOf(session.run)[0]?.position === session.position
  return broken
    ? html`<button type="button" class="quiet-button verdict broken" aria-disabled=${isThere} @click=${() => runCommand('toViolation')}>${texts.verdict(broken, session.areRulesDecided)}</button>`
    : html`<p class="verdict ${broken === null ? 'unknown' : 'holds'}">${texts.verdict(broken, session.areRulesDecided)}</p>`
}

/** The rules that are broken by now, each with what broke it and the way there. The caption may tell a single one. */
export function renderBrokenRules(session: LabSession, labTexts: LabTexts): TemplateResult | typeof nothing {
  const { run, position } = session
  const broken = violationsOf(run).filter(violation => violation.position <= position)
  const isTold =
    broken.length === 1 && momentsOf(run).some(({ type, position: at }) => type === 'violation' && at === position)
  if (broken.length === 0 || isTold) return nothing
  return html`<ul class="broken-rules">${broken.map(
    ({ rule, evidence, position }) => html`<li class="verdict broken"><div>
      <button type="button" class="quiet-button" @click=${() => session.goTo(position)}>${labTexts.rules[rule]}</button>
      <small class="quiet">${translatedEvidence(labTexts, evidence)}</small></div></li>`,
  )}</ul>`
}

/** Why no rule is broken, where the story or a recording with a gap has shown a failure. */
export function renderUndecidedRules(
  { run, position, brokenRuleCount, ruleReports }: LabSession,
  labTexts: LabTexts,
  texts: LabPanelsTexts,
): TemplateResult | typeof nothing {
  const afterGap = rulesUndecidedAfterGap(ruleReports)
  if (afterGap.length > 0) return renderRulesWithReason(afterGap, texts.undecidedAfterGap, labTexts)
  const failingAtEnd = brokenRuleCount === 0 ? rulesFailingAtEnd(run, position) : []
  return failingAtEnd.length > 0 ? renderRulesWithReason(failingAtEnd, texts.decidedAtEnd, labTexts) : nothing
}

function renderRulesWithReason(rules: readonly string[], reason: string, labTexts: LabTexts): TemplateResult {
  return html`<ul class="broken-rules">${rules.map(
    rule => html`<li class="verdict unknown"><div><p>${labTexts.rules[rule]}</p>
      <small class="quiet">${reason}</small></div></li>`,
  )}</ul>`
}

/**
 * The ids of the `eventually` rules that the scenario is written to break, from its last key moment until the end of the run
 * decides them: its caption tells of a failure that no rule has reported yet.
 */
export function rulesFailingAtEnd(run: Run, position: number): readonly string[] {
  const { scenario, declared, found, describedLength } = keyMomentsOf(run)
  const isStoryTold = describedLength === Infinity && position >= (found[declared.length - 1]?.position ?? Infinity)
  if (!isStoryTold) return []
  return run.ruleVerdicts
    .reportsAt(position)
    .filter(
      ({ id, type, verdict }) => type === 'eventually' && verdict.type === 'unknown' && scenario?.breaks?.includes(id),
    )
    .map(({ id }) => id)
}

export function renderFullRecording(
  { run, history }: LabSession,
  { recordingFull }: LabPanelsTexts,
  language: string,
): TemplateResult | typeof nothing {
  if (!(run instanceof SimulatedRun && run.isFull)) return nothing
  return html`<p class="full" role="status">${recordingFull(history.recordedItemCount.toLocaleString(language))}</p>`
}
