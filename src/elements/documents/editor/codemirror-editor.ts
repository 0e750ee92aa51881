// CodeMirror editor in a shadow tree, synchronized with the yjs text of a document.

import { defaultKeymap, indentWithTab } from '@codemirror/commands'
import { Compartment, EditorState, type Extension, Prec } from '@codemirror/state'
import { Decoration, EditorView, highlightSpecialChars, type KeyBinding, keymap, placeholder } from '@codemirror/view'
import { yUndoManagerKeymap } from 'y-codemirror.next'
import { Doc, type Text, UndoManager } from 'yjs'
import type { Translator } from '../../../locales/translator.ts'
import { compareTexts, isRemovedTextBack, plainTextOf, yjsTextName } from '../../../services/documents/plain-text.ts'
import type { SharedDocument } from '../../../services/documents/public-types.ts'
import type { Collaborators } from '../collaborators.ts'
import { type AuthorLookOf, authorColors } from './author-colors.ts'
import { markdownCheckboxes } from './markdown-checkboxes.ts'
import { type MarkdownFormat, toggleMarkdownFormat } from './markdown-formatting-commands.ts'
import { markdownHighlighting } from './markdown-highlighting.ts'
import { markdownSupport } from './markdown-support.ts'
import { remoteCursors, revealCursor } from './remote-cursors.ts'
import { yjsBinding } from './yjs-codemirror-binding.ts'

interface CodeMirrorEditorOptions {
  readonly handle: { readonly document: SharedDocument; readonly collaborators: Pick<Collaborators, 'list'> }
  readonly root: ShadowRoot
  readonly t: Translator
  readonly isReadOnly: boolean
  /** Whether Tab indents instead of moving the focus. If so, the element with the ID `keys` must say how to leave. */
  readonly doesTabIndent: boolean
  /** Shows tasks with a checkbox instead of their marker, and turns on the browser's spelling aids. */
  readonly isNote?: boolean
  /** Called when the text or the undo stack changes. */
  readonly changed: () => void
  /** Colors the text by author, unless it returns null. Call `redraw` when its answers change. */
  readonly authorLooks?: () => AuthorLookOf | null
}

export class CodeMirrorEditor {
  readonly text: Text
  readonly undoManager: UndoManager
  readonly #view: EditorView
  readonly #accessCompartment = new Compartment()
  readonly #changed: () => void
  readonly #doesTabIndent: boolean
  #t: Translator

  constructor({ handle, root, t, isReadOnly, doesTabIndent, isNote, changed, authorLooks }: CodeMirrorEditorOptions) {
    const { document, collaborators } = handle
    this.text = document.doc.getText(yjsTextName)
    this.undoManager = new UndoManager(this.text)
    this.#changed = changed
    this.#doesTabIndent = doesTabIndent
    this.#t = t
    this.#view = new EditorView({
      root,
      state: EditorState.create({
        doc: plainTextOf(this.text),
        extensions: [
          plainText,
          readKeysAtOnce,
          EditorView.clipboardInputFilter.of(pasted => pasted.replace(/\r\n?/g, '\n')),
          keymap.of([
            escapeKeyBinding,
            ...formatKeyBindings,
            ...defaultKeymap,
            ...(doesTabIndent ? [indentWithTab] : []),
          ]),
          markdownSupport(),
          markdownHighlighting,
          isNote ? [markdownCheckboxes, spellingAids] : [],
          yjsBinding(this.text, this.undoManager),
          remoteCursors({
            text: this.text,
            name: yjsTextName,
            awareness: document.awareness,
            collaborators,
            unnamed: () => this.#t('Guest'),
          }),
          this.#accessCompartment.of(accessExtensions(t, isReadOnly, doesTabIndent)),
          authorLooks === undefined ? [] : authorColors(this.text, authorLooks),
        ],
      }),
    })
    this.text.observe(changed)
    for (const event of ['stack-item-added', 'stack-item-popped', 'stack-cleared'] as const)
      this.undoManager.on(event, changed)
  }

  get view(): EditorView {
    return this.#view
  }

  get element(): HTMLElement {
    return this.#view.dom
  }

  focus(): void {
    this.#view.focus()
  }

  redraw(): void {
    this.#view.dispatch({})
  }

  /** Scrolls to a collaborator's cursor. Returns false if they have none. */
  revealCursor(clientId: number): boolean {
    return revealCursor(this.#view, clientId)
  }

  toggleFormat(format: MarkdownFormat): void {
    this.#view.dispatch(toggleMarkdownFormat(this.#view.state, format), {
      scrollIntoView: true,
      userEvent: 'input.format',
    })
    this.#view.focus()
  }

  /** Updates the language and the write permission. */
  configure(t: Translator, isReadOnly: boolean): void {
    if (t === this.#t && isReadOnly === this.#view.state.readOnly) return
    this.#t = t
    this.#view.dispatch({
      effects: this.#accessCompartment.reconfigure(accessExtensions(t, isReadOnly, this.#doesTabIndent)),
    })
  }

  close(): void {
    this.text.unobserve(this.#changed)
    this.undoManager.destroy()
    this.#view.destroy()
  }
}

