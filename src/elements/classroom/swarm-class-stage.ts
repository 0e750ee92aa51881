// What the class sees on the projector. The console shows the same element in its middle column. The lab comes in the slot.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { labTitleOf } from '../../lab/catalog.ts'
import type { Translator } from '../../locales/translator.ts'
import { formatCode } from '../../network/room/roster/owner-key.ts'
import { groupsOf } from '../../services/classroom/groups.ts'
import { currentQuestionOf, isAwaitingCode, isInLobby, protocolOf } from '../../services/classroom/lesson.ts'
import type { StageCommand, StageState } from '../../services/classroom/projector-link.ts'
import { loadElement } from '../element-loaders.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { runningTitleOf } from './class-words.ts'
import { lobbyStyles, renderCodeLobby, renderLobby } from './lobby-view.ts'
import { markdown, markdownStyles } from './markdown.ts'
import { pollStyles, renderProjectedQuestion } from './prediction-poll-view.ts'
import { classroomStyles } from './styles.ts'

/** More groups are chosen from a list. */
const groupButtonsMax = 8
const namedMembersMax = 7

const styles = css`
  :host { container-type: size; }
  .stage { display: flex; flex-direction: column; gap: var(--space-2); block-size: 100%; padding: var(--space-2) var(--space-3); }
  h2 { font-size: var(--title); line-height: 1.15; letter-spacing: -0.02em; overflow-wrap: anywhere; }
  .text { flex: none; max-block-size: 30%; overflow-y: auto; line-height: 1.35; }
  .body { flex: 1; display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr); gap: var(--space-2) var(--space-4); min-block-size: 0; }
  .body[hidden] { display: none; }
  .body > .ballot { overflow-y: auto; }
  .subject { display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr); }
  .has-subject .body:has(.ballot) { grid-template: fit-content(55%) minmax(0, 1fr) / minmax(0, 1fr); }
  .has-subject .options { grid-template-columns: repeat(auto-fit, minmax(9em, 1fr)); }
  .has-subject .ballot { gap: var(--space-2); }
  .stage:not(.has-subject) { padding: var(--space-4) max(var(--space-4), 50cqi - 24em) var(--space-2); }
  .stage:not(.has-subject) :is(.text, .ballot) { max-block-size: 70%; margin-block-start: var(--space-2); font-size: var(--large); }
  .stage:not(.has-subject) .ballot { max-block-size: none; }
  .stage:not(.has-subject) .subject { display: none; }
  .stage.in-lobby { padding: var(--space-2) var(--space-3); }
  .groups, footer { display: flex; flex-wrap: wrap; gap: var(--space-1) var(--space-2); align-items: center; font-size: var(--small); }
  .groups select { inline-size: auto; }
  :is(.groups, footer) :is(button, select) { min-block-size: 2rem; padding-inline: var(--space-2); font-weight: 400; }
  .groups [aria-pressed='true'] { border-color: var(--ink); background: var(--ink) !important; color: var(--ground); font-weight: 600; }
  footer { font-size: calc(var(--small) / var(--scale)); }
  footer button { border-color: var(--line); color: var(--quiet); }
  .has-challenge :is(.groups, footer, .join) { font-size: var(--text); }
  .join { margin-inline-end: auto; font-size: var(--small); }
  .join b { font: 700 var(--text) var(--mono); }
  @container (inline-size >= 52em) {
    .has-subject .body:has(.ballot) { grid-template: minmax(0, 1fr) / minmax(0, 1fr) minmax(0, 2fr); }
    .has-subject .options { grid-template-columns: none; }
  }
`

export class SwarmClassStage extends LitElement {
  static override readonly styles = [baseStyles, classroomStyles, markdownStyles, pollStyles, lobbyStyles, styles]
  static override readonly properties = {
    state: { attribute: false },
    t: { attribute: false },
    isProjected: { attribute: false },
  }

  declare state: StageState
  declare t: Translator
  /** Without the console around it, the stage shows the class code and a few controls. */
  declare isProjected: boolean
  declare command: (command: StageCommand) => void

