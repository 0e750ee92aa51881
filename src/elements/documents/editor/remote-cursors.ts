// CodeMirror extension that shows the cursors and selections of other collaborators. Positions come from other peers and
// are validated; invalid ones are ignored. Cursors are drawn above the text, not in it: on a slow computer, CodeMirror
// would take their names for typed text.

import { EditorSelection, type EditorState, type Extension, type Range, StateEffect } from '@codemirror/state'
import {
  Decoration,
  type DecorationSet,
  EditorView,
  layer,
  type PluginValue,
  RectangleMarker,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view'
import type { Awareness } from 'y-protocols/awareness'
import {
  compareRelativePositions,
  createAbsolutePositionFromRelativePosition,
  createID,
  createRelativePositionFromTypeIndex,
  type ID,
  RelativePosition,
  type Text,
} from 'yjs'
import { avatarTextOf, type Collaborators, displayNameOf } from '../collaborators.ts'

interface RemoteCursorsOptions {
  readonly text: Text
  readonly name: string
  readonly awareness: Awareness
  readonly collaborators: Pick<Collaborators, 'list'>
  readonly unnamed: () => string
}

const remoteCursorsMoved = StateEffect.define<null>()

const plugin = ViewPlugin.define((view, options: RemoteCursorsOptions) => new RemoteCursors(view, options), {
  decorations: ({ selections }) => selections,
})

export function remoteCursors(options: RemoteCursorsOptions): Extension {
  const carets = layer({
    above: true,
    update: haveCursorsMoved,
    markers: view => view.plugin(plugin)!.carets.flatMap(caret => CaretMarker.for(view, caret)),
  })
  return [plugin.of(options), carets]
}

export function revealCursor(view: EditorView, clientId: number): boolean {
  const cursors = view.plugin(plugin)!
  const caret = cursors.carets.find(caret => caret.clientId === clientId)
  if (caret === undefined) return false
  cursors.revealCount++
  view.dispatch({ effects: [EditorView.scrollIntoView(caret.index, { y: 'center' }), remoteCursorsMoved.of(null)] })
  return true
}

const haveCursorsMoved = ({ docChanged, transactions }: ViewUpdate): boolean =>
  docChanged || transactions.some(({ effects }) => effects.some(effect => effect.is(remoteCursorsMoved)))

type AwarenessChange = { readonly added: number[]; readonly updated: number[]; readonly removed: number[] }

class RemoteCursors implements PluginValue {
  selections: DecorationSet = Decoration.none
  carets: readonly Caret[] = []
  /** Jumping to a cursor shows the names again. */
  revealCount = 0
  readonly #view: EditorView
  readonly #options: RemoteCursorsOptions
  #frame: number | null = null

  constructor(view: EditorView, options: RemoteCursorsOptions) {
    this.#view = view
    this.#options = options
    this.#locateCursors(view.state)
    options.awareness.on('change', this.#onAwarenessChange)
  }

  update(update: ViewUpdate): void {
    const { docChanged, selectionSet, focusChanged, view, state } = update
    if ((docChanged || selectionSet || focusChanged) && view.hasFocus) this.#publishCursor()
    if (haveCursorsMoved(update)) this.#locateCursors(state)
  }

  destroy(): void {
    const { awareness } = this.#options
    awareness.off('change', this.#onAwarenessChange)
    if (this.#frame !== null) cancelAnimationFrame(this.#frame)
    if (awareness.getLocalState() !== null) awareness.setLocalStateField('cursor', null)
  }

  /** Batches changes per frame, because locating a cursor takes time proportional to the text's history. */
  readonly #onAwarenessChange = ({ added, updated, removed }: AwarenessChange): void => {
    const isOther = (client: number) => client !== this.#options.awareness.clientID
    if (![...added, ...updated, ...removed].some(isOther)) return
    this.#frame ??= requestAnimationFrame(() => {
      this.#frame = null
      this.#view.dispatch({ effects: remoteCursorsMoved.of(null) })
    })
  }

  /** Uses the `cursor` format of y-codemirror.next, so that other bindings can read it. */
  #publishCursor(): void {
    const { awareness, text } = this.#options
    const { anchor, head } = this.#view.state.selection.main
    const [from, to] = [anchor, head].map(index => createRelativePositionFromTypeIndex(text, index))
    const published = awareness.getLocalState()?.cursor as { anchor: RelativePosition; head: RelativePosition } | null
    if (published && compareRelativePositions(published.anchor, from!) && compareRelativePositions(published.head, to!))
      return
    if (awareness.getLocalState() !== null) awareness.setLocalStateField('cursor', { anchor: from, head: to })
  }

  #locateCursors(state: EditorState): void {
    const selections: Range<Decoration>[] = []
    const carets: Caret[] = []
    for (const collaborator of this.#options.collaborators.list) {
      if (collaborator.isSelf || collaborator.isAway) continue
      const cursor = fieldsOf(collaborator.awarenessState.cursor)
      const headPosition = parseRelativePosition(cursor.head, this.#options.name)
      const anchor = this.#indexOf(parseRelativePosition(cursor.anchor, this.#options.name), state)
      const head = this.#indexOf(headPosition, state)
      if (anchor === null || head === null) continue
      const [from, to] = [Math.min(anchor, head), Math.max(anchor, head)]
      const { colorIndex } = collaborator
      if (from < to) selections.push(Decoration.mark({ class: `peer-selection hue-${colorIndex}` }).range(from, to))
      carets.push({
        clientId: collaborator.clientId,
        index: head,
        side: head > anchor ? -1 : 1,
        name: displayNameOf(collaborator, this.#options.unnamed()),
        initials: avatarTextOf(collaborator),
        colorIndex,
        position: JSON.stringify([headPosition, this.revealCount]),
      })
    }
    this.selections = Decoration.set(selections, true)
    this.carets = carets
  }

  #indexOf(position: RelativePosition | null, { doc }: EditorState): number | null {
    const { text } = this.#options
    const found = position && text.doc && createAbsolutePositionFromRelativePosition(position, text.doc)
    if (found?.type !== text || found.index > doc.length) return null
    // A selection that ends within a surrogate pair would let the user click and type there.
    return /[\udc00-\udfff]/.test(doc.sliceString(found.index, found.index + 1))
      ? Math.max(0, found.index - 1)
      : found.index
  }
}

