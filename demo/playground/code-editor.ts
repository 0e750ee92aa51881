// Edits the files of a project in CodeMirror, with type information, completion and errors from the TypeScript compiler.

import {
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  closeBrackets,
  closeBracketsKeymap,
  completionKeymap,
} from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands'
import { javascript } from '@codemirror/lang-javascript'
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language'
import { type Diagnostic, forceLinting, linter, lintGutter } from '@codemirror/lint'
import { EditorState, type Extension, type Line, StateEffect, type Text } from '@codemirror/state'
import { EditorView, highlightActiveLine, hoverTooltip, keymap, lineNumbers, type Tooltip } from '@codemirror/view'
import { tagHighlighter, tags } from '@lezer/highlight'
import type { Compiler } from './compiler/compiler.ts'
import type { Files } from './edits.ts'

interface LineProblem {
  readonly file: string
  readonly line: number
  readonly message: string
}

interface CodeEditorOptions {
  readonly root: ShadowRoot
  readonly label: string
  /** Returns null for code from a link. A malicious type can use gigabytes and crash every tab in the process. */
  readonly typeChecker: () => Compiler | null
  readonly onEdit: () => void
  readonly onRun: () => void
}

const problemChanged = StateEffect.define<null>()

/** By default, centering a line also scrolls the page, which would push the toolbar out of view. */
const centerWithinEditor = EditorView.scrollHandler.of((view, { head }, { y }) => {
  if (y === 'center') view.scrollDOM.scrollTop = view.lineBlockAt(head).top - view.scrollDOM.clientHeight / 2
  return y === 'center'
})

/**
 * On focus, the browser moves the caret to the start of the editor, and CodeMirror moves it back in a later task. On a busy
 * page, a keystroke can arrive in between and be lost or inserted on line 1. `view.focus()` restores the caret immediately.
 */
const restoreCaretOnFocus = EditorView.domEventObservers({ focus: (_event, view) => view.focus() })

/** Uses CSS classes, so that the colors follow the page's light or dark theme. */
const codeHighlighting = syntaxHighlighting(
  tagHighlighter([
    { tag: tags.comment, class: 'code-comment' },
    { tag: [tags.keyword, tags.modifier, tags.operatorKeyword], class: 'code-keyword' },
    { tag: [tags.string, tags.number, tags.bool, tags.null], class: 'code-value' },
    { tag: [tags.typeName, tags.className], class: 'code-type' },
  ]),
)

