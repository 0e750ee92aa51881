// A student's own node in a class's run: a card with its role, question and actions, and its internals folded away.
// It is read from this device, so it needs no recording of the run and stays current while the instructor is away.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../engine/core/ids.ts'
import { displayNamesOf } from '../../lab/display-names.ts'
import type { Answer } from '../../lab/exercise.ts'
import { performMainAction, type RequestAction, targetsOf } from '../../lab/interactive/perform-main-action.ts'
import type { JudgedAnswer, PosedQuestion } from '../../lab/interactive/play-the-node.ts'
import { classmatesOf, ownClientNameOf, type SentRequest } from '../../lab/interactive/send-request.ts'
import { LocalizedFormatter, withNodeNames } from '../../lab/localized-formatter.ts'
import { formatFields, type LabTexts, translatedEvidence } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import type { ClassCluster } from '../../services/classroom/class-cluster.ts'
import type { NodePlayer } from '../../services/classroom/node-player.ts'
import {
  botActionsOf,
  ownActionsOf,
  type ReceivedMessage,
  recentEventsOf,
  recentMessagesOf,
} from '../../services/classroom/own-node-activity.ts'
import type { RunSummary } from '../../services/classroom/run-summary.ts'
import { describeOutcome } from '../lab/faults/request-outcomes.ts'
import { classNamesOf } from '../lab/node-owners.ts'
import { ProtocolNodeView, type ShownNode } from '../lab/node-state/protocol-node-view.ts'
import { renderStateTree, stateTreeStyles } from '../lab/node-state/state-tree.ts'
import { renderTimers, timerListStyles } from '../lab/node-state/timer-list.ts'
import { questionStyles, renderFeedback, renderQuestion } from '../lab/panels/question-view.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { clientStyles, renderClient } from './client-view.ts'
import { nextTimerText } from './play-progress-view.ts'
import { statusMessages } from './run-summary-view.ts'
import { renderRunWallet } from './wallet-view.ts'

/** Timers count down between events, so the element redraws at a fixed rate. */
const redrawIntervalMs = 250

export class SwarmOwnNode extends LitElement {
  static override readonly styles = [
    baseStyles,
    stateTreeStyles,
    timerListStyles,
    questionStyles,
    clientStyles,
    css`
      .card { padding: var(--space-3) var(--space-3) var(--space-1); gap: var(--space-2); border: 1px solid var(--line); border-radius: var(--radius-surface); overflow-wrap: anywhere; }
      .card, section, .play-node { display: grid; grid-template-columns: minmax(0, 1fr); }
      section, .play-node { gap: var(--space-2); }
      .own-node { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 var(--space-3); }
      h2 { font-size: var(--text); }
      .role { font-size: var(--large); font-weight: 700; color: var(--accent); }
      .status { margin-inline-start: auto; }
      .traitor { padding-inline-start: var(--space-2); border-inline-start: 4px solid var(--vermillion); }
      .activity { min-block-size: 3lh; }
      .activity li + li { color: var(--quiet); }
      .inside > div { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); padding-block-end: var(--space-2); }
      h3, .small { font-size: var(--small); }
      .play-node { padding: var(--space-2) var(--space-3) var(--space-3); border: 2px solid var(--accent); border-radius: var(--radius-surface); }
      .play-node header, .messages summary > span { display: flex; align-items: baseline; justify-content: space-between; gap: var(--space-2); }
      .previous { border-block-end: 1px solid var(--line); }
      .previous p { margin-block-end: var(--space-2); }
      .actions { display: flex; flex-wrap: wrap; gap: var(--space-2); }
      .actions button { flex: 1 1 auto; min-block-size: 2.75rem; border-color: var(--field); font-weight: 600; }
      .with-classmate { display: flex; flex: 1 1 100%; gap: var(--space-2); }
      .with-classmate label { display: flex; flex: 1 1 0; align-items: center; gap: var(--space-2); min-inline-size: 0; white-space: nowrap; }
      .with-classmate select { flex: 1; inline-size: 0; min-block-size: 2.75rem; padding-inline: var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-control); background: var(--ground); text-overflow: ellipsis; }
      .with-classmate button { flex: 0 1 auto; }
      .actions [aria-disabled='true'] { border-style: dashed; color: var(--quiet); cursor: default; }
      .outcome:empty, .violations:not(:has(p)) { position: absolute; }
      summary:not(.tree *) { min-block-size: 2.25rem; align-content: center; cursor: pointer; }
      /* A blockchain's state would otherwise push the rest of the page far down. */
      .fields { max-block-size: 50svh; overflow-y: auto; }
      .messages li { border-block-end: 1px solid var(--line); }
      .messages summary > span { display: inline-flex; inline-size: calc(100% - var(--space-4)); }
      .messages .age { flex: none; }
      .messages p { padding-block-end: var(--space-2); }
    `,
  ]
  static override readonly properties = {
    run: { attribute: false },
    summary: { attribute: false },
    labTexts: { attribute: false },
    t: { attribute: false },
  }

