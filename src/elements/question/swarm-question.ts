// The <swarm-question> element. It only reads its light DOM, which may belong to a framework.

import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import { isRecord } from '../../engine/core/schema.ts'
import type { SavedValues } from '../../storage/saved-values.ts'
import { isElementName, loadElement } from '../element-loaders.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { LocalizeController } from '../shared/localize-controller.ts'
import { ancestorsOf, slideSelector } from '../shared/surroundings.ts'
import { textAttribute } from '../shared/text-attribute.ts'
import { type Answer, reportProgress } from './events.ts'
import { findMistake, findUnknownField, keyOfChoice, labEvents, type Widget } from './find-mistake.ts'
import { choicesMatching, isOutcome, isWithin, type Outcome, parseNumber, parseTypedNumber } from './grading.ts'
import { questionStyles } from './question-styles.ts'
import type { SavedAnswer } from './saved-answers.ts'
import { SwarmChoice } from './swarm-choice.ts'

type Stage =
  | { readonly type: 'open'; readonly hint?: string }
  | {
      readonly type: 'waiting'
      readonly listening: AbortController
      readonly isOverdue?: boolean
      readonly hasResult?: boolean
    }
  | { readonly type: 'checked'; readonly outcome?: Outcome }

/** A formula renderer repeats its text in a hidden copy and in an annotation. */
const notInPrompt = 'swarm-choice, [slot], script, style, [aria-hidden=true], annotation'

/** Some results follow their command by a few seconds, and others never come in the widget's current state. */
const overdueMs = 6000

/** The connected questions, from the first to connect, and the pages under which they save their answers. */
const pagesOfQuestions = new Map<SwarmQuestion, string>()

/**
 * Asks the reader to pick a choice, enter a number, or predict a widget's next result.
 *
 * @tag swarm-question
 * @slot - The question, and its `<swarm-choice>` elements if it has any.
 * @slot explanation - Appears once the answer has been checked.
 * @fires swarm-answer - An answer was checked. `detail` is `{ name, answer, isRight }`, and a prediction adds `outcome`.
 * @fires swarm-progress - Follows `swarm-answer`, in the course's format: `{ type: 'answered', title, isRight }`.
 * @fires swarm-error - The markup has a mistake, which `detail.message` describes.
 * @csspart question
 * @csspart result
 */
export class SwarmQuestion extends LitElement {
  static override readonly styles = [baseStyles, questionStyles]
  static override readonly properties = {
    name: textAttribute,
    answer: textAttribute,
    tolerance: textAttribute,
    for: textAttribute,
    event: textAttribute,
    field: textAttribute,
    command: textAttribute,
    value: textAttribute,
    printSolution: { type: Boolean, attribute: 'print-solution' },
    entry: { state: true },
    stage: { state: true },
    commandMistake: { state: true },
  }

  /** Identifies the question in events and saved answers. It must be unique on the page. */
  declare name: string
  /** The correct number, for a question without choices. */
  declare answer: string | number
  /** How far the reader's number may be from the correct one. The default is 0. */
  declare tolerance: string | number
  /** The ID of the widget whose next result the reader predicts. */
  declare for: string
  /** The widget's event that holds the result, such as `lookup` for `swarm-lookup`. */
  declare event: string
  /** The field of the event's `detail` that holds the result. */
  declare field: string
  /** A command, such as `--look-up`, that the widget performs when the reader commits to a prediction. */
  declare command: string
  /** The command's first parameter. `data-NAME` attributes give the others, as on a button. */
  declare value: string
  /** Prints the correct answer and the explanation, even if the reader has not answered. */
  declare printSolution: boolean
  /** The selected choice's key, or the text in the number field. */
  declare entry: string
  declare stage: Stage
  declare commandMistake: string | null

  readonly #localize = new LocalizeController(this)
  readonly #observer = new MutationObserver(() => this.requestUpdate())
  #connection = new AbortController()
  #saved: Promise<SavedValues<SavedAnswer> | null> = Promise.resolve(null)
  /** Until the reader touches it, the question follows the saved answer. */
  #isTouched = false
  #mistake: string | null = null
  #reportedMistake: string | null = null
  #awaitedTag: string | null = null
  #checkedCommand: string | null = null

  constructor() {
    super()
    this.name = ''
    this.answer = ''
    this.tolerance = ''
    this.for = ''
    this.event = ''
    this.field = ''
    this.command = ''
    this.value = ''
    this.printSolution = false
    this.entry = ''
    this.commandMistake = null
    this.stage = { type: 'open' }
  }

