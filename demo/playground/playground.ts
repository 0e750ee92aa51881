// Defines <swarm-playground>, which shows a project's source files next to the lab that they produce in the sandbox.

import { html, LitElement, nothing, type TemplateResult } from 'lit'
import { baseStyles } from '../../src/elements/shared/base-styles.ts'
import { ellipsize } from '../../src/engine/core/ellipsize.ts'
import { isUnreadable } from '../../src/storage/saved-values.ts'
import { language, loadPageTranslator } from '../shared/page-language.ts'
import { CodeEditor } from './code-editor.ts'
import { Compiler } from './compiler/compiler.ts'
import { Draft } from './draft.ts'
import { changedFiles, editsInFragment, type Files, fragmentOf, isEmpty } from './edits.ts'
import {
  formerRaftId,
  loadProject,
  type Project,
  projectIdIn,
  raftAssignmentUrl,
  renderProjectOptions,
} from './projects.ts'
import type { Problem, RunSettings, Task, TaskReport } from './sandbox/messages.ts'
import { Sandbox } from './sandbox/sandbox.ts'
import { loadEdits, openSavedEdits } from './saved-edits.ts'
import { defaultProjectId } from './starters.ts'
import { describeProblem, renderStatus, renderVerdict, type Status } from './status.ts'
import { playgroundStyles } from './styles.ts'

/** Browsers limit how often a page may change its URL, so we wait for a pause in typing. */
const urlDelayMs = 400

const savedEdits = openSavedEdits()
const t = await loadPageTranslator()

export class Playground extends LitElement {
  static override readonly styles = [baseStyles, playgroundStyles]
  static override readonly properties = {
    status: { state: true },
    linkError: { state: true },
    isCopied: { state: true },
  }

  declare private status: Status
  /** Explains which part of the link could not be followed. */
  declare private linkError: string | null
  declare private isCopied: boolean
  readonly #compiler = new Compiler()
  readonly #sandbox = new Sandbox(report => this.#receive(report))
  #editor!: CodeEditor
  /** Null while a project is loading. */
  #opened: { readonly project: Project; readonly draft: Draft } | null = null
  /** The scenario and settings in the link, until they have been shown. */
  #linkedScenario: string | null = null
  #linkedSettings: RunSettings = {}
  /** The edits that Reset discarded, so that it can be undone. */
  #discarded: Files | null = null
  /** Incremented whenever the work in progress becomes obsolete. Asynchronous steps check it before they continue. */
  #generation = 0
  /** The latest task. A search that is requested during a run waits for it, so that the lab appears either way. */
  #task: Task['type'] | 'run, then search' = 'run'
  #hasRaftEdits = false
  #urlTimer: ReturnType<typeof setTimeout> | undefined

