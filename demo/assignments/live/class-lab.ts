// An assignment as the lab of a class, and the card in which a student loads the solution that their node runs.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { Assignment } from '../../../src/assignments/define-assignment.ts'
import { liveLabOf, liveSetupLoaders } from '../../../src/assignments/live/live-lab.ts'
import { labNameOf } from '../../../src/assignments/solution-protocol.ts'
import { baseStyles } from '../../../src/elements/shared/base-styles.ts'
import { siteUrl } from '../../../src/elements/shared/site-url.ts'
import type { Text } from '../../../src/engine/core/text.ts'
import type { Lab } from '../../../src/lab/define-lab.ts'
import type { CodeStatus, OwnCode, OwnCodeContext } from '../../../src/lab/own-code.ts'
import { loadTranslator } from '../../../src/locales/load-translator.ts'
import { EventEmitter } from '../../../src/network/base/async/event-emitter.ts'
import { load, save } from '../../../src/services/page/web-storage.ts'
import { extensions, programmingLanguages } from '../programming-languages.ts'
import { SavedWork } from '../saved-work.ts'
import { describeError, renderDownload, type Translators } from '../status.ts'
import { onPythonDownload, readSolutionFile, type Solution } from '../toolchain.ts'
import { LiveSolution, solutionSchema } from './live-solution.ts'
import { renderFailure, renderOutput, solutionStyles } from './solution-views.ts'

export async function loadClassLab(name: string): Promise<Lab> {
  const { default: setup } = await liveSetupLoaders[name]!()
  const code = new StudentCode(setup.assignment)
  return liveLabOf(setup, code.solution, code)
}

class StudentCode implements OwnCode {
  readonly assignment: Assignment
  readonly solution: LiveSolution
  /** Why the current solution failed the compatibility stage. */
  incompatibility: Text | null = null
  /** Why the latest file could not be loaded. */
  error: unknown = null
  /** Identifies the load in progress. */
  #loading: object | null = null
  readonly #events = new EventEmitter<{ change: undefined }>()
  #hasRestored = false

  constructor(assignment: Assignment) {
    this.assignment = assignment
    this.solution = new LiveSolution(assignment)
  }

  get status(): CodeStatus {
    if (this.#loading !== null) return 'loading'
    return this.solution.current === null ? 'missing' : this.incompatibility === null ? 'ready' : 'incompatible'
  }

  /** The file is kept apart from the student's saved work, which it must not replace. */
  get #storageKey(): string {
    return `tabswarm class solution ${this.assignment.name}`
  }

  subscribe(listener: () => void): () => void {
    return this.#events.on('change', listener)
  }

  /** `onLoaded` is called as soon as nodes can run the solution, which is before it has been checked. */
  async load(solution: Solution, onLoaded?: () => void): Promise<void> {
    const loading = {}
    this.#loading = loading
    this.error = null
    this.#events.emit('change', undefined)
    try {
      await this.solution.load(solution)
      save('sessionStorage', this.#storageKey, solution)
      onLoaded?.()
      this.incompatibility = await this.solution.checkCompatibility()
    } catch (error) {
      if (this.#loading === loading) this.error = error
    }
    if (this.#loading === loading) this.#loading = null
    this.#events.emit('change', undefined)
  }

  /** Only a student's page renders this, so the instructor's never runs any code. A reload continues with the same file. */
  render(context: OwnCodeContext): unknown {
    const kept = this.#hasRestored ? null : load('sessionStorage', this.#storageKey, solutionSchema)
    this.#hasRestored = true
    if (kept !== null) void this.load(kept)
    const card = html`<swarm-solution-card .code=${this} .context=${context}></swarm-solution-card>`
    return keyed(`${this.assignment.name} ${context.language}`, card)
  }
}

const styles = css`
  :host { padding: var(--space-2) var(--space-3); border: 1px solid var(--line); border-radius: var(--radius-surface); }
  h2 { font-size: var(--text); }
  .summary { flex: 1 1 12rem; }
  button { min-block-size: 2.5rem; border-color: var(--field); font-weight: 600; }
`

class SolutionCard extends LitElement {
  static override readonly styles = [baseStyles, solutionStyles, styles]
  static override readonly properties = {
    context: { attribute: false },
    texts: { state: true },
    savedSolutions: { state: true },
    download: { state: true },
    isFileUnusable: { state: true },
  }

  /** Another assignment or language needs a new element. */
  declare code: StudentCode
  declare context: OwnCodeContext
  declare private texts: Translators | undefined
  /** What the student has written on the assignment's page, if that was on this site and in this browser. */
  declare private savedSolutions: readonly Solution[] | undefined
  declare private download: number | null | undefined
  declare private isFileUnusable: boolean | undefined
  #stops: readonly (() => void)[] = []

  override connectedCallback(): void {
    super.connectedCallback()
    const redraw = () => this.requestUpdate()
    this.#stops = [
      this.code.subscribe(redraw),
      this.code.solution.subscribe(redraw),
      onPythonDownload(fraction => void (this.download = fraction)),
    ]
    this.#prepare().catch(reportError)
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    for (const stop of this.#stops) stop()
  }

  async #prepare(): Promise<void> {
    const [{ assignment }, { language }] = [this.code, this.context]
    const [t, assignmentT, ...works] = await Promise.all([
      loadTranslator(language, 'site'),
      loadTranslator(language, `labs/${labNameOf(assignment)}`, 'labs/shared'),
      ...extensions.map(extension => SavedWork.open(`${assignment.name}.${extension}`, '')),
    ])
    this.texts = { t, assignmentT }
    this.savedSolutions = extensions
      .map((extension, index) => ({ extension, source: works[index]!.current.code }))
      .filter(({ source }) => source !== '')
  }

  #load(solution: Solution): void {
    this.isFileUnusable = false
    void this.code.load(solution, () => this.context.restart(this.context.nodes))
  }

  async #loadFile(input: HTMLInputElement): Promise<void> {
    const solution = await readSolutionFile(input)
    if (solution === null) this.isFileUnusable = true
    else if (solution !== undefined) this.#load(solution)
  }