  override connectedCallback(): void {
    super.connectedCallback()
    this.#connection = new AbortController()
    const { signal } = this.#connection
    const page = pageOf(this)
    pagesOfQuestions.set(this, page)
    // The question also works if storage fails to load.
    this.#saved = import('./saved-answers.ts').then(({ openAnswers }) => openAnswers(page)).catch(() => null)
    void this.#followSavedAnswers(signal)
    // A restored verdict is not announced. The live region must be on before the reader's first check changes it.
    this.addEventListener('focusin', () => this.requestUpdate(), { signal })
    document.addEventListener('DOMContentLoaded', () => this.requestUpdate(), { signal })
    void loadElement('swarm-choice').then(() => this.requestUpdate())
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#connection.abort()
    this.#observer.disconnect()
    if (this.stage.type === 'waiting') this.#enter({ type: 'open' })
    pagesOfQuestions.delete(this)
    for (const other of pagesOfQuestions.keys()) other.requestUpdate()
  }

  async #followSavedAnswers(signal: AbortSignal): Promise<void> {
    const saved = await this.#saved
    await Promise.all([saved?.loaded, this.#localize.loaded, loadElement('swarm-choice')])
    if (saved === null || signal.aborted) return
    this.#restore(saved)
    const unsubscribe = saved.subscribe(() => this.#restore(saved))
    signal.addEventListener('abort', unsubscribe)
  }

  #restore(table: SavedValues<SavedAnswer>): void {
    if (this.#isTouched) return
    const saved = table.get(this.name)
    const outcome = saved?.outcome ? parseOutcome(saved.outcome) : undefined
    const number = this.#choices.length === 0 ? parseNumber(saved?.answer ?? '') : null
    this.entry = number === null ? (saved?.answer ?? '') : this.#formatNumber(number)
    // The author may have changed the question since.
    const isCheckable = this.#given !== null && this.#isPrediction === (outcome !== undefined)
    this.#enter(isCheckable ? { type: 'checked', ...(outcome !== undefined && { outcome }) } : { type: 'open' })
  }

  get #choices(): SwarmChoice[] {
    return [...this.querySelectorAll('swarm-choice')].filter(choice => choice instanceof SwarmChoice)
  }

  get #selected(): SwarmChoice | undefined {
    return this.#choices.find((choice, index) => keyOfChoice(choice, index) === this.entry)
  }

  /** Null until the reader has selected a choice or typed a valid number. */
  get #given(): string | number | null {
    if (this.#choices.length === 0) return parseTypedNumber(this.entry, this.#localize.code)
    return this.#selected === undefined ? null : this.entry
  }