  constructor() {
    super()
    this.status = { type: 'loading' }
    this.linkError = null
    this.isCopied = false
    this.#sandbox.element.title = t('Simulation of the protocol')
    savedEdits.subscribe(() => (savedEdits.saveError === null ? this.requestUpdate() : this.#showWhetherSaved()))
    window.addEventListener('popstate', () => void this.#open()) // This also fires when only the fragment changes.
  }

  protected override firstUpdated(): void {
    this.#editor = new CodeEditor({
      root: this.renderRoot as ShadowRoot,
      label: t('Source code'),
      typeChecker: () => (this.#opened?.draft.isUntrusted === false ? this.#compiler : null),
      onEdit: () => this.#onEdit(),
      onRun: () => void this.#start('run'),
    })
    this.renderRoot.querySelector('.editor')!.append(this.#editor.element)
    void this.#open()
  }

  get #isBusy(): boolean {
    return this.status.type === 'compiling' || this.status.type === 'progress'
  }

  /** Opens whatever the URL describes. */
  async #open(): Promise<void> {
    const generation = this.#interrupt({ type: 'loading' })
    if (this.#opened !== null) this.#sandbox.restart() // Otherwise, code from a link could read the next project.
    clearTimeout(this.#urlTimer)
    this.#opened = this.#discarded = this.linkError = null
    this.isCopied = false
    const query = new URLSearchParams(location.search)
    const id = projectIdIn(query)
    // On reload, storage is more up to date than the URL.
    const linked = history.state?.isSaved ? null : await editsInFragment(location.hash)
    try {
      const requested = await loadProject(id)
      const project = requested ?? (await loadProject(defaultProjectId))!
      const draft = await Draft.open(
        savedEdits,
        project.id,
        requested === null || linked === 'malformed' ? null : linked,
      )
      this.#hasRaftEdits = id === formerRaftId || !isEmpty(await loadEdits(savedEdits, formerRaftId))
      if (generation !== this.#generation) return
      if (id === formerRaftId && isEmpty(draft.edits)) return location.replace(raftAssignmentUrl)
      this.#opened = { project, draft }
      const [firstEdited = project.mainFile] = draft.isUntrusted ? Object.keys(draft.edits) : []
      this.#showLinkedPlace(query, { ...project.originals, ...draft.edits }, firstEdited)
      if (requested === null) this.#reportMissing(id)
      else if (linked === 'malformed')
        this.linkError = t('The code in this link is incomplete or damaged, so it was ignored.')
      // A damaged link does not run anything, which gives a way out if the saved code freezes the page.
      if (draft.isUntrusted) this.status = { type: 'fromLink' }
      else if (linked === 'malformed') this.status = { type: 'notStarted' }
      else void this.#start('run')
    } catch (error) {
      reportError(error)
      if (generation === this.#generation) this.status = { type: 'loadFailed' }
    }
  }

  #showLinkedPlace(query: URLSearchParams, files: Files, defaultFile: string): void {
    this.#linkedScenario = query.get('scenario')
    this.#linkedSettings = { options: query.get('options'), nodes: query.get('nodes'), seed: query.get('seed') }
    const file = query.get('file') ?? defaultFile
    const isKnown = Object.hasOwn(files, file)
    this.#editor.load(files, isKnown ? file : defaultFile)
    if (isKnown) this.#editor.goTo(file, Number.parseInt(query.get('line') ?? '', 10) || null)
    else this.#reportMissing(`file=${file}`)
  }

  #reportMissing(parameter: string): void {
    this.linkError = t('The link asks for {parameter}, which does not exist. Showing the default instead.', {
      parameter: ellipsize(parameter, 80),
    })
  }

  /** Opens a project with the reader's saved edits. The previous URL stays in the history. */
  async #navigate(projectId: string): Promise<void> {
    await this.#updateUrl()
    const lang = new URLSearchParams(location.search).get('lang')
    history.pushState(null, '', `?${projectId}${lang === null ? '' : `&lang=${language}`}`)
    await this.#open()
  }

  /** Keeps the edits in the URL, so that copying it shares them, and a reload restores them even if they are not saved. */
  async #updateUrl(): Promise<void> {
    clearTimeout(this.#urlTimer)
    const opened = this.#opened
    if (opened === null) return
    const { edits, isSaved } = opened.draft
    const fragment = await fragmentOf(edits)
    if (opened !== this.#opened || edits !== opened.draft.edits) return
    const url = new URL(location.href)
    url.hash = fragment
    if (projectIdIn(url.searchParams) !== opened.project.id) url.search = opened.project.id
    if (this.#editor.file !== (url.searchParams.get('file') ?? opened.project.mainFile)) {
      url.searchParams.set('file', this.#editor.file)
      url.searchParams.delete('line')
    }
    history.replaceState({ isSaved }, '', url)
  }

  #showWhetherSaved(): void {
    const isSaved = this.#opened?.draft.isSaved
    if (isSaved !== undefined && history.state?.isSaved !== isSaved) history.replaceState({ isSaved }, '')
    this.requestUpdate()
  }

  #onEdit(): void {
    if (this.#opened === null) return
    const { project, draft } = this.#opened
    draft.update(changedFiles(project.originals, this.#editor.files))
    this.#showWhetherSaved()
    this.#interrupt({ type: 'edited' })
    this.#discarded = this.linkError = null
    this.isCopied = false
    clearTimeout(this.#urlTimer)
    this.#urlTimer = setTimeout(() => void this.#updateUrl(), urlDelayMs)
  }

  /** Replaces all edits and reruns. */
  #replaceEdits(edits: Files, discarded: Files | null): void {
    const { project, draft } = this.#opened!
    const files = { ...project.originals, ...edits }
    if (draft.isUntrusted) this.#sandbox.restart()
    this.#editor.load(files, this.#editor.file in files ? this.#editor.file : project.mainFile)
    this.#onEdit()
    this.#discarded = discarded
    void this.#start('run')
  }

  #reset(): void {
    const { edits, isUntrusted } = this.#opened!.draft
    this.#replaceEdits({}, isUntrusted ? null : edits) // Undo would run a link's code as if the reader had written it.
  }

  #replaceSavedEdits(): void {
    this.#opened!.draft.replaceSaved()
    this.requestUpdate()
    void this.#updateUrl()
  }

  #goTo(file: string, line: number | null): void {
    this.#editor.goTo(file, line)
    this.requestUpdate()
    void this.#updateUrl()
  }

  /** Abandons any compilation, run or search in progress, and returns the new generation. */
  #interrupt(status: Status): number {
    if (this.#isBusy) this.#sandbox.send({ type: 'cancel' })
    this.status = status
    return ++this.#generation
  }

  async #start(type: Task['type']): Promise<void> {
    if (this.#opened === null) return
    const waitsForRun = type === 'search' && this.#isBusy && this.#task !== 'search'
    this.#task = waitsForRun ? 'run, then search' : type
    if (waitsForRun) return
    const { entry, catalog } = this.#opened.project
    const generation = this.#interrupt({ type: 'compiling' })
    this.#editor.markProblem(null)
    const [result] = await Promise.all([this.#compiler.call('compile', this.#editor.files), this.#updateUrl()])
    if (generation !== this.#generation) return
    if (result === undefined) {
      this.status = { type: 'compilerStopped' }
    } else if (result.type === 'syntaxError') {
      const { file, line, message } = result.error
      this.#showProblem({ reason: 'error', detail: message, file, line })
    } else {
      const program = { modules: result.modules, entry }
      this.#sandbox.send({
        type,
        program,
        scenario: this.#linkedScenario,
        settings: this.#linkedSettings,
        language,
        catalog,
      })
    }
  }

  #receive(report: TaskReport): void {
    if (report.type === 'failed') return void this.#receiveProblem(report.problem)
    if (!this.#isBusy) return // The task was canceled.
    this.status = report
    if (report.type !== 'running') return
    if (this.#linkedScenario !== null && this.#linkedScenario !== report.scenario)
      this.#reportMissing(`scenario=${this.#linkedScenario}`)
    this.#linkedScenario = null
    this.#linkedSettings = {}
    if (this.#task === 'run, then search') void this.#start('search')
  }

  async #receiveProblem(problem: Problem): Promise<void> {
    const { file, reason } = problem
    const { files } = this.#editor
    if (file === null || !Object.hasOwn(files, file)) return this.#showProblem({ ...problem, file: null, line: null })
    if (reason !== 'invalidModule') return this.#showProblem(problem)
    // The JavaScript engine does not say where the error is, but the type checker does.
    const generation = this.#generation
    const errors = this.#opened?.draft.isUntrusted === false ? await this.#compiler.call('findErrors', files, file) : []
    if (generation === this.#generation) this.#showProblem({ ...problem, line: errors?.[0]?.line ?? null })
  }

  #showProblem(problem: Problem): void {
    const { file, line } = problem
    if (file !== null && line !== null) {
      if (this.#isBusy) this.#goTo(file, line) // An error that arrives later must not move the cursor while the reader types.
      this.#editor.markProblem({ file, line, message: describeProblem(problem, t) })
    }
    this.status = { type: 'failed', problem }
  }

  async #copyLink(): Promise<void> {
    await this.#updateUrl()
    await navigator.clipboard.writeText(location.href)
    this.isCopied = true
  }

  protected override updated(): void {
    if (this.#opened === null) return
    // A select takes a value only after its options have been rendered.
    this.renderRoot.querySelector<HTMLSelectElement>('#project')!.value = this.#opened.project.id
    this.renderRoot.querySelector<HTMLSelectElement>('#file')!.value = this.#editor.file
  }

  protected override render(): TemplateResult {
    const isLoading = this.#opened === null
    const goToProblem = (file: string, line: number | null): void => {
      this.#goTo(file, line)
      this.#editor.focus()
    }
    return html`<div class="bar">
        <label>${t('Protocol')}
          <select id="project" @change=${(event: Event) => this.#navigate(selected(event))}>${renderProjectOptions(t, this.#hasRaftEdits)}</select>
        </label>
        <button type="button" class="primary" ?disabled=${isLoading} @click=${() => this.#start('run')}>${t('Run')}</button>
        ${renderVerdict(this.status, t)}
        <button type="button" ?disabled=${isLoading} @click=${() => this.#start('search')}>${t('Find a counterexample')}</button>
        <button type="button" ?disabled=${!this.#isBusy} @click=${() => this.#interrupt({ type: 'canceled' })}>${t('Cancel')}</button>
        <button type="button" ?disabled=${isEmpty(this.#opened?.draft.edits ?? {})} @click=${() => this.#reset()}>${t('Reset all files')}</button>
        <button type="button" ?disabled=${isLoading} @click=${() => this.#copyLink()}>${this.isCopied ? t('Copied') : t('Copy link')}</button>
      </div>
      ${this.linkError === null ? nothing : html`<p class="notice" role="alert">${this.linkError}</p>`}
      ${this.#opened?.project.id === formerRaftId ? html`<p class="notice"><a href=${raftAssignmentUrl}>${t('This exercise has been replaced by the Raft assignment, which also tests progress.')}</a></p>` : nothing}
      ${this.#renderSaveNotice()}
      <div class="work">
        <div class="status" role="status">${renderStatus(this.status, t, goToProblem)}</div>
        <div class="code" ?inert=${isLoading}>
          ${this.#renderFileBar()}
          <div class="editor"></div>
          <p class="quiet keys">${t('Press Ctrl+Enter to run. To leave the editor, press Escape and then Tab.')}</p>
        </div>
        ${this.#sandbox.element}
      </div>`
  }

  #renderFileBar(): TemplateResult {
    const { originals = {}, entry = '' } = this.#opened?.project ?? {}
    const edits = this.#opened?.draft.edits ?? {}
    const folder = entry.slice(0, entry.lastIndexOf('/') + 1)
    const paths = Object.keys({ ...originals, ...edits }).sort()
    const ownFirst = [
      ...paths.filter(path => path.startsWith(folder)),
      ...paths.filter(path => !path.startsWith(folder)),
    ]
    const file = this.#editor?.file ?? ''
    return html`<div class="bar files">
      <label>${t('File')}
        <select id="file" @change=${(event: Event) => this.#goTo(selected(event), null)}>
          ${ownFirst.map(path => html`<option value=${path}>${path in edits ? t('{path} (edited)', { path }) : path}</option>`)}
        </select>
      </label>
      <button type="button" ?disabled=${!(file in edits && file in originals) || this.#opened!.draft.isUntrusted}
        @click=${() => this.#editor.replaceText(originals[file]!)}>${t('Revert file')}</button>
    </div>`
  }

  #renderSaveNotice(): TemplateResult | typeof nothing {
    if (this.#opened === null) return nothing
    const { project, draft } = this.#opened
    const discarded = this.#discarded
    if (draft.hasConflict)
      return html`<div class="bar notice">
        ${t('You are viewing a version from a link. Your saved edits to this protocol are unchanged.')}
        <button type="button" @click=${() => this.#navigate(project.id)}>${t('Open my saved edits')}</button>
        <button type="button" @click=${() => this.#replaceSavedEdits()}>${t('Replace them with this version')}</button>
      </div>`
    if (draft.hasSaveFailed)
      return html`<p class="notice" role="alert">${t('Your browser could not save your edits. Copy the link to keep them.')}</p>`
    if (isUnreadable(savedEdits.loadError))
      return html`<p class="notice" role="alert">${t('Your saved code could not be loaded. It has not been changed. Reload the page to try again.')}</p>`
    if (discarded === null) return nothing
    return html`<div class="bar notice">
      ${t('All files were reset to the original code.')}
      <button type="button" @click=${() => this.#replaceEdits(discarded, null)}>${t('Undo reset')}</button>
    </div>`
  }
}

const selected = ({ target }: Event): string => (target as HTMLSelectElement).value