/** Shows the changes between two versions, scrolled to the first one. */
export function showChanges(
  parent: Element,
  [earlier, later]: readonly [Doc | null, Doc],
  lookOf: AuthorLookOf,
  t: Translator,
): { readonly hasChanges: boolean; isRemovedTextBack(current: string): boolean; close(): void } {
  const parts = compareTexts(earlier ?? new Doc(), later)
  let end = 0
  const marks = parts.flatMap(({ text, change }) => {
    end += text.length
    if (change === null || text === '') return []
    const look = change.type === 'added' ? lookOf(change.client) : undefined
    const author = look && { class: look.hue, attributes: { title: look.name } }
    return Decoration.mark({ tagName: change.type === 'added' ? 'ins' : 'del', ...author }).range(
      end - text.length,
      end,
    )
  })
  const view = new EditorView({
    parent,
    root: parent.getRootNode() as ShadowRoot,
    doc: parts.map(({ text }) => text).join(''),
    scrollTo: EditorView.scrollIntoView(marks[0]?.from ?? 0, { y: 'nearest', yMargin: 100 }),
    extensions: [
      plainText,
      EditorView.decorations.of(Decoration.set(marks)),
      EditorView.editable.of(false),
      EditorView.contentAttributes.of({
        'aria-label': t('Changes in this version'),
        'aria-readonly': 'true',
        tabindex: '0',
      }),
    ],
  })
  return {
    hasChanges: marks.length > 0,
    isRemovedTextBack: current => isRemovedTextBack(parts, current),
    close: () => view.destroy(),
  }
}

const spellingAids = EditorView.contentAttributes.of({
  spellcheck: 'true',
  autocorrect: 'on',
  autocapitalize: 'sentences',
})

const plainText: Extension = [
  EditorState.lineSeparator.of('\n'), // yjs counts one character per line break
  EditorView.lineWrapping,
  highlightSpecialChars({ render: renderCodePoint }),
]

/** A read-only text stays focusable for keyboard scrolling. */
const accessExtensions = (t: Translator, isReadOnly: boolean, doesTabIndent: boolean): Extension => [
  EditorState.readOnly.of(isReadOnly),
  EditorView.editable.of(!isReadOnly),
  isReadOnly
    ? ignoreNativeUndo
    : [placeholder(t('Write here. You can use Markdown.')), keymap.of(yUndoManagerKeymap as KeyBinding[])],
  EditorView.contentAttributes.of({
    'aria-label': t('Text'),
    ...(isReadOnly ? { tabindex: '0' } : doesTabIndent && { 'aria-describedby': 'keys' }),
  }),
]

/**
 * CodeMirror learns of typed text from a mutation observer, which Chromium calls only after some script has run. If that script
 * updated or measured the editor, the text would be discarded. An empty listener gets the observer called first.
 */
const readKeysAtOnce = EditorView.domEventObservers({ input() {} })

/** y-codemirror.next would obey the browser's undo command even in a read-only editor. */
const ignoreNativeUndo = Prec.high(EditorView.domEventHandlers({ beforeinput: () => true }))

/** Shows invisible characters and text direction marks by their code point. */
function renderCodePoint(code: number): HTMLElement {
  const mark = document.createElement('span')
  mark.className = 'code-point'
  mark.textContent = `U+${code.toString(16).toUpperCase().padStart(4, '0')}`
  return mark
}

/** Time after Escape during which Tab moves the focus out of the editor. */
const tabLeavesWithinMs = 2000

/** Replaces the default binding, which would clear the selection that toolbar commands need. */
const escapeKeyBinding: KeyBinding = {
  key: 'Escape',
  run(view) {
    view.setTabFocusMode(tabLeavesWithinMs)
    return view.state.selection.ranges.length === 1
  },
}

const toggleFormatCommand = (format: MarkdownFormat) => (view: EditorView) => {
  if (!view.state.readOnly) view.dispatch(toggleMarkdownFormat(view.state, format), { userEvent: 'input.format' })
  return true
}

const formatKeyBindings: readonly KeyBinding[] = [
  { key: 'Mod-b', run: toggleFormatCommand('strong') },
  { key: 'Mod-i', run: toggleFormatCommand('emphasis') },
  { key: 'Mod-k', run: toggleFormatCommand('link') },
]
