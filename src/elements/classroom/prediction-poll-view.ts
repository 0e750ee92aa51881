// Renders prediction polls: the instructor's question form, a student's ballot and the results, which stay hidden until
// the instructor reveals them.

import { html, nothing, type TemplateResult } from 'lit'
import { utf8Length } from '../../engine/core/bytes.ts'
import type { Translator } from '../../locales/translator.ts'
import { randomId } from '../../network/identity/random-id.ts'
import { countPredictions } from '../../services/classroom/class-report.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'
import { isSplit } from '../../services/classroom/groups.ts'
import {
  currentQuestionOf,
  optionBytesMax,
  optionsMax,
  type Question,
  questionBytesMax,
  questionsMax,
} from '../../services/classroom/lesson.ts'
import { barOf } from '../activities/vote/result-view.ts'
import { voteOptions } from '../activities/vote/vote-options.ts'

/** A UTF-8 character takes up to four bytes. */
const questionLengthMax = Math.floor(questionBytesMax / 4)

/** Renders the instructor's side of the poll. */
export function renderPredictions(session: ClassSession, studentCount: number, t: Translator): TemplateResult {
  const question = currentQuestionOf(session.lesson)
  if (question === null) return renderQuestionForm(session, t)
  return html`<p class="question">${question.text}</p>${renderPoll(question, session, studentCount, t)}`
}

/** The options or the results, followed by the instructor's next step. */
function renderPoll(question: Question, session: ClassSession, studentCount: number, t: Translator): TemplateResult {
  const { options, phase } = question
  const change = (changed: Partial<Question>) => changeQuestion(session, { ...question, ...changed })
  // Counted at the click, because predictions may have arrived since the page was drawn.
  const showCounts = () => change({ phase: 'counted', counts: countPredictions(question, session.predictions) })
  if (phase === 'open')
    return html`${renderOpenQuestion(question, session, studentCount, t)}
      <button type="button" class="primary" @click=${showCounts}>${t('Show the predictions')}</button>`
  return html`${renderDistribution(question, t)}
    <label>${t('What happened?')}
      <select @change=${(event: Event) => change({ outcome: Number((event.target as HTMLSelectElement).value) })}>
        <option value="" disabled .selected=${question.outcome === null}></option>
        ${options.map((option, index) => html`<option value=${index} .selected=${question.outcome === index}>${option}</option>`)}
      </select></label>
    <button type="button" @click=${() => change({ phase: 'closed' })}>${t('Continue')}</button>`
}

/** Renders the current question for the projector. */
export function renderProjectedQuestion(
  session: ClassSession,
  studentCount: number,
  t: Translator,
): TemplateResult | typeof nothing {
  const question = currentQuestionOf(session.lesson)
  if (question === null) return nothing
  return html`<section class="ballot"><h3>${question.text}</h3>
    ${renderPoll(question, session, studentCount, t)}</section>`
}

const renderOpenQuestion = (
  { options }: Question,
  session: ClassSession,
  students: number,
  t: Translator,
): TemplateResult =>
  html`<ul class="options">${options.map(option => html`<li>${option}</li>`)}</ul>
    <p role="status">${t('{predictions} of {students} have predicted.', { predictions: session.predictions.size, students })}</p>`

export function renderQuestionForm(session: ClassSession, t: Translator): TemplateResult {
  const ask = (event: SubmitEvent) => {
    event.preventDefault()
    const form = event.target as HTMLFormElement
    const field = (name: string) => String(new FormData(form).get(name) ?? '').trim()
    const named = voteOptions(field('options'), field('question'))
    optionsFieldOf(form).setCustomValidity(optionsError(named, t))
    if (!form.reportValidity()) return
    const options = named.length < 2 ? [t('Yes'), t('No')] : named
    changeQuestion(session, {
      id: randomId(),
      text: field('question'),
      options,
      phase: 'open',
      counts: [],
      outcome: null,
    })
    form.reset()
  }
  const clearError = (event: Event) => optionsFieldOf(event.currentTarget as HTMLFormElement).setCustomValidity('')
  return html`<form @submit=${ask} @input=${clearError}>
    <label>${t('Question')}<input name="question" required maxlength=${questionLengthMax} autocomplete="off" /></label>
    <label>${t('Options')}<input name="options" autocomplete="off" aria-describedby="options-hint" /></label>
    <p class="quiet small" id="options-hint">${t('Separate options with commas, or leave this empty for Yes and No.')}</p>
    <button>${t('Ask the class')}</button>
  </form>`
}

const optionsFieldOf = (form: HTMLFormElement) => form.elements.namedItem('options') as HTMLInputElement

/** Returns an empty string if the options are valid. */
function optionsError(options: readonly string[], t: Translator): string {
  if (options.length > optionsMax) return t('A question can have {max} options at most.', { max: optionsMax })
  const tooLong = options.find(option => utf8Length(option) > optionBytesMax)
  return tooLong === undefined ? '' : t('Shorten this option: “{option}”', { option: tooLong })
}

/** Replaces the question, or adds a new one. */
function changeQuestion(session: ClassSession, question: Question): void {
  const others = session.lesson.questions.filter(({ id }) => id !== question.id)
  session.change({ questions: [...others, question].slice(-questionsMax) })
}

/** Renders a student's side of the poll. */
export function renderBallot(session: ClassSession, t: Translator): TemplateResult | typeof nothing {
  const question = currentQuestionOf(session.lesson)
  if (question === null) return nothing
  const { text, options, phase } = question
  const own = session.ownPrediction
  // Groups need the screen for their run, but the instructor may still mark what happened.
  if (phase === 'counted' && isSplit(session.lesson))
    return html`<details class="past-poll"><summary>${t('Earlier prediction: {question}', { question: text })}</summary>
      ${renderDistribution(question, t)}
      ${own === null ? nothing : html`<p>${t('You predicted: {option}.', { option: options[own] ?? '' })}</p>`}</details>`
  return html`<section class="ballot" aria-labelledby="question">
    <h3 id="question">${text}</h3>
    ${
      phase === 'counted'
        ? renderDistribution(question, t)
        : html`<p class="quiet">${t('What do you predict?')}</p>
        <div class="choices">${options.map(
          (option, index) =>
            html`<button type="button" aria-pressed=${index === own} @click=${() => session.predict(index)}>${option}</button>`,
        )}</div>`
    }
    <p role="status">${own === null ? nothing : phase === 'counted' ? t('You predicted: {option}.', { option: options[own] ?? '' }) : t('You predict: {option}. You can change it until the predictions are shown.', { option: options[own] ?? '' })}
      ${phase === 'open' && session.isPredictionPending && session.instructor === null ? t('It will be sent when the instructor is back.') : nothing}</p>
  </section>`
}

function renderDistribution({ options, counts, outcome }: Question, t: Translator): TemplateResult {
  const all = counts.reduce((sum, count) => sum + count, 0)
  return html`<p class="quiet">${t('What the class predicted')}</p>
    <dl class="counts">${options.map(
      (option, index) => html`<dt>${option}
        ${index === outcome ? html`<strong class="happened">✓ ${t('This happened')}</strong>` : nothing}</dt>
      <dd><span class="bar" aria-hidden="true">${barOf(all === 0 ? 0 : (counts[index] ?? 0) / all)}</span>
        <span class="number">${counts[index] ?? 0}</span></dd>`,
    )}</dl>`
}
