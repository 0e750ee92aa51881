// Defines <swarm-assignment>, which shows an assignment's handout, test results, one test run or a live run next to the student's code.

import { html, LitElement, nothing, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import type { Assignment, Stage } from '../../src/assignments/define-assignment.ts'
import { type GradingOptions, gradeAssignment, inspectRun } from '../../src/assignments/grade.ts'
import { ProgramError, type ProgramFailure } from '../../src/assignments/program.ts'
import { labNameOf } from '../../src/assignments/solution-protocol.ts'
import { explainFailure } from '../../src/assignments/stage-lab.ts'
import { baseStyles } from '../../src/elements/shared/base-styles.ts'
import { downloadFile } from '../../src/elements/shared/download-file.ts'
import { msg } from '../../src/engine/core/text.ts'
import { toError } from '../../src/engine/core/to-error.ts'
import type { Experiment } from '../../src/lab/experiment.ts'
import { splitFragment } from '../../src/network/room/link.ts'
import { isUnreadable } from '../../src/storage/saved-values.ts'
import { CodeEditor } from '../playground/code-editor.ts'
import { editorStyles } from '../playground/styles.ts'
import type { TabsRun } from './live/tabs-run.ts'
import { type Extension, extensions, programmingLanguages } from './programming-languages.ts'
import { pythonSupport } from './python-support.ts'
import { type OpenedRun, renderRunPane } from './run-pane.ts'
import { NoAnswerError } from './sandbox/solution-sandbox.ts'
import { loadLanguage, saveLanguage } from './saved-language.ts'
import { saveVerdict } from './saved-progress.ts'
import type { SavedWork, Version } from './saved-work.ts'
import { SolutionGrader } from './solution-grader.ts'
import { renderStageList, revealStage, type StageList, type TestedStage } from './stage-list.ts'
import { renderDownload, renderStatus, type Status, type Translators } from './status.ts'
import { workbenchStyles } from './styles.ts'
import { compiler, onPythonDownload, readSolutionFile } from './toolchain.ts'

const paneTitles = {
  handout: msg('Handout'),
  api: msg('Node API'),
  code: msg('Code'),
  tests: msg('Tests'),
  run: msg('Debug'),
  live: msg('Live'),
}
type Pane = keyof typeof paneTitles

const notices = {
  reset: msg('The starter code was restored.'),
  importedTypeScript: msg('The file was imported. Type checking resumes when you edit it.'),
  importedPython: msg('The file was imported.'),
  restored: msg('An earlier version was restored.'),
  unusableFile: msg('Choose a .ts or .py file of at most 256 KB.'),
}

interface WorkbenchContent extends Translators {
  readonly assignment: Assignment
  readonly work: Readonly<Record<Extension, SavedWork>>
}

/** Below this width the code is a pane of its own. It must match styles.ts. */
const wideScreen = matchMedia('(width >= 60rem)')

export class Workbench extends LitElement {
  static override readonly styles = [baseStyles, editorStyles, workbenchStyles]
  static override readonly properties = {
    status: { state: true },
    pane: { state: true },
    notice: { state: true },
    download: { state: true },
    openedRun: { state: true },
    tabsRun: { state: true },
  }

  declare private status: Status
  /** What is shown beside the editor, or in its place on a narrow screen. */
  declare private pane: Pane
  /** `replaced` is the code that Undo brings back. */
  declare private notice: { readonly type: keyof typeof notices; readonly replaced?: Version } | null
  /** The fraction of Pyodide that has arrived, while it is downloading. */
  declare private download: number | null
  declare private openedRun: OpenedRun | null
  /** It runs for as long as it is rendered, even while its pane is hidden. */
  declare private tabsRun: TabsRun | null
  readonly #content: WorkbenchContent
  readonly #solutions: Readonly<
    Record<Extension, { readonly work: SavedWork; readonly results: Map<string, TestedStage> }>
  >
  readonly #grader = new SolutionGrader()
  #extension: Extension
  #editor!: CodeEditor
  /** Null unless the student's code is running. */
  #run: AbortController | null = null

  constructor(content: WorkbenchContent) {
    super()
    this.#content = content
    const open = (extension: Extension) => ({ work: content.work[extension], results: new Map() })
    this.#solutions = { ts: open('ts'), py: open('py') }
    this.#extension = loadLanguage(content.assignment.name)
    this.status = { type: 'idle' }
    this.pane = 'handout'
    this.notice = this.download = this.openedRun = this.tabsRun = null

    onPythonDownload(fraction => void (this.download = fraction))
    wideScreen.addEventListener('change', () => this.requestUpdate())
    for (const extension of extensions) content.work[extension].saved.subscribe(() => this.#followOtherTabs())
    window.addEventListener('beforeunload', event => {
      if (extensions.some(extension => content.work[extension].saved.saveError !== null)) event.preventDefault()
    })
  }

  get #work(): SavedWork {
    return this.#solutions[this.#extension].work
  }

  protected override firstUpdated(): void {
    this.#editor = new CodeEditor({
      root: this.renderRoot as ShadowRoot,
      label: this.#content.t('Source code'),
      typeChecker: () => (this.#extension === 'ts' && !this.#work.current.isImported ? compiler() : null),
      onEdit: () => this.#onEdit(),
      onRun: () => void this.#runTests(),
    })
    this.renderRoot.querySelector('.editor')!.append(this.#editor.element)
    this.#showSolution()
    if (splitFragment(location.href).fields.get('lab') === labNameOf(this.#content.assignment))
      void this.#runOnTabs('join')
  }

  #showSolution(): void {
    const { fileName, current } = this.#work
    this.#editor.load({ [fileName]: current.code }, fileName, this.#extension === 'py' ? pythonSupport : undefined)
    this.#prepare()
  }

  #prepare(): void {
    const extension = this.#extension
    this.#grader.prepare(extension).catch(error => {
      if (extension === this.#extension && toError(error).name !== 'AbortError') this.status = { type: 'failed', error }
    })
  }

  #chooseLanguage(extension: Extension): void {
    if (extension === this.#extension) return
    this.#run?.abort()
    this.#run = this.notice = null
    this.#closeRun()
    this.#extension = extension
    saveLanguage(this.#content.assignment.name, this.#extension)
    this.status = { type: 'idle' }
    this.#work.followOtherTabs()
    this.#showSolution()
  }

  #onEdit(): void {
    const code = this.#editor.files[this.#editor.file]!
    if (code === this.#work.current.code) return // The editor is catching up with a replacement.
    this.#work.edit(code)
    saveLanguage(this.#content.assignment.name, this.#extension)
    this.notice = null
    this.requestUpdate()
  }

  #followOtherTabs(): void {
    if (this.hasUpdated && this.#work.followOtherTabs()) this.#editor.replaceText(this.#work.current.code)
    this.requestUpdate()
  }

  #replace(version: Version, type: keyof typeof notices | null): void {
    this.notice = type === null ? null : { type, replaced: this.#work.current }
    this.#work.replace(version)
    this.#editor.replaceText(version.code)
    this.#editor.goTo(this.#editor.file, 1)
    this.requestUpdate()
  }

  async #import(input: HTMLInputElement): Promise<void> {
    const solution = await readSolutionFile(input)
    if (solution === undefined) return
    if (solution === null) return void (this.notice = { type: 'unusableFile' })
    const { extension, source } = solution
    this.#chooseLanguage(extension)
    this.#replace({ code: source, isImported: true }, extension === 'ts' ? 'importedTypeScript' : 'importedPython')
  }

  async #runTests(only?: Stage): Promise<void> {
    if (this.#run !== null) return
    const { assignment } = this.#content
    const { work, results } = this.#solutions[this.#extension]
    const solution = { extension: this.#extension, source: work.current.code }
    const stages = only === undefined ? assignment.stages : [only]
    const run = new AbortController()
    this.#run = run
    this.status = { type: 'preparing' }
    this.pane = 'tests'
    this.#editor.markProblem(null)
    let [finished, passed] = [0, 0]
    let current: Stage | null = null
    try {
      const options: GradingOptions = {
        stages: stages.map(({ name }) => name),
        signal: run.signal,
        onProgress: progress => {
          current = progress.stage
          const done = (finished + (progress.run - 1) / current.runs) / stages.length
          this.status = { type: 'running', done, ...progress }
        },
        onStageResult: result => {
          const { stage, violation } = result
          finished++
          if (violation === null) passed++
          results.set(stage.name, { ...result, source: solution.source })
          saveVerdict(work.fileName, assignment.stages, stage.name, violation === null)
          this.#markFailure(violation?.failure ?? null, solution.source)
          if (this.openedRun?.result.stage === stage) this.#closeRun()
        },
      }
      await this.#grader.withRunner(assignment, solution, run.signal, runner =>
        gradeAssignment(assignment, runner, options),
      )
      this.status = { type: 'finished', passed, count: stages.length }
      const failed = stages.find(({ name }) => results.get(name)?.violation)
      if (failed)
        void this.updateComplete.then(() => revealStage(this.renderRoot.querySelector('.pane.tests')!, failed))
    } catch (error) {
      if (run.signal.aborted) return
      if (error instanceof ProgramError) this.#markFailure(error.failure, solution.source)
      if (error instanceof NoAnswerError && current !== null) {
        const { name } = current as Stage
        results.delete(name)
        saveVerdict(work.fileName, assignment.stages, name, false)
      }
      this.status = { type: 'failed', error }
    }
    this.#run = null
    this.#prepare()
  }

  /** A tab that was opened from the run, or has reloaded, joins it with the code that the other tabs are running. */
  async #runOnTabs(mode: 'start' | 'join'): Promise<void> {
    if (this.#run !== null) return
    const solution = { extension: this.#extension, source: this.#work.current.code }
    const run = new AbortController()
    this.#run = run
    this.status = { type: 'preparing' }
    this.#editor.markProblem(null)
    try {
      const { TabsRun } = await import('./live/tabs-run.ts')
      const tabsRun =
        this.tabsRun ??
        (await TabsRun.open(this.#content.assignment.name, {
          ...this.#content,
          goToLineOf: source => (source === this.#work.current.code ? this.#goToLine : null),
          onLoad: () => this.requestUpdate(),
          onError: error => void (this.status = { type: 'failed', error }),
        }))
      if (mode === 'start') await tabsRun.start(solution, run.signal)
      const isLoaded = mode === 'start' || (await tabsRun.join())
      if (run.signal.aborted) return
      this.status = { type: 'idle' }
      if (isLoaded) Object.assign(this, { tabsRun, pane: 'live' })
    } catch (error) {
      if (run.signal.aborted) return
      if (error instanceof ProgramError && mode === 'start') this.#markFailure(error.failure, solution.source)
      this.status = { type: 'failed', error }
    }
    this.#run = null
  }

  #leaveTabsRun(): void {
    this.tabsRun = null
    if (this.pane === 'live') this.pane = 'handout'
    this.renderRoot.querySelector<HTMLElement>('.on-tabs')!.focus()
  }

  #cancel(): void {
    if (this.#run === null) return
    this.#run.abort()
    this.#run = null
    this.status = { type: 'canceled' }
    this.#prepare()
  }

  /** The line would be wrong if the code has changed since the run started. */
  #markFailure(failure: ProgramFailure | null, source: string): void {
    if (failure?.line == null || source !== this.#work.current.code) return
    const message = this.#content.assignmentT(explainFailure({ ...failure, line: null }))
    this.#editor.markProblem({ file: this.#editor.file, line: failure.line, message })
  }

  readonly #goToLine = async (line: number): Promise<void> => {
    if (!wideScreen.matches && this.pane !== 'run') this.pane = 'code'
    await this.updateComplete
    this.#editor.goTo(this.#editor.file, line)
    this.#editor.focus()
  }

  /** A counterexample is already recorded in detail. A passing run is not, so the code that passed it runs again. */
  async #openRun(result: TestedStage, number: number): Promise<void> {
    const extension = this.#extension
    try {
      await (await import('./run-viewer.ts')).defineRunViewer()
      const violation = number > result.passedRuns ? result.violation : null
      const experiment = violation?.experiment ?? (await this.#inspect(result, number, extension))
      if (experiment === null || extension !== this.#extension) return
      // Reopening the same run returns to where the student left it.
      if (this.openedRun?.experiment !== experiment) this.openedRun = { result, number, experiment, violation }
      const wasShown = this.pane === 'run'
      this.pane = 'run'
      await this.updateComplete
      if (!wasShown) this.renderRoot.querySelector<HTMLElement>('.pane.run')!.focus()
      const failure = violation?.failure
      if (failure?.line == null || result.source !== this.#work.current.code) return
      this.#markFailure(failure, result.source)
      this.#editor.goTo(this.#editor.file, failure.line)
    } catch (error) {
      this.status = { type: 'failed', error }
    }
  }

  #closeRun(): void {
    this.openedRun = null
    if (this.pane === 'run') this.pane = 'tests'
  }

  /** Returns null if the sandbox is busy, or if the student cancels. */
  async #inspect({ stage, source }: TestedStage, number: number, extension: Extension): Promise<Experiment | null> {
    if (this.#run !== null) return null
    const { assignment } = this.#content
    const { status } = this
    const run = new AbortController()
    this.#run = run
    this.status = { type: 'inspecting' }
    try {
      return await this.#grader.withRunner(assignment, { extension, source }, run.signal, runner =>
        inspectRun(assignment, stage, number, runner),
      )
    } catch (error) {
      if (run.signal.aborted) return null
      throw error
    } finally {
      if (!run.signal.aborted) {
        this.#run = null
        this.status = status
        this.#prepare()
      }
    }
  }

  protected override render(): TemplateResult {
    const { t } = this.#content
    const isWide = wideScreen.matches
    const pane = isWide && this.pane === 'code' ? 'handout' : this.pane
    const panes = (Object.keys(paneTitles) as Pane[]).filter(
      name => ({ handout: true, api: true, tests: true, code: !isWide, run: this.openedRun, live: this.tabsRun })[name],
    )
    const results = this.#resultsContext()
    const section = (name: Pane, content: unknown) =>
      html`<section class="pane ${name}" tabindex="0" aria-label=${t(paneTitles[name])} ?hidden=${pane !== name}>${content}</section>`
    return html`${this.#renderToolbar()}
      <div class="work">
        <div class="tabs">
          ${panes.map(name => html`<button type="button" aria-pressed=${name === pane} @click=${() => void ((this.pane = name))}>${t(paneTitles[name])}</button>`)}
        </div>
        ${section('handout', html`<slot name="handout"></slot>`)} ${section('api', html`<slot name="api"></slot>`)}
        ${section('tests', renderStageList(results))}
        ${this.openedRun === null ? nothing : section('run', renderRunPane(this.openedRun, results))}
        ${this.tabsRun === null ? nothing : section('live', this.#renderTabsRun(this.tabsRun))}
        <section class="code" aria-label=${t(paneTitles.code)} ?hidden=${!isWide && pane !== 'code' && pane !== 'run'}>
          ${this.#renderFileBar()} ${this.#renderNotices()}
          <div class="editor"></div>
          <p class="quiet keys">${t('Press Ctrl+Enter to run. To leave the editor, press Escape and then Tab.')}</p>
        </section>
      </div>`
  }

  /** The buttons stay focusable while they are unavailable, so that starting or ending a run does not drop the keyboard's focus. */
  #renderToolbar(): TemplateResult {
    const { t } = this.#content
    const isRunning = this.#run !== null
    const download = this.#extension === 'py' ? this.download : null
    return html`<div class="bar toolbar">
      <div class="languages" role="group" aria-label=${t('Programming language')}>
        ${extensions.map(extension => html`<button type="button" aria-pressed=${extension === this.#extension} @click=${() => this.#chooseLanguage(extension)}>${programmingLanguages[extension]}</button>`)}
      </div>
      <button type="button" class="primary" aria-disabled=${isRunning} @click=${() => this.#runTests()}>${t('Run tests')}</button>
      <button type="button" class="on-tabs" aria-disabled=${isRunning} @click=${() => this.#runOnTabs('start')}>${t('Run on my tabs')}</button>
      ${
        this.tabsRun === null
          ? nothing
          : html`<button type="button" @click=${() => open(location.href, '_blank', 'noopener')}>${t('Add a tab')}</button>
              <button type="button" @click=${() => this.#leaveTabsRun()}>${t('Leave the run')}</button>`
      }
      <button type="button" aria-disabled=${!isRunning} @click=${() => this.#cancel()}>${t('Cancel')}</button>
      <div class="status" role="status">${download === null ? renderStatus(this.status, this.#content, this.#goToLine) : renderDownload(download, t)}</div>
    </div>`
  }

  #renderTabsRun(tabsRun: TabsRun): TemplateResult {
    const isOutdated = tabsRun.source !== this.#work.current.code
    return html`<p class="notice" ?hidden=${!isOutdated}>${this.#content.t('The nodes are running different code. Choose “Run on my tabs” to restart them with the code in the editor.')}</p>
      ${tabsRun}`
  }

  #resultsContext(): StageList {
    const { work, results } = this.#solutions[this.#extension]
    return {
      ...this.#content,
      fileName: work.fileName,
      source: work.current.code,
      results,
      isRunning: this.#run !== null,
      run: stage => void this.#runTests(stage),
      openRun: (result, number) => void this.#openRun(result, number),
      goToLine: this.#goToLine,
    }
  }

  #renderFileBar(): TemplateResult {
    const { t } = this.#content
    const { fileName, current, starter, earlierVersions } = this.#work
    const isStarter = current.code === starter.code
    const time = new Intl.DateTimeFormat(t.language, { dateStyle: 'short', timeStyle: 'medium' })
    const restore = ({ target }: Event) =>
      this.#replace(earlierVersions[Number((target as HTMLSelectElement).value)]!.version, 'restored')
    return html`<div class="bar file">
      <code>${fileName}</code>
      <select aria-label=${t('Earlier versions')} ?hidden=${earlierVersions.length === 0} .selectedIndex=${live(0)} @change=${restore}>
        <option disabled selected>${t('Earlier versions')}</option>
        ${earlierVersions.map(({ replacedAtMs }, index) => html`<option value=${index}>${time.format(replacedAtMs)}</option>`)}
      </select>
      <button type="button" @click=${() => downloadFile(fileName, new Blob([this.#work.current.code]))}>${t('Export')}</button>
      <button type="button" @click=${() => this.renderRoot.querySelector('input')!.click()}>${t('Import')}</button>
      <input type="file" hidden @change=${({ target }: Event) => this.#import(target as HTMLInputElement)} />
      <button type="button" aria-disabled=${isStarter} @click=${() => isStarter || this.#replace(starter, 'reset')}>${t('Reset')}</button>
    </div>`
  }

  #renderNotices(): TemplateResult {
    const { t } = this.#content
    const { type, replaced } = this.notice ?? {}
    return html`<div aria-live="polite">
      ${isUnreadable(this.#work.saved.loadError) ? html`<p class="notice failure">${t('Your saved code could not be loaded. It has not been changed. Reload the page to try again.')}</p>` : nothing}
      ${this.#work.saved.saveError ? html`<p class="notice failure">${t('Your browser could not save your code. Export it to keep it.')}</p>` : nothing}
      ${
        type === undefined
          ? nothing
          : html`<div class="bar notice">${t(notices[type])}
              ${replaced === undefined ? nothing : html`<button type="button" @click=${() => this.#replace(replaced, null)}>${t('Undo')}</button>`}
            </div>`
      }
    </div>`
  }
}