/** Null if invalid. Another text's name is rejected, because yjs would create that text. */
export function parseRelativePosition(value: unknown, name: string): RelativePosition | null {
  const { type, tname, item, assoc } = fieldsOf(value)
  if (tname != null && tname !== name) return null
  const [typeId, itemId] = [parseYjsId(type), parseYjsId(item)]
  if (typeId === null && itemId === null && tname == null) return null
  return new RelativePosition(typeId, tname ?? null, itemId, typeof assoc === 'number' ? assoc : 0)
}

function parseYjsId(value: unknown): ID | null {
  const { client, clock } = fieldsOf(value)
  return isNatural(client) && isNatural(clock) ? createID(client, clock) : null
}

const isNatural = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0

const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {}

interface Caret {
  readonly clientId: number
  readonly index: number
  readonly side: -1 | 1
  readonly name: string
  /** Shown instead of the name after a few seconds. */
  readonly initials: string
  readonly colorIndex: number
  /** The position as the collaborator sent it. When it changes, their name is shown again. */
  readonly position: string
}

class CaretMarker extends RectangleMarker {
  readonly #caret: Caret

  constructor(caret: Caret, { left, top, height }: RectangleMarker, isFlipped: boolean) {
    super(`peer-caret hue-${caret.colorIndex}${isFlipped ? ' flipped' : ''}`, left, top, null, height)
    this.#caret = caret
  }

  /** Returns no markers outside the viewport. */
  static for(view: EditorView, caret: Caret): CaretMarker[] {
    const rectangles = RectangleMarker.forRange(view, '', EditorSelection.cursor(caret.index, caret.side))
    // Near the right edge, the label extends to the left. Its width is estimated, because it has not been drawn yet.
    const { clientWidth } = view.scrollDOM
    const leftMax = Math.max(clientWidth / 2, clientWidth - 9 * caret.name.length - 8)
    return rectangles.map(rectangle => new CaretMarker(caret, rectangle, rectangle.left > leftMax))
  }

  override eq(other: CaretMarker): boolean {
    return super.eq(other) && this.#hasSameLabel(other)
  }

  override draw(): HTMLDivElement {
    const element = super.draw()
    const label = element.appendChild(document.createElement('span'))
    label.className = 'peer-name'
    for (const text of [this.#caret.name, this.#caret.initials])
      label.appendChild(document.createElement('span')).textContent = text
    return element
  }

  /** Returns false if the element cannot be reused and must be redrawn. */
  override update(element: HTMLElement, previous: CaretMarker): boolean {
    return this.#hasSameLabel(previous) && super.update(element, previous)
  }

  #hasSameLabel(other: CaretMarker): boolean {
    return this.#caret.name === other.#caret.name && this.#caret.position === other.#caret.position
  }
}