export class CodeEditor {
  readonly #view: EditorView
  readonly #extensions: Extension
  readonly #typeChecker: () => Compiler | null
  readonly #typeScript: Extension = [
    javascript({ typescript: true }),
    autocompletion({ override: [context => this.#complete(context)] }),
    hoverTooltip((_view, position) => this.#describe(position)),
  ]
  #languageSupport = this.#typeScript
  /** Keeps the cursor and undo history of the files that are not showing. */
  readonly #states = new Map<string, EditorState>()
  #files: Files = {}
  #file = ''
  /** The error from the last run. It stays marked until the next edit. */
  #problem: LineProblem | null = null

  constructor({ root, label, typeChecker, onEdit, onRun }: CodeEditorOptions) {
    this.#typeChecker = typeChecker
    const run = (): boolean => {
      onRun()
      return true
    }
    this.#extensions = [
      lineNumbers(),
      lintGutter(),
      history(),
      bracketMatching(),
      closeBrackets(),
      indentOnInput(),
      highlightActiveLine(),
      EditorView.lineWrapping,
      centerWithinEditor,
      restoreCaretOnFocus,
      codeHighlighting,
      linter(view => this.#findErrors(view), {
        needsRefresh: ({ transactions }) => transactions.some(({ effects }) => effects.some(e => e.is(problemChanged))),
      }),
      keymap.of([
        { key: 'Mod-Enter', run },
        ...closeBracketsKeymap,
        ...completionKeymap,
        ...historyKeymap,
        ...defaultKeymap,
        indentWithTab, // Escape followed by Tab still leaves the editor.
      ]),
      EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
      EditorView.updateListener.of(({ docChanged, state }) => {
        if (!docChanged) return
        this.#files = { ...this.#files, [this.#file]: state.doc.toString() }
        this.#problem = null
        onEdit()
      }),
    ]
    this.#view = new EditorView({ root })
  }

  get element(): HTMLElement {
    return this.#view.dom
  }

  get files(): Files {
    return this.#files
  }

  /** The path of the file that is showing. */
  get file(): string {
    return this.#file
  }

  /** Replaces all files. This does not count as an edit. Files in another language than TypeScript bring their own support. */
  load(files: Files, file: string, languageSupport: Extension = this.#typeScript): void {
    this.#languageSupport = languageSupport
    this.#files = files
    this.#file = file
    this.#problem = null
    this.#states.clear()
    this.#view.setState(this.#stateOf(file))
    this.#view.contentDOM.blur() // A link can arrive while the reader is typing, and the next key would adopt its code.
    this.goTo(file, 1)
  }

  /** Without a line, the cursor returns to where it was in that file. */
  goTo(file: string, line: number | null = null): void {
    if (file !== this.#file) {
      this.#states.set(this.#file, this.#view.state)
      this.#file = file
      this.#view.setState(this.#stateOf(file))
    }
    const { doc, selection } = this.#view.state
    const anchor = line === null ? selection.main.head : lineAt(doc, line).from
    this.#view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) })
  }

  focus(): void {
    this.#view.focus()
  }

  /** Replaces the text of the current file, as an edit that can be undone. */
  replaceText(text: string): void {
    this.#view.dispatch({ changes: { from: 0, to: this.#view.state.doc.length, insert: text } })
  }

  markProblem(problem: LineProblem | null): void {
    if (problem === this.#problem) return
    this.#problem = problem
    this.#view.dispatch({ effects: problemChanged.of(null) })
    forceLinting(this.#view)
  }

  #stateOf(file: string): EditorState {
    const extensions = [this.#extensions, this.#languageSupport]
    return this.#states.get(file) ?? EditorState.create({ doc: this.#files[file]!, extensions })
  }

  async #findErrors({ state: { doc } }: EditorView): Promise<readonly Diagnostic[]> {
    const errors = (await this.#typeChecker()?.call('findErrors', this.#files, this.#file)) ?? []
    const found = errors.map(({ from, to, message }): Diagnostic => ({ from, to, message, severity: 'error' }))
    const problem = this.#problem
    if (problem?.file !== this.#file || errors.some(({ message }) => message === problem.message)) return found
    const { from, to } = lineAt(doc, problem.line)
    return [...found, { from, to, severity: 'error', message: problem.message }]
  }

  async #complete(context: CompletionContext): Promise<CompletionResult | null> {
    const word = context.matchBefore(/[\w$]*/)!
    const isAfterDot = context.state.sliceDoc(word.from - 1, word.from) === '.'
    if (!context.explicit && !isAfterDot && word.text === '') return null
    const place = [this.#files, this.#file, context.pos] as const
    const found = (await this.#typeChecker()?.call('complete', ...place)) ?? []
    const options = found.map(({ label, kind }) => ({
      label,
      type: kind,
      info: async () => {
        const description = await this.#typeChecker()?.call('describeCompletion', ...place, label)
        return description == null ? null : textElement(description)
      },
    }))
    return { from: word.from, options, validFor: /^[\w$]*$/ }
  }

  async #describe(position: number): Promise<Tooltip | null> {
    const found = await this.#typeChecker()?.call('describe', this.#files, this.#file, position)
    if (found == null) return null
    const { from, to, type, documentation } = found
    return {
      pos: from,
      end: to,
      above: true,
      create: () => ({ dom: textElement(`${type}\n\n${documentation}`.trim()) }),
    }
  }
}

/** Line numbers come from links and from the sandbox, so they may be out of range. */
const lineAt = (doc: Text, line: number): Line => doc.line(Math.max(1, Math.min(line, doc.lines)))

function textElement(text: string): HTMLElement {
  const element = document.createElement('div')
  element.className = 'description'
  element.textContent = text
  return element
}
