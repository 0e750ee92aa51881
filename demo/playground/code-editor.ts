// Code editor of the playground: CodeMirror, with types, completion and errors from the TypeScript compiler.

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
import { bracketMatching, indentOnInput } from '@codemirror/language'
import { type Diagnostic, forceLinting, linter, lintGutter } from '@codemirror/lint'
import { EditorState } from '@codemirror/state'
import { EditorView, highlightActiveLine, hoverTooltip, keymap, lineNumbers, type Tooltip } from '@codemirror/view'
import { codeHighlighting } from './code-highlighting.ts'
import type { Compiler } from './compiler/compiler.ts'

export interface LineProblem {
  readonly line: number
  readonly message: string
}

interface CodeEditorOptions {
  readonly root: ShadowRoot
  readonly text: string
  readonly label: string
  /** Null for code of a stranger: checking some types takes gigabytes, and ends all tabs that share the process. */
  readonly typeChecker: () => Compiler | null
  readonly onChange: () => void
  readonly onRun: () => void
}

export class CodeEditor {
  readonly #view: EditorView
  readonly #typeChecker: () => Compiler | null
  /** What happened when the code ran, until it changes. */
  #problem: LineProblem | null = null

  constructor({ root, text, label, typeChecker, onChange, onRun }: CodeEditorOptions) {
    this.#typeChecker = typeChecker
    const run = (): boolean => {
      onRun()
      return true
    }
    this.#view = new EditorView({
      root,
      state: EditorState.create({
        doc: text,
        extensions: [
          lineNumbers(),
          lintGutter(),
          history(),
          bracketMatching(),
          closeBrackets(),
          indentOnInput(),
          highlightActiveLine(),
          EditorView.lineWrapping,
          javascript({ typescript: true }),
          codeHighlighting,
          autocompletion({ override: [context => this.#complete(context)] }),
          hoverTooltip((view, position) => this.#describe(view, position)),
          linter(view => this.#findErrors(view)),
          keymap.of([
            { key: 'Mod-Enter', run },
            ...closeBracketsKeymap,
            ...completionKeymap,
            ...historyKeymap,
            ...defaultKeymap,
            indentWithTab, // Escape, then Tab, leaves the editor
          ]),
          EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
          EditorView.updateListener.of(({ docChanged }) => {
            if (!docChanged) return
            this.#problem = null
            onChange()
          }),
        ],
      }),
    })
  }

  get element(): HTMLElement {
    return this.#view.dom
  }

  get text(): string {
    return this.#view.state.doc.toString()
  }

  /** Can be undone. */
  set text(text: string) {
    this.#view.dispatch({
      changes: { from: 0, to: this.#view.state.doc.length, insert: text },
      selection: { anchor: 0 },
    })
  }

  blur(): void {
    this.#view.contentDOM.blur()
  }

  /** Marks a line until the text changes. */
  showProblem(problem: LineProblem | null): void {
    if (problem === this.#problem) return
    this.#problem = problem
    forceLinting(this.#view)
  }

  goToLine(line: number): void {
    const { from } = this.#view.state.doc.line(line)
    this.#view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: 'center' }) })
    this.#view.focus()
  }

  async #findErrors({ state: { doc } }: EditorView): Promise<readonly Diagnostic[]> {
    const errors = (await this.#typeChecker()?.call('findErrors', doc.toString())) ?? []
    const found = errors.map((error): Diagnostic => ({ ...error, severity: 'error' }))
    if (this.#problem === null || this.#problem.line > doc.lines) return found
    const { from, to } = doc.line(this.#problem.line)
    return [...found, { from, to, severity: 'error', message: this.#problem.message }]
  }

  async #complete(context: CompletionContext): Promise<CompletionResult | null> {
    const word = context.matchBefore(/[\w$]*/)!
    const isAfterDot = context.state.sliceDoc(word.from - 1, word.from) === '.'
    if (!context.explicit && !isAfterDot && word.text === '') return null
    const text = context.state.doc.toString()
    const found = (await this.#typeChecker()?.call('complete', text, context.pos)) ?? []
    const options = found.map(({ label, kind }) => ({
      label,
      type: kind,
      info: async () => {
        const description = await this.#typeChecker()?.call('describeCompletion', text, context.pos, label)
        return description == null ? null : textElement(description)
      },
    }))
    return { from: word.from, options, validFor: /^[\w$]*$/ }
  }

  async #describe({ state }: EditorView, position: number): Promise<Tooltip | null> {
    const found = await this.#typeChecker()?.call('describe', state.doc.toString(), position)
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

function textElement(text: string): HTMLElement {
  const element = document.createElement('div')
  element.className = 'description'
  element.textContent = text
  return element
}