  /** The run in which this student has a node. Another run needs a new element. */
  declare run: ClassCluster
  /** Only the page that records the run knows whether a property is violated. */
  declare summary: RunSummary | null
  declare labTexts: LabTexts
  declare t: Translator
  readonly #protocolView = new ProtocolNodeView(this)
  #redrawing: ReturnType<typeof setInterval> | undefined
  #unnamed: { readonly labTexts: LabTexts; readonly formatter: LocalizedFormatter } | null = null
  #classmate: PeerId | undefined
  #latestRequests: readonly SentRequest[] = []

  override connectedCallback(): void {
    super.connectedCallback()
    this.#redrawing = setInterval(() => document.hidden || this.requestUpdate(), redrawIntervalMs)
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    clearInterval(this.#redrawing)
  }

  protected override render(): TemplateResult | typeof nothing {
    const { ownNode, localSession: session, player, client, lab } = this.run
    if (ownNode === null) return nothing
    session.goToTime(session.run.nowMs)
    const { t } = this
    const names = classNamesOf(session, t)
    const formatter = this.#formatter.naming(names)
    const { id, status, role, isTraitor, sent, received } = ownNode
    const shown = { session, peer: id, changes: new Set<string>(), t: withNodeNames(t, names), formatter }
    const isAsked = player?.question != null
    // A question is asked in the middle of a step, in which the node may have left the role that its state still shows.
    const heading = isAsked ? t('waiting for you') : role && formatter.role(role)
    const { node } = session.replayedNode(id)
    const description = node === undefined || isAsked ? null : lab.onRealPeers?.describeNode?.(node, id)
    return html`<section class="card" aria-labelledby="title">
      <header class="own-node">
        <h2 id="title">${t('Your node')}</h2>
        ${heading === null ? nothing : html`<span class="role">${heading}</span>`}
        <b class="status small">${t(statusMessages[status])}</b>
      </header>
      ${isTraitor ? html`<p class="traitor" role="status"><b>${t('You are a traitor.')}</b> ${t('Your node is Byzantine: it alters or withholds its messages by itself.')}</p>` : nothing}
      ${description ? html`<p class="description">${formatter.t(description)}</p>` : nothing}
      ${player === null || isTraitor ? nothing : this.#renderPlayer(player, shown)}
      ${lab.onRealPeers?.ownCode === undefined ? nothing : this.#renderViolations(id, formatter)}
      ${client === null ? nothing : renderClient(client, shown, () => this.requestUpdate())}
      ${this.#renderActions(shown, isAsked)} ${renderRunWallet(this.run, t, { isCompact: true })}
      ${isAsked ? nothing : renderActivity(shown)}
      <details class="inside" @toggle=${() => this.requestUpdate()}><summary class="small">${t('Inside your node')}</summary>
        ${
          this.#isInsideOpen
            ? html`<div><p class="counts quiet small number">${t('Messages: {sent} sent, {received} received', { sent, received })}</p>
                ${renderMessages(shown)} ${this.#renderState(shown)}</div>`
            : nothing
        }
      </details>
    </section>`
  }

  /** A phone should not redraw a large state that nobody is looking at. */
  get #isInsideOpen(): boolean {
    return this.renderRoot.querySelector('.inside[open]') !== null
  }

  /** A formatter is expensive to build, so it is kept until the language changes. */
  get #formatter(): LocalizedFormatter {
    const { labTexts, run } = this
    if (this.#unnamed?.labTexts !== labTexts)
      this.#unnamed = { labTexts, formatter: new LocalizedFormatter(displayNamesOf(run.lab), labTexts.t) }
    return this.#unnamed.formatter
  }

  /** Questions arrive at any time, so each one is announced instead of taking the focus. */
  #renderPlayer(player: NodePlayer, { session, peer, formatter }: ShownNode): TemplateResult {
    const { t } = this
    const { question, answers } = player
    const labTexts = { ...this.labTexts, t: formatter.t }
    const [latest, right] = [answers.at(-1), answers.filter(({ isCorrect }) => isCorrect).length]
    const countdown = question === null ? nextTimerText(session, [peer], this.run.uneventfulTimers, formatter, t) : null
    const ask = (asked: PosedQuestion) =>
      keyed(
        asked,
        renderQuestion(asked, labTexts, answer => this.#answer(player, asked, answer)),
      )
    return html`<div class="play-node" role="region" tabindex="-1" aria-labelledby="play">
      <header><h3 id="play">${t('Play the node')}</h3>
        <span class="quiet small number">${latest && t('{right} of {count} correct', { right, count: answers.length })}</span></header>
      <div class="result" role="status">${latest && (question === null ? renderFeedback(latest, labTexts, t) : renderPreviousAnswer(latest, labTexts, t))}</div>
      <div aria-live="polite">${question === null ? html`<p class="quiet">${player.isHandedBack ? t('The instructor has handed your node back to the protocol.') : t('Your node has nothing to decide right now.')}</p>` : ask(question)}</div>
      ${countdown === null ? nothing : html`<p role="timer">${countdown}</p>`}
      ${this.#renderViolations(peer, formatter)}
    </div>`
  }

  /** For a student who is responsible for what their node does, by hand or through their code. */
  #renderViolations(peer: PeerId, formatter: LocalizedFormatter): TemplateResult {
    const { t, summary } = this
    const violated = (summary?.properties ?? []).filter(({ verdict }) => verdict === 'violated')
    const titles = new Map(Object.entries(this.labTexts.propertyTitles))
    const renderViolation = ({ id, node }: RunSummary['properties'][number]) => {
      const property = titles.get(id) ?? id
      const isKnown = node !== null && this.run.cluster.members.includes(node)
      return html`<p class="wrong"><b>${t('{property} violated', { property })}</b>
        ${node === peer ? t('It happened at your node.') : isKnown ? t('It happened at another node: {node}.', { node: formatter.node(node) }) : nothing}</p>`
    }
    return html`<div class="result violations" aria-live="polite">${violated.map(renderViolation)}</div>`
  }

  #answer(player: NodePlayer, question: PosedQuestion, answer: Answer): void {
    player.answer(question, answer)
    // The button is about to disappear, and would take the focus with it.
    this.renderRoot.querySelector<HTMLElement>('.play-node')?.focus({ preventScroll: true })
    this.requestUpdate()
  }

  /**
   * An action that the node cannot take stays in place and focusable, because a role can change at any moment. It gives
   * way only to a question.
   */
  #renderActions(shown: ShownNode, isAsked: boolean): TemplateResult | typeof nothing {
    const { session, t, formatter } = shown
    const actions = [
      ...ownActionsOf(session).map(action => ({ action, label: formatter.t(action.label) })),
      ...botActionsOf(session).map(({ action, bot }) => ({
        action,
        label: this.t('{action} on your bot {bot}', { action: formatter.t(action.label), bot }),
      })),
    ].map(button => ({ ...button, isPossible: targetsOf(button.action, session).length > 0 }))
    if (actions.length === 0) return nothing
    const outcomes = this.#latestRequests.map(sent => {
      const outcome = describeOutcome(sent, shown)
      // "Waiting for Ann to respond" would read oddly on Ann's own screen.
      return outcome?.type === 'waiting' ? t('Waiting for the response…') : outcome?.sentence
    })
    const renderAction = ({ action, label, isPossible }: (typeof actions)[number]) => {
      const button = html`<button type="button" aria-disabled=${!isPossible} @click=${() => this.#perform(action)}>${label}</button>`
      return action.classmateLabel === undefined
        ? button
        : html`<div class="with-classmate">${this.#renderClassmates(formatter.t(action.classmateLabel), shown)}${button}</div>`
    }
    return html`<section>
      <div class="actions" role="group" aria-label=${t('Actions')}>${actions.map(one => (isAsked && !one.isPossible ? nothing : renderAction(one)))}</div>
      ${isAsked || actions.some(({ isPossible }) => isPossible) ? nothing : html`<p class="quiet small">${t('Your node cannot do this in its current role or state.')}</p>`}
      <p class="outcome" role="status">${outcomes.join(' ') || nothing}</p>
    </section>`
  }

  #renderClassmates(label: string, { session, formatter }: ShownNode): TemplateResult {
    const classmates = classmatesOf(session)
    if (!classmates.includes(this.#classmate!)) this.#classmate = classmates[0]
    const choose = ({ target }: Event) => (this.#classmate = (target as HTMLSelectElement).value as PeerId)
    const option = (id: PeerId) =>
      html`<option value=${id} .selected=${id === this.#classmate}>${formatter.node(id)}</option>`
    return html`<label>${label} <select @change=${choose}>${repeat(classmates, id => id, option)}</select></label>`
  }

  #perform(action: RequestAction): void {
    const { localSession: session } = this.run
    const [user, classmate] = [ownClientNameOf(session)!, this.#classmate]
    // Only fault actions restart a run.
    const result = performMainAction(action, { session, user, classmate, restartLive: () => {} })
    if (typeof result !== 'boolean') this.#latestRequests = result
    this.requestUpdate()
  }

  /** A lab's own view is the better overview, so it folds the raw fields away. */
  #renderState(shown: ShownNode): TemplateResult {
    const { session, peer, t } = shown
    const { node, status } = session.replayedNode(peer)
    if (node === undefined)
      return html`<p class="quiet">${status === 'down' ? t('This node is down. Only its saved state remains.') : nothing}</p>`
    const tree = html`<div class="fields" role="group" tabindex="0" aria-label=${t('All fields')}>${renderStateTree(node, shown)}</div>`
    return html`<section class="state" aria-labelledby="state"><h3 id="state">${t('State')}</h3>
      ${session.lab.nodeView === undefined ? tree : html`<div>${this.#protocolView.render(shown)}<details><summary class="small">${t('All fields')}</summary>${tree}</details></div>`}
      <details><summary class="small">${t('Timers')}</summary>${renderTimers(shown)}</details>
    </section>`
  }
}

/** Folded away and labeled, so that it cannot be mistaken for feedback on the question that is waiting. */
function renderPreviousAnswer(judged: JudgedAnswer, labTexts: LabTexts, t: Translator): TemplateResult {
  const verdict = judged.isCorrect ? t('Your previous answer was correct') : t('Your previous answer was incorrect')
  return html`${keyed(
    judged,
    html`<details class="previous small"><summary>${verdict}</summary>
      <p class="quiet">${translatedEvidence(labTexts, judged.question.prompt)}</p>${renderFeedback(judged, labTexts, t)}</details>`,
  )}`
}

/** Tells even a student whose role has no action what their node is doing. It changes too often to be announced. */
function renderActivity({ session, peer, t, formatter }: ShownNode): TemplateResult {
  const sentences = recentEventsOf(session, peer).map(event =>
    formatFields(formatter.t, session.lab.eventTexts![event.type]!, { node: peer, ...event }, formatter.value),
  )
  const [latest] = sentences.length === 0 ? recentMessagesOf(session, peer) : []
  const idle = latest
    ? t('Your node has received {message} from {sender}.', {
        message: formatter.name(latest.message.type),
        sender: latest.from,
      })
    : t('Your node has not handled any messages yet.')
  return html`<ul class="activity small" aria-label=${t('What your node has done')}>
    ${(sentences.length === 0 ? [idle] : [...new Set(sentences)]).map(sentence => html`<li>${sentence.replace(/[{}]/g, '')}</li>`)}
  </ul>`
}

function renderMessages({ session, peer, t, formatter }: ShownNode): TemplateResult {
  const messages = recentMessagesOf(session, peer)
  const row = ({ from, message, atMs }: ReceivedMessage) => html`<li><details>
    <summary><span><span>${t('{message} from {sender}', { message: formatter.name(message.type), sender: from })}</span>
      <span class="age quiet small number">${t('{seconds, plural, =0 {now} other {{seconds} s ago}}', { seconds: Math.max(0, Math.floor((session.atMs - atMs) / 1000)) })}</span></span></summary>
    <p class="small">${formatter.variant(message)}</p>
  </details></li>`
  return html`<section class="messages" aria-labelledby="messages"><h3 id="messages">${t('Incoming messages')}</h3>
    ${messages.length === 0 ? html`<p class="quiet">${t('Your node has not handled any messages yet.')}</p>` : html`<ul>${repeat(messages, ({ key }) => key, row)}</ul>`}
  </section>`
}
