// Renders the printable plan of a playable lesson: its introduction, a link that starts it, and a schedule of its steps.

import { labTitleOf } from '../../src/lab/catalog.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { activities } from '../../src/services/activities/catalog.ts'
import {
  durationOf,
  type LabSubject,
  type LessonPlan,
  type PlanStep,
  stepNumberOf,
} from '../../src/services/classroom/lesson-plan.ts'
import { escapeHtml } from '../shared/escape-html.ts'
import { renderChapter } from './render-chapter.ts'

/** `name` is one of `playableLessons`. */
export function renderLessonPlan(name: string, plan: LessonPlan, t: Translator): string {
  const joining = `<h3>1. ${escapeHtml(t('Join the class'))}</h3><p>${escapeHtml(t('Students scan the QR code.'))}</p>`
  let minute = 0
  const rows = plan.steps.map((step, index) => {
    const start = minute
    minute += step.minutes
    return row(`${start}–${minute}`, renderStep(step, index, t), renderChapter(step.notes))
  })
  const headings = [t('Minutes'), t('What students see'), t('Your notes')]
  const length = t('{minutes, plural, one {# minute} other {# minutes}}', { minutes: durationOf(plan) })
  return `<h1>${escapeHtml(plan.title)}</h1>
${renderChapter(plan.introduction)}
<p class="teach"><a class="button primary" href="../../classroom.html?lang=${t.language}&amp;lesson=${name}">${escapeHtml(t('Teach this lesson'))}</a> ${escapeHtml(length)}</p>
<h2>${escapeHtml(t('Schedule'))}</h2>
<table class="schedule">
<thead><tr>${headings.map(heading => `<th scope="col">${escapeHtml(heading)}</th>`).join('')}</tr></thead>
<tbody>${[row('0', joining, ''), ...rows].join('\n')}</tbody>
</table>`
}

const row = (...cells: readonly string[]): string => `<tr>${cells.map(cell => `<td>${cell}</td>`).join('')}</tr>`

function renderStep({ title, subject, text, question }: PlanStep, index: number, t: Translator): string {
  const options = question?.options.map((option, at) =>
    at === question.answer ? `<li><strong>${escapeHtml(option)} ✓</strong></li>` : `<li>${escapeHtml(option)}</li>`,
  )
  return [
    `<h3>${stepNumberOf(index)}. ${escapeHtml(title)}</h3>`,
    subject === null ? '' : `<p class="subject">${renderSubject(subject, t)}</p>`,
    renderChapter(text),
    question === null ? '' : `<ul>${options!.join('')}</ul>${renderChapter(question.explanation)}`,
  ].join('')
}

function renderSubject(subject: NonNullable<PlanStep['subject']>, t: Translator): string {
  if (subject.type === 'lab') {
    const label = t('Lab: {title}', { title: labTitleOf(subject.protocol) })
    return `<a href="${escapeHtml(labLinkOf(subject, t))}">${escapeHtml(label)}</a>`
  }
  if (subject.type === 'challenge')
    return escapeHtml(t('Challenge: {title}', { title: activities[subject.kind].title }))
  const title =
    subject.type === 'devices' ? labTitleOf(subject.attributes.protocol) : activities[subject.settings.kind].title
  return escapeHtml(t('On students’ devices: {title}', { title }))
}

function labLinkOf({ protocol, attributes, moment, beside }: LabSubject, { language }: Translator): string {
  const fields = Object.entries({ lang: language, protocol, ...attributes, moment, beside })
  return `../../lab.html?${new URLSearchParams(fields.flatMap(([name, value]) => (value === null ? [] : [[name, value]])))}`
}
