// The card's editor, with the other peers' cursors and the text colored by author. Unlike a textarea, CodeMirror keeps a phone
// keyboard's unfinished word intact when a remote edit arrives. It is large, so it loads only once a card is shown.

import type { DocumentModel } from '../../../services/activities/document/document-model.ts'
import type { CardContext } from '../../../services/activities/scene.ts'
import { type Collaborator, Collaborators } from '../../documents/collaborators.ts'
import type { AuthorLook } from '../../documents/editor/author-colors.ts'
import { CodeMirrorEditor } from '../../documents/editor/codemirror-editor.ts'

export type EditorContext = CardContext & { readonly isReadOnly?: boolean }

/** An editor outlives its card, so that the peer keeps its cursor and its undo history. */
const editors = new WeakMap<DocumentModel, ReplicaEditor>()

export function showEditor(container: Element, model: DocumentModel, context: EditorContext): void {
  if (!container.isConnected || model.signal.aborted) return
  const editor = editors.get(model) ?? new ReplicaEditor(model, context, container.getRootNode() as ShadowRoot)
  editors.set(model, editor)
  editor.showIn(container, context)
}

class ReplicaEditor {
  readonly #model: DocumentModel
  readonly #collaborators: Collaborators
  readonly #editor: CodeMirrorEditor
  #context: CardContext
  /** The names and colors that were last applied. */
  #legend = ''

  constructor(model: DocumentModel, context: CardContext, root: ShadowRoot) {
    this.#model = model
    this.#context = context
    this.#collaborators = new Collaborators(model.document, () => {})
    const inPeerColors = () => this.#collaborators.list.map(other => this.#inPeerColor(other))
    const collaborators = {
      get list() {
        return inPeerColors()
      },
    }
    this.#editor = new CodeMirrorEditor({
      handle: { document: model.document, collaborators },
      root,
      t: context.t,
      isReadOnly: false,
      doesTabIndent: false,
      changed: () => {},
      authorLooks: () => client => this.#lookOf(client),
    })
    model.signal.addEventListener('abort', () => this.#editor.close())
  }

  showIn(container: Element, context: EditorContext): void {
    const { t, peers, isReadOnly = false } = context
    const { element } = this.#editor
    this.#context = context
    if (element.parentNode !== container) container.replaceChildren(element)
    this.#editor.configure(t, isReadOnly)
    const legend = JSON.stringify(peers.members.map(({ id, name, color }) => [id, name, color]))
    if (legend === this.#legend) return
    this.#legend = legend
    const self = peers.get(this.#model.self)
    if (self !== undefined) this.#collaborators.publishProfile({ name: self.name, color: self.color })
    this.#editor.redraw()
  }

  #inPeerColor(other: Collaborator): Collaborator {
    const author = this.#model.authorOf(other.clientId)
    const member = author === null ? undefined : this.#context.peers.get(author)
    return member === undefined ? other : { ...other, name: member.name, colorIndex: member.color }
  }

  #lookOf(client: number): AuthorLook | undefined {
    const { peers } = this.#context
    const author = this.#model.authorOf(client)
    return author === null ? undefined : { name: peers.nameOf(author), hue: peers.hueOf(author) }
  }
}
