// Renders a question on the projector and on a student's device. The results stay hidden until the instructor reveals them.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'
import { isSplit } from '../../services/classroom/groups.ts'
import { currentQuestionOf, isStepQuestion, type Lesson, type Question } from '../../services/classroom/lesson.ts'
import { barOf } from '../activities/vote/result-view.ts'
import { markdown } from './markdown.ts'

export const pollStyles = css`
  .ballot { align-content: start; overflow-wrap: anywhere; }
  .ballot h3 { font-size: var(--large); line-height: 1.3; }
  .options { display: grid; gap: var(--space-2); }
  .options li { padding: var(--space-2) var(--space-3); border: 1px solid var(--field); border-radius: var(--radius-control); }
  .choices { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 9rem), 1fr)); gap: var(--space-2); }
  .choices button { min-block-size: 3rem; padding-block: var(--space-1); border-color: var(--field); text-align: start; line-height: 1.25; }
  .choices [aria-pressed='true'] { border-color: var(--accent); box-shadow: inset 0 0 0 1px var(--accent); font-weight: 600; }
  .counts { display: grid; grid-template-columns: fit-content(55%) minmax(0, 1fr) auto; gap: var(--space-2) var(--space-3); align-items: center; line-height: 1.25; }
  .counts dd { display: contents; }
  .happened { display: block; font-size: var(--small); }
  .counts .bar { display: block; block-size: 1.25em; border-radius: var(--radius-cell); background: var(--raised); overflow: hidden; }
  .counts .bar svg { display: block; inline-size: 100%; block-size: 100%; fill: var(--field); }
  .counts .right + dd .bar svg, .counts:not(:has(.right)) .bar svg { fill: var(--blue); }
  .past-poll { overflow-wrap: anywhere; }
`

const renderExplanation = (lesson: Lesson): unknown =>
  isStepQuestion(lesson) && lesson.step.explanation !== '' ? markdown(lesson.step.explanation) : nothing

export function renderProjectedQuestion(
  lesson: Lesson,
  counts: { readonly predictions: number; readonly students: number },
  t: Translator,
): TemplateResult | typeof nothing {
  const question = currentQuestionOf(lesson)
  if (question === null) return nothing
  const open = html`<ul class="options">${question.options.map(option => html`<li>${option}</li>`)}</ul>
    <p class="quiet" role="status">${t('{predictions} of {students} have predicted.', counts)}</p>`
  return html`<section class="ballot">${isStepQuestion(lesson) ? nothing : html`<h3>${question.text}</h3>`}
    ${question.phase === 'open' ? open : [renderDistribution(question, t), renderExplanation(lesson)]}</section>`
}

/** Renders a student's side of the poll. */
export function renderBallot(session: ClassSession, t: Translator): TemplateResult | typeof nothing {
  const question = currentQuestionOf(session.lesson)
  if (question === null) return nothing
  const { text, options, phase } = question
  const own = session.ownPrediction
  // Groups need the screen for their run, but the instructor may still mark what happened.
  if (phase === 'counted' && isSplit(session.lesson) && !isStepQuestion(session.lesson))
    return html`<details class="past-poll"><summary>${t('Earlier prediction: {question}', { question: text })}</summary>
      ${renderDistribution(question, t)}
      ${own === null ? nothing : html`<p>${t('You predicted: {option}.', { option: options[own] ?? '' })}</p>`}</details>`
  return html`<section class="ballot" aria-label=${text}>
    ${isStepQuestion(session.lesson) ? nothing : html`<h3>${text}</h3>`}
    ${
      phase === 'counted'
        ? renderDistribution(question, t)
        : html`<div class="choices" role="group" aria-label=${t('What do you predict?')}>${options.map(
            (option, index) =>
              html`<button type="button" aria-pressed=${index === own} @click=${() => session.predict(index)}>${option}</button>`,
          )}</div>`
    }
    <p role="status">${own === null || question.outcome === null ? nothing : html`<b>${own === question.outcome ? t('You were right.') : t('Not this time.')}</b>`}
      ${own === null ? nothing : phase === 'counted' ? t('You predicted: {option}.', { option: options[own] ?? '' }) : t('You predict: {option}. You can change it until the predictions are shown.', { option: options[own] ?? '' })}
      ${phase === 'open' && session.isPredictionPending && session.instructor === null ? t('It will be sent when the instructor is back.') : nothing}</p>
    ${renderExplanation(session.lesson)}
  </section>`
}

function renderDistribution({ options, counts, outcome }: Question, t: Translator): TemplateResult {
  const all = counts.reduce((sum, count) => sum + count, 0)
  return html`<p class="quiet">${t('What the class predicted')}</p>
    <dl class="counts">${options.map(
      (option, index) => html`<dt class=${index === outcome ? 'right' : nothing}>${option}
        ${index === outcome ? html`<strong class="happened">✓ ${t('Correct answer')}</strong>` : nothing}</dt>
      <dd><span class="bar" aria-hidden="true">${barOf(all === 0 ? 0 : (counts[index] ?? 0) / all)}</span>
        <span class="number">${counts[index] ?? 0}</span></dd>`,
    )}</dl>`
}