  get #isPrediction(): boolean {
    return Boolean(this.for)
  }

  get #eventName(): string {
    return (this.event ?? '').replace(/^swarm-/, '')
  }

  get #widget(): HTMLElement | null {
    return this.isConnected && this.for ? (this.getRootNode() as Document | ShadowRoot).getElementById(this.for) : null
  }

  /** The question as plain text. */
  get #prompt(): string {
    const textOf = (node: Node): string => {
      if (node instanceof Text) return node.data
      if (!(node instanceof Element) || node.matches(notInPrompt)) return ''
      return node.getAttribute('alt') ?? [...node.childNodes].map(textOf).join('') + (node.matches('p, br') ? ' ' : '')
    }
    return [...this.childNodes]
      .map(textOf)
      .join('')
      .replace(/[ \t\r\n]+/g, ' ')
      .trim()
  }

  #isRight(outcome: Outcome | undefined): boolean {
    const given = this.#given
    if (typeof given === 'number') {
      const expected = outcome === undefined ? parseNumber(`${this.answer}`) : outcome
      return typeof expected === 'number' && isWithin(given, expected, parseNumber(`${this.tolerance}`) ?? 0)
    }
    const selected = this.#selected
    if (selected === undefined) return false
    return outcome === undefined ? selected.correct : choicesMatching(this.#choices, outcome).includes(selected)
  }

  #enter(stage: Stage): void {
    if (this.stage.type === 'waiting') this.stage.listening.abort()
    this.stage = stage
  }

  #edit(entry: string): void {
    this.#isTouched = true
    this.entry = entry
    this.#enter({ type: 'open' })
  }

  readonly #onSubmit = (event: Event): void => {
    event.preventDefault()
    const { t } = this.#localize
    if (this.#mistake !== null || this.stage.type === 'waiting') return
    this.#isTouched = true
    if (this.#given === null) {
      const example = this.#formatNumber(2.5)
      const hasChoices = this.#choices.length > 0
      const hint = hasChoices ? t('Choose an answer first.') : t('Enter a number, such as {example}.', { example })
      this.#enter({ type: 'open', hint })
    } else if (this.#isPrediction) void this.#commit()
    else if (this.stage.type === 'open') this.#check()
  }

  async #commit(): Promise<void> {
    const listening = new AbortController()
    const { signal } = listening
    this.#enter({ type: 'waiting', listening })
    // A framework may replace the widget in the meantime, so the listener is not on the widget itself.
    this.getRootNode().addEventListener(`swarm-${this.#eventName}`, this.#onResult, { capture: true, signal })
    const widget = this.#widget
    if (!this.command || widget === null) return
    const { describeError, performCommand, reveal } = await import('../shared/commands.ts')
    reveal(widget)
    try {
      if (!signal.aborted) await performCommand(widget, this.command, this.#commandValue, this.dataset)
      setTimeout(() => {
        if (!signal.aborted && this.stage.type === 'waiting') this.stage = { ...this.stage, isOverdue: true }
      }, overdueMs)
    } catch (error) {
      if (signal.aborted) return
      // The reader has reset the widget.
      if (error instanceof Error && error.name === 'AbortError') this.#enter({ type: 'open' })
      else this.#fail(describeError(error, this.#localize.t))
    }
  }

  get #commandValue(): string | undefined {
    return this.value === '' ? undefined : this.value
  }

  /** Finds a mistake in the command before the reader commits. */
  async #checkCommand(widget: Element | null): Promise<void> {
    const { command } = this
    const value = this.#commandValue
    const request = JSON.stringify([
      widget?.localName,
      widget?.matches(':defined'),
      command,
      value,
      { ...this.dataset },
    ])
    if (request === this.#checkedCommand) return
    this.#checkedCommand = request
    let mistake: string | null = null
    if (command && widget?.matches(':defined')) {
      const [{ checkCommand, describeError }] = await Promise.all([
        import('../shared/commands.ts'),
        this.#localize.loaded,
      ])
      await checkCommand(widget, command, value, this.dataset).catch(
        error => (mistake = describeError(error, this.#localize.t)),
      )
    }
    if (request === this.#checkedCommand) this.commandMistake = mistake
  }

  readonly #onResult = (event: Event): void => {
    const { stage } = this
    if (event.target !== this.#widget || stage.type !== 'waiting' || stage.hasResult) return
    const { t } = this.#localize
    const { field } = this
    const detail = event instanceof CustomEvent && isRecord(event.detail) ? event.detail : {}
    const outcome = detail[field]
    if (isOutcome(outcome) && (this.#choices.length > 0 || outcome === null || typeof outcome === 'number'))
      void this.#checkOnceShown(outcome, stage)
    else
      this.#fail(
        findUnknownField({ event: this.#eventName, field }, detail, t) ??
          (isOutcome(outcome)
            ? t('The field “{field}” is not a number, so this prediction needs choices.', { field })
            : t('The field “{field}” cannot be predicted, because it is not a single value.', { field })),
      )
  }

  /** An activity replays in slow motion what has already happened, and the verdict must not give away its ending. */
  async #checkOnceShown(outcome: Outcome, stage: Stage & { readonly type: 'waiting' }): Promise<void> {
    this.stage = { ...stage, hasResult: true }
    const widget: (HTMLElement & { untilReplayed?(): Promise<void> }) | null = this.#widget
    await widget?.untilReplayed?.()
    if (!stage.listening.signal.aborted) this.#check(outcome)
  }

  #fail(message: string): void {
    this.#enter({ type: 'open', hint: message })
    this.#dispatch('swarm-error', { message })
  }

  #check(outcome?: Outcome): void {
    const { name } = this
    const answer = this.#given
    const predicted = outcome !== undefined && { outcome }
    this.#enter(answer === null ? { type: 'open' } : { type: 'checked', ...predicted })
    if (answer === null) return
    void this.#saved.then(saved =>
      saved?.set(name, { answer: `${answer}`, outcome: outcome === undefined ? null : JSON.stringify(outcome) }),
    )
    const isRight = this.#isRight(outcome)
    this.#dispatch('swarm-answer', { name, answer, isRight, ...predicted } satisfies Answer)
    reportProgress(this, { type: 'answered', title: this.#prompt, isRight })
  }

  #dispatch(type: string, detail: object): void {
    this.dispatchEvent(new CustomEvent(type, { detail, bubbles: true, composed: true }))
  }

  protected override willUpdate(changed: PropertyValues): void {
    // A framework may reuse the element for another question.
    if (this.hasUpdated && changed.has('name')) {
      this.#edit('')
      this.#isTouched = false
      void this.#saved.then(saved => saved && this.#restore(saved))
      for (const other of pagesOfQuestions.keys()) if (other !== this) other.requestUpdate()
    }
    const isComplete = document.readyState !== 'loading' && customElements.get('swarm-choice') !== undefined
    this.#mistake = isComplete && this.isConnected ? this.#findMistake() : null
  }

  #findMistake(): string | null {
    // The HTML parser closes a paragraph, and the question inside it, where the next one starts.
    if (this.parentElement?.matches('p:has(+ [slot=explanation])'))
      return this.#localize.t(
        'This question is inside a paragraph, which has cut off its explanation. Put its opening tag on a line of its own.',
      )
    const page = pagesOfQuestions.get(this)
    const [first] = [...pagesOfQuestions].find(([other, itsPage]) => other.name === this.name && itsPage === page) ?? []
    const markup = {
      name: this.name ?? '',
      isNameTaken: first !== this,
      choices: this.#choices,
      answer: `${this.answer ?? ''}`,
      tolerance: `${this.tolerance ?? ''}`,
      for: this.for,
      event: this.#eventName,
      field: this.field,
      command: this.command,
      widget: this.#widget && widgetOf(this.#widget),
    }
    return findMistake(markup, this.#localize.t) ?? this.commandMistake
  }

  protected override updated(): void {
    if (!this.isConnected) return
    this.#updateChoices()
    this.#watchMarkup()
    void this.#checkCommand(this.#widget)
    if (this.#mistake !== this.#reportedMistake) void this.#reportMistake()
  }

  /** Waits for the page's language, so that one mistake is one event. */
  async #reportMistake(): Promise<void> {
    await this.#localize.loaded
    await this.updateComplete
    if (this.#mistake === this.#reportedMistake) return
    this.#reportedMistake = this.#mistake
    if (this.#mistake !== null) this.#dispatch('swarm-error', { message: this.#mistake })
  }

  #updateChoices(): void {
    const choices = this.#choices
    const selected = this.#selected
    const count = choices.length
    for (const [index, choice] of choices.entries())
      choice.view = {
        position: index + 1,
        count,
        isSelected: choice === selected,
        isTabStop: choice === (selected ?? choices[0]),
        isLocked: this.stage.type === 'waiting',
        isPrintedAsCorrect: this.printSolution && choice.correct,
        select: () => this.#edit(keyOfChoice(choice, index)),
        move: step => {
          const next = choices.at((index + step) % count)
          next?.view?.select()
          next?.focus()
        },
      }
  }

  /** The choices can change, and the widget can be added to the page or defined after the question. */
  #watchMarkup(): void {
    const widget = this.#widget
    this.#observer.disconnect()
    this.#observer.observe(this, { childList: true, characterData: true, subtree: true })
    if (this.#isPrediction && widget === null)
      this.#observer.observe(this.getRootNode(), { childList: true, attributeFilter: ['id'], subtree: true })
    if (widget === null || widget.matches(':defined') || widget.localName === this.#awaitedTag) return
    this.#awaitedTag = widget.localName
    void customElements.whenDefined(widget.localName).then(() => this.requestUpdate())
  }

  protected override render(): TemplateResult {
    const { t } = this.#localize
    const hasChoices = this.querySelector('swarm-choice') !== null
    const isChecked = this.stage.type === 'checked' && this.#mistake === null
    return html`
      ${this.#mistake === null ? nothing : html`<p class="mistake" role="alert">${this.#mistake}</p>`}
      <div part="question" class="question ${isChecked ? 'checked' : ''}">
        <div role=${hasChoices ? 'radiogroup' : 'group'} aria-label=${this.#prompt} @keydown=${this.#onKey}>
          <slot class="prompt"></slot>
          ${hasChoices ? nothing : this.#renderNumberField()}
        </div>
        <div class="row">
          ${this.#renderButton()}
          <div role="status" aria-live=${this.#isTouched || this.matches(':focus-within') ? 'polite' : 'off'}>${this.#renderResult()}</div>
        </div>
        ${
          this.printSolution && !isChecked
            ? html`<div class="solution">
              ${this.answer === '' ? nothing : html`<b>${t('Correct answer')}: ${this.answer}</b>`}
              <slot name="explanation"></slot>
            </div>`
            : nothing
        }
      </div>
    `
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    const [control] = event.composedPath()
    const isOurs =
      control instanceof HTMLInputElement && (control.matches('.number') || event.target instanceof SwarmChoice)
    if (event.key !== 'Enter' || !isOurs || event.isComposing) return
    this.#onSubmit(event)
    // The choices are about to be disabled, which would drop the focus.
    if (this.stage.type === 'waiting' && this.#choices.length > 0) this.renderRoot.querySelector('button')?.focus()
  }

  /** A field of type `number` would reject a decimal comma or point, depending on the browser's language. */
  #renderNumberField(): TemplateResult {
    return html`<div class="row"><input
      class="number"
      autocomplete="off"
      maxlength="40"
      aria-label=${this.#localize.t('Your answer')}
      inputmode=${/^\s*[−-]/.test(`${this.answer}`) ? 'text' : 'decimal'}
      ?readonly=${this.stage.type === 'waiting'}
      .value=${live(this.entry)}
      @input=${({ target }: Event) => this.#edit((target as HTMLInputElement).value)}
    /></div>`
  }

  /** It is one button in every stage, so that it keeps the focus. */
  #renderButton(): TemplateResult {
    const { t } = this.#localize
    const { type } = this.stage
    const isWaiting = type === 'waiting'
    const labels = { open: t('Predict'), waiting: t('Cancel'), checked: t('Predict again') }
    const onClick = (event: MouseEvent) => {
      if (event.detail > 1) return // The second half of a double click must not undo or repeat the first.
      if (isWaiting) this.#enter({ type: 'open' })
      else this.#onSubmit(event)
    }
    return html`<button type="button" class=${isWaiting ? '' : 'primary'} ?disabled=${this.#mistake !== null} @click=${onClick}>
      ${this.#isPrediction ? labels[type] : t('Check')}
    </button>`
  }

  #renderResult(): TemplateResult | typeof nothing {
    const { t } = this.#localize
    const { stage } = this
    if (this.#mistake !== null) return nothing
    if (stage.type !== 'checked') {
      const waiting = this.command
        ? t('Your prediction is locked in. Waiting for the result…')
        : t('Your prediction is locked in. Now try it out, and the next result will be compared with it.')
      const overdue = t(
        'The action has finished, but has not led to this result yet. You can keep experimenting, or cancel.',
      )
      const hint = stage.type === 'open' ? stage.hint : stage.isOverdue && !stage.hasResult ? overdue : waiting
      return hint === undefined ? nothing : html`<p part="result" class="result hint">${hint}</p>`
    }
    const isRight = this.#isRight(stage.outcome)
    return html`<div part="result" class="result ${isRight ? 'right' : 'wrong'}">
      <span class="verdict">
        <b>${isRight ? t('Correct.') : t('Not quite.')}</b>
        ${stage.outcome === undefined ? nothing : t('Result: {result}.', { result: this.#describe(stage.outcome) })}
      </span>
      <slot name="explanation"></slot>
    </div>`
  }

  #describe(outcome: Outcome): string {
    const { t } = this.#localize
    const [choice] = choicesMatching(this.#choices, outcome)
    const label = choice?.value === '*' ? '' : choice?.textContent.trim().replace(/\.$/, '')
    if (label) return label
    if (typeof outcome === 'number') return this.#formatNumber(outcome, 3)
    if (typeof outcome === 'boolean') return outcome ? t('yes') : t('no')
    return outcome ?? t('none')
  }

  #formatNumber(number: number, maximumFractionDigits = 20): string {
    return number.toLocaleString(this.#localize.code, { useGrouping: false, maximumFractionDigits })
  }
}

/** Hosts serve one page as `/page`, `/page/`, `/page.html` and `/page/index.html`. A hash router keeps its own path in the fragment. */
const pageOf = (question: Element): string =>
  ancestorsOf(question)
    .map(ancestor => ancestor.getAttribute('data-swarm-page'))
    .find(Boolean) ?? location.pathname.replace(/(\/index)?\.html?$|\/$/, '') + routeOf(question)

/** A deck's fragment names the current slide, which has nothing to do with the slide that holds the question. */
const routeOf = (question: Element): string =>
  question.closest(slideSelector) ? '' : (/^#!?\/[^?#]+/.exec(location.hash)?.[0] ?? '')

/** The events of the page's own elements are unknown, so any name may be right. */
function widgetOf(element: Element): Widget {
  if (element.localName === 'swarm-lab') return { events: labEvents }
  if (!isElementName(element.localName) || !element.matches(':defined')) return {}
  return { events: (element.constructor as Widget).events ?? {} }
}

function parseOutcome(json: string): Outcome | undefined {
  const value: unknown = JSON.parse(json)
  return isOutcome(value) ? value : undefined
}