  protected override render(): TemplateResult {
    const { state, t } = this
    const { lesson } = state
    const { step, challenge, shown } = lesson
    const hasLobby = state.isLobbyOpen || isInLobby(lesson)
    const subjectTitle = runningTitleOf(lesson, t) ?? (shown && t(labTitleOf(protocolOf(shown))))
    const title = hasLobby ? step.lesson : step.title || subjectTitle
    const counts = { predictions: state.predictionCount, students: state.voterCount }
    const text = challenge === null || challenge.phase === 'rules' ? step.text : ''
    return html`<div class="stage ${hasLobby ? 'in-lobby' : subjectTitle ? 'has-subject' : ''} ${challenge ? 'has-challenge' : ''}">
      ${title ? html`<h2>${title}</h2>` : nothing}
      ${hasLobby ? renderLobby(state, t) : [text === '' ? nothing : html`<div class="text">${markdown(text)}</div>`, challenge ? nothing : this.#renderGroups()]}
      <div class="body" ?hidden=${hasLobby}>${renderProjectedQuestion(lesson, counts, t)}
        <div class="subject">${this.#renderSubject()}</div>
      </div>
      ${this.isProjected ? this.#renderFooter(hasLobby) : nothing}
    </div>`
  }

  #renderSubject(): unknown {
    const { state, t } = this
    const { activity, challenge } = state.lesson
    if (isAwaitingCode(state.lesson)) return renderCodeLobby(state, t)
    if (challenge !== null) {
      void loadElement('swarm-class-challenge')
      return keyed(
        challenge.kind,
        html`<swarm-class-challenge .stage=${state} .command=${this.command} .t=${t}>${this.#renderGroups()}</swarm-class-challenge>`,
      )
    }
    if (activity === null) return html`<slot></slot>`
    void loadElement('swarm-class-activity')
    return keyed(
      `${activity.runId} ${activity.projected}`,
      html`<swarm-class-activity .stage=${state} .t=${t}></swarm-class-activity>`,
    )
  }

  #renderGroups(): TemplateResult | typeof nothing {
    const [{ t }, { lesson, students }] = [this, this.state]
    const { shown } = lesson
    const running = lesson.activity ?? lesson.challenge
    const groups = running?.groups ?? groupsOf(lesson).map(({ hosts }) => hosts)
    const projected = running?.projected ?? (shown?.type === 'live' ? shown.projected : 0)
    if (groups.length < 2) return nothing
    const members = students.filter(({ id, isPresent }) => isPresent && groups[projected]?.includes(id))
    const labels = groups.map((_, index) => t('Group {number}', { number: index + 1 }))
    const project = (index: number) => this.command({ type: 'project', index })
    const choose = ({ target }: Event) => project((target as HTMLSelectElement).selectedIndex)
    return html`<div class="groups" slot="groups" role="group" aria-label=${t('Groups')}>
      ${
        groups.length > groupButtonsMax
          ? html`<select aria-label=${t('Projected group')} @change=${choose}>${labels.map((label, index) => html`<option .selected=${index === projected}>${label}</option>`)}</select>`
          : labels.map(
              (label, index) =>
                html`<button type="button" aria-pressed=${index === projected} @click=${() => project(index)}>${label}</button>`,
            )
      }
      <span class="group-name">${members.length > namedMembersMax ? nothing : new Intl.ListFormat(t.language).format(members.map(({ name }) => name))}</span>
    </div>`
  }

  #renderFooter(hasLobby: boolean): TemplateResult {
    const [{ t }, { lesson, address, classCode }] = [this, this.state]
    const button = (command: StageCommand, label: string) =>
      html`<button type="button" @click=${() => this.command(command)}>${label}</button>`
    const isOpen = currentQuestionOf(lesson)?.phase === 'open'
    return html`<footer>
      <span class="join">${hasLobby ? nothing : html`${address} · <b>${formatCode(classCode)}</b>`}</span>
      ${isInLobby(lesson) ? nothing : button('toggleLobby', hasLobby ? t('Hide the class code') : t('Show the class code'))}
      <slot name="tools"></slot>
      ${lesson.activity === null ? nothing : button('restart', t('Clear and restart'))}
      ${button('back', t('Back'))} ${button('next', isOpen ? t('Show the predictions') : t('Next'))}
    </footer>`
  }
}
