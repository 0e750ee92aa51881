// Edits a lesson's source in the documents' editor. Nothing leaves the browser, and only a valid lesson is passed on.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import { type LessonPlan, parseLessonPlan } from '../../services/classroom/lesson-plan.ts'
import { openDocument } from '../../services/documents/open-document.ts'
import { deletePlainText, plainTextOf, yjsTextName } from '../../services/documents/plain-text.ts'
import { Collaborators } from '../documents/collaborators.ts'
import { CodeMirrorEditor } from '../documents/editor/codemirror-editor.ts'
import { codeMirrorStyles } from '../documents/editor/codemirror-styles.ts'
import { baseStyles } from '../shared/base-styles.ts'
import { siteUrl } from '../shared/site-url.ts'
import { checkLesson, chooseLessonFile, lessonErrorText, saveLessonFile } from './lesson-library.ts'
import { classroomStyles } from './styles.ts'

export interface LessonAction {
  readonly label: string
  run(plan: LessonPlan): void
}

const styles = css`
  :host { display: flex; flex-direction: column; gap: var(--space-2); }
  .row { align-items: center; }
  .row a { color: var(--accent); }
  .editor { flex: 1; min-block-size: 12rem; contain: size; overflow: hidden; border: 1px solid var(--field); border-radius: var(--radius-control); background: var(--ground); }
`

export class SwarmLessonEditor extends LitElement {
  static override readonly styles = [baseStyles, classroomStyles, codeMirrorStyles, styles]
  static override readonly properties = {
    t: { attribute: false },
    problem: { state: true },
    isChecking: { state: true },
  }

  /** The text to start with. */
  declare source: string
  declare t: Translator
  /** The first one is the primary. */
  declare actions: readonly LessonAction[]
  /** Called with the text after every edit, even if it is invalid. */
  declare keep: (source: string) => void
  declare private problem: unknown
  declare private isChecking: boolean
  #editor: CodeMirrorEditor | null = null
  #close = () => {}

  override connectedCallback(): void {
    super.connectedCallback()
    void this.updateComplete.then(() => this.isConnected && this.#open())
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#close()
  }

  #open(): void {
    const document = openDocument(null, 'lesson', { storage: 'memory' })
    document.doc.getText(yjsTextName).insert(0, this.source.replace(/\r\n?/g, '\n'))
    const editor = new CodeMirrorEditor({
      handle: { document, collaborators: new Collaborators(document, () => {}) },
      root: this.shadowRoot!,
      t: this.t,
      isReadOnly: false,
      doesTabIndent: false,
      changed: () => this.#changed(),
    })
    this.renderRoot.querySelector('.editor')!.replaceChildren(editor.element)
    this.#editor = editor
    this.#close = () => {
      editor.close()
      void document.close()
    }
  }

  get #text(): string {
    return plainTextOf(this.#editor!.text)
  }

  #changed(): void {
    this.keep(this.#text)
    try {
      parseLessonPlan(this.#text)
      this.problem = null
    } catch (error) {
      this.problem = error
    }
  }

  async #use(source: string, run: LessonAction['run']): Promise<void> {
    if (this.isChecking) return
    this.isChecking = true
    this.problem = await checkLesson(source).then(
      plan => void run(plan),
      error => error,
    )
    this.isChecking = false
  }

  /** It is an edit like any other, so Undo brings the earlier text back. */
  readonly #replaceText = ({ source }: LessonPlan): void => {
    const { text } = this.#editor!
    text.doc!.transact(() => {
      deletePlainText(text, 0, text.length)
      text.insert(0, source.replace(/\r\n?/g, '\n'))
    })
  }

  protected override render(): TemplateResult {
    const { t, problem, isChecking } = this
    const guide = siteUrl('demo/docs/pages/writing-lessons.html')
    return html`<div class="row">
        ${this.actions.map(({ label, run }, index) => html`<button type="button" class=${index === 0 ? 'primary' : ''} aria-disabled=${isChecking === true} @click=${() => this.#use(this.#text, run)}>${label}</button>`)}
        <button type="button" @click=${() => saveLessonFile(this.#text, t)}>${t('Save the lesson')}</button>
        <button type="button" @click=${async () => this.#use(await chooseLessonFile(), this.#replaceText)}>${t('Open a lesson file')}</button>
        ${guide === null ? nothing : html`<a href=${guide.href} target="_blank">${t('How to write a lesson')}</a>`}
      </div>
      <p class=${problem ? 'error' : 'quiet'} role="status">${isChecking ? t('Checking the lesson…') : problem ? lessonErrorText(problem, t) : nothing}</p>
      <div class="editor"></div>`
  }
}