  protected override render(): TemplateResult | typeof nothing {
    const { texts, code, context } = this
    if (texts === undefined) return nothing
    const [{ t, assignmentT }, { solution, status, incompatibility, error }] = [texts, code]
    const isMissing = solution.current === null
    const saved = (this.savedSolutions ?? []).filter(({ source }) => source !== solution.current?.source)
    const handout = siteUrl(`demo/assignments/${t.language}/${code.assignment.name}.html`)!
    const restart = (nodes: typeof context.nodes) =>
      html`<button type="button" @click=${() => context.restart(nodes)}>${t('Restart')}</button>`
    return html`<div class="bar">
        <div class="summary"><h2>${t('Your solution')}</h2><p class="small" role="status">${this.#renderStatus(texts)}</p></div>
        ${saved.map(one => html`<button type="button" class=${isMissing ? 'primary' : ''} @click=${() => this.#load(one)}>${t('Use my saved {language} code', { language: programmingLanguages[one.extension] })}</button>`)}
        <button type="button" class=${isMissing && saved.length === 0 ? 'primary' : ''} @click=${() => this.renderRoot.querySelector('input')!.click()}>${isMissing ? t('Load a file') : t('Load another file')}</button>
        <input type="file" accept=".ts,.py" hidden @change=${({ target }: Event) => this.#loadFile(target as HTMLInputElement)} />
      </div>
      <div role="alert">
        ${this.isFileUnusable ? html`<p class="failure">${t('Choose a .ts or .py file of at most 256 KB.')}</p>` : nothing}
        ${error === null ? nothing : html`<p class="failure">${describeError(error, texts)}</p>`}
        ${
          status === 'incompatible'
            ? html`<p class="failure small"><b>${t('Your solution failed the compatibility check, so it may not work with your classmates’ solutions.')}</b>
                ${assignmentT(incompatibility!)} <a href=${handout.href} target="_blank">${t('Open the handout')}</a></p>`
            : nothing
        }
      </div>
      ${renderFailure(solution, context.nodes, texts, restart)} ${renderOutput(solution, texts)}`
  }

  #renderStatus({ t }: Translators): unknown {
    const [{ status, solution }, { nodes }] = [this.code, this.context]
    if (status === 'missing')
      return t('Load the .ts or .py file that you exported from the assignment. It runs only on this device.')
    if (status === 'loading')
      return this.download == null
        ? html`<progress aria-hidden="true"></progress> ${t('Loading and checking your code…')}`
        : renderDownload(this.download, t)
    const language = programmingLanguages[solution.current!.extension]
    if (nodes.length === 0) return t('Your {language} code is loaded.', { language })
    return t(
      '{copies, plural, =0 {Your node, {node}, runs your {language} code.} one {Your node, {node}, and # bot run your {language} code.} other {Your node, {node}, and # bots run your {language} code.}}',
      { language, node: nodes[0]!, copies: nodes.length - 1 },
    )
  }
}

customElements.define('swarm-solution-card', SolutionCard)
