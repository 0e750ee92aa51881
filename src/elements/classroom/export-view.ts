// Renders the buttons that save predictions, a report and the run's recording. Names and attendance are opt-in.

import { html, nothing, type TemplateResult } from 'lit'
import { serializeTrace } from '../../engine/trace/json-lines.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import type { Translator } from '../../locales/translator.ts'
import type { Seat } from '../../services/classroom/attendance.ts'
import { type ClassReport, serializePredictions, serializeReport } from '../../services/classroom/class-report.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'
import type { LabSynchronizer } from '../../services/classroom/lab-synchronizer.ts'
import { downloadFile } from '../shared/download-file.ts'

export interface SavingOptions {
  readonly classCode: string
  readonly session: ClassSession
  readonly seats: readonly Seat[]
  readonly recordings: Pick<LabSynchronizer, 'recording' | 'previousRecording'>
  readonly t: Translator
}

export function renderSaving({ classCode, session, seats, recordings, t }: SavingOptions): TemplateResult {
  const saveReport = (ending: string, serialize: (report: ClassReport) => string) => (event: Event) => {
    const hasNames = (event.target as HTMLElement).closest('details')!.querySelector('input')!.checked
    const questions = session.lesson.questions.map(question => ({
      question,
      predictions: session.predictionsFor(question.id),
    }))
    save({ classCode, t }, ending, serialize({ classCode, questions, seats: hasNames ? seats : null }))
  }
  const savePrevious = () => saveRecording({ classCode, t }, recordings.previousRecording)
  return html`<details><summary>${t('Save')}</summary>
    <label class="check"><input type="checkbox" /> ${t('Include names and attendance')}</label>
    <p class="quiet small">${t('No server stores these results. To replay a recording, open it from the Share menu of any lab.')}</p>
    <p class="row">
      <button type="button" @click=${saveReport('.csv', serializePredictions)}>${t('Predictions (CSV)')}</button>
      <button type="button" @click=${saveReport('.json', serializeReport)}>${t('Report (JSON)')}</button>
      <button type="button" @click=${() => saveRecording({ classCode, t }, recordings.recording)}>${t('Recording')}</button>
      ${recordings.previousRecording === null ? nothing : html`<button type="button" @click=${savePrevious}>${t('Previous recording')}</button>`}
    </p>
  </details>`
}

type FileNameParts = Pick<SavingOptions, 'classCode' | 't'>

function saveRecording(name: FileNameParts, recording: LabSession | null): void {
  if (recording === null) return
  const { lab, run, history } = recording
  save(name, `-${lab.name}.jsonl`, serializeTrace({ header: run.header, events: history.events }))
}

const save = ({ classCode, t }: FileNameParts, ending: string, text: string): void =>
  downloadFile(`${t('class')}-${classCode}${ending}`, new Blob([text]))
