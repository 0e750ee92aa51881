// The console's panel for leaving the plan, and the conversion of what the class is looking at into a step.

import { html, nothing, type TemplateResult } from 'lit'
import { utf8Length } from '../../engine/core/bytes.ts'
import { assignmentLabPrefix, classAssignments, labTitleOf, labTopics } from '../../lab/catalog.ts'
import { hasLabLoader } from '../../lab/registered-labs.ts'
import type { Translator } from '../../locales/translator.ts'
import { randomId } from '../../network/base/identity/random-id.ts'
import { activityKinds } from '../../services/activities/catalog.ts'
import { voteOptions } from '../../services/activities/vote/vote-options.ts'
import { classActivityKinds, defaultClassSettings } from '../../services/classroom/class-activity.ts'
import { groupSizeMax, groupSizeMin } from '../../services/classroom/groups.ts'
import {
  currentQuestionOf,
  type Lesson,
  optionBytesMax,
  optionsMax,
  protocolOf,
  questionBytesMax,
} from '../../services/classroom/lesson.ts'
import { type LabSubject, type PlanStep, stepSourceOf } from '../../services/classroom/lesson-plan.ts'
import { type LessonPlayer, ownCodeSubjectOf } from '../../services/classroom/lesson-player.ts'
import { activityTitleOf, challengeTitleOf, runningTitleOf } from './class-words.ts'

/** A UTF-8 character takes up to four bytes. */
const questionLengthMax = Math.floor(questionBytesMax / 4)

export const labSubjectOf = (
  protocol: string,
  state: string | null = null,
  beside: string | null = null,
): LabSubject => ({
  type: 'lab',
  protocol,
  attributes: { scenario: null, seed: null, nodes: null, mutant: null, options: null },
  moment: null,
  state,
  beside,
})

/** `done` is called once the instructor has chosen something. */
export function renderImprovisePanel(player: LessonPlayer, t: Translator, done: () => void): TemplateResult {
  const show = (subject: NonNullable<PlanStep['subject']>) => {
    void player.improvise(subject)
    done()
  }
  const showLab = (event: SubmitEvent) => {
    event.preventDefault()
    show(labSubjectOf(String(new FormData(event.target as HTMLFormElement).get('lab'))))
  }
  const topics = labTopics.map(
    ({ title, labs }) =>
      html`<optgroup label=${t(title)}>${labs.map(name => html`<option value=${name}>${t(labTitleOf(name))}</option>`)}</optgroup>`,
  )
  const activities = classActivityKinds.map(kind => {
    const subject = {
      type: 'activity',
      settings: defaultClassSettings(kind),
      fault: null,
      actions: [],
      firstStep: 0,
    } as const
    return html`<button type="button" @click=${() => show(subject)}>${activityTitleOf(kind, t)}</button>`
  })
  const challenges = activityKinds.map(
    kind =>
      html`<button type="button" aria-label=${challengeTitleOf(kind, t)} @click=${() => show({ type: 'challenge', kind, game: null })}>${activityTitleOf(kind, t)}</button>`,
  )
  const assignments = classAssignments
    .map(name => assignmentLabPrefix + name)
    .filter(hasLabLoader)
    .map(lab => html`<button type="button" @click=${() => show(ownCodeSubjectOf(lab))}>${t(labTitleOf(lab))}</button>`)
  return html`<div class="commands" role="group" aria-labelledby="challenges"><h3 id="challenges">${t('Challenge')}</h3>${challenges}</div>
    <div class="commands" role="group" aria-labelledby="activities"><h3 id="activities">${t('Activity')}</h3>${activities}</div>
    ${assignments.length === 0 ? nothing : html`<div class="commands" role="group" aria-labelledby="assignments"><h3 id="assignments">${t('Students’ code')}</h3>${assignments}</div>`}
    <form class="lab-choice" @submit=${showLab}><label>${t('Lab')}<select name="lab">${topics}</select></label><button>${t('Show the lab')}</button></form>
    ${renderQuestionForm(player, t, done)}`
}

function renderQuestionForm(player: LessonPlayer, t: Translator, done: () => void): TemplateResult {
  const ask = (event: SubmitEvent) => {
    event.preventDefault()
    const form = event.target as HTMLFormElement
    const field = (name: string) => String(new FormData(form).get(name) ?? '').trim()
    const named = voteOptions(field('options'), field('question'))
    optionsFieldOf(form).setCustomValidity(optionsError(named, t))
    if (!form.reportValidity()) return
    player.ask({ id: randomId(), text: field('question'), options: named.length < 2 ? [t('Yes'), t('No')] : named })
    done()
  }
  const clearError = (event: Event) => optionsFieldOf(event.currentTarget as HTMLFormElement).setCustomValidity('')
  return html`<form @submit=${ask} @input=${clearError}>
    <label>${t('Question')}<input name="question" required pattern=".*\\S.*" maxlength=${questionLengthMax} autocomplete="off" /></label>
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

/** The source of a step that shows what the class is looking at. Null if that is neither a question, a lab nor an activity. */
export function stepSourceOfView(lesson: Lesson, t: Translator): string | null {
  const { shown } = lesson
  const question = currentQuestionOf(lesson)
  const subjectTitle = runningTitleOf(lesson, t) ?? (shown && t(labTitleOf(protocolOf(shown))))
  const title = question?.text ?? subjectTitle
  return title ? stepSourceOf(title, subjectOfView(lesson), question?.options, question?.outcome) : null
}

function subjectOfView({ activity, challenge, shown, sides }: Lesson): PlanStep['subject'] {
  if (challenge !== null)
    return { type: 'challenge', kind: challenge.kind, game: challenge.hasSequel ? null : challenge.game }
  if (activity !== null) {
    const fault = sides.length > 0 ? 'partition' : activity.crashed.length > 0 ? 'crash' : null
    return { type: 'activity', settings: activity.settings, fault, actions: [], firstStep: 0 }
  }
  if (shown?.type !== 'live') return shown && labSubjectOf(protocolOf(shown), shown.link, shown.beside)
  if (shown.groups[0] === undefined) return ownCodeSubjectOf(shown.attributes.protocol)
  const { nodes, hosts } = shown.groups[0]
  const size = Math.min(groupSizeMax, Math.max(groupSizeMin, Number(nodes ?? hosts.length)))
  const [isSplit, count] = [shown.groups.length > 1, nodes === null ? null : Number(nodes)]
  return {
    type: 'devices',
    attributes: shown.attributes,
    nodes: isSplit ? null : count,
    groupSize: isSplit ? size : null,
    fault: null,
    firstStep: 0,
  }
}
