// Binds a yjs text to a CodeMirror editor. Extends y-codemirror.next, which fails on embedded objects that a peer may
// insert: here each becomes one character, the length that yjs counts.

import type { Extension } from '@codemirror/state'
import { type EditorView, type PluginValue, ViewPlugin, type ViewUpdate } from '@codemirror/view'
import { type YSyncConfig, yCollab, ySync, ySyncAnnotation, ySyncFacet } from 'y-codemirror.next'
import type { Text, Transaction, UndoManager, YTextEvent } from 'yjs'
import { deletePlainText, plainTextChangesOf } from '../../../services/documents/plain-text.ts'

export function yjsBinding(text: Text, undoManager: UndoManager): Extension {
  const parts = yCollab(text, null, { undoManager }) as readonly Extension[]
  return parts.map(part => (part === ySync ? yjsSyncPlugin : part))
}

class YjsSyncPlugin implements PluginValue {
  readonly #view: EditorView
  readonly #sync: YSyncConfig

  constructor(view: EditorView) {
    this.#view = view
    this.#sync = view.state.facet(ySyncFacet)
    this.#sync.ytext.observe(this.#onYjsChange)
  }

  update({ docChanged, transactions, changes }: ViewUpdate): void {
    if (!docChanged || transactions[0]?.annotation(ySyncAnnotation) === this.#sync) return
    const text = this.#sync.ytext
    text.doc?.transact(() => {
      let shift = 0
      changes.iterChanges((from, to, _from, _to, inserted) => {
        const insert = inserted.sliceString(0, inserted.length, '\n')
        if (to > from) deletePlainText(text, from + shift, to - from)
        if (insert !== '') text.insert(from + shift, insert)
        shift += insert.length - (to - from)
      })
    }, this.#sync)
  }

  destroy(): void {
    this.#sync.ytext.unobserve(this.#onYjsChange)
  }

  readonly #onYjsChange = (event: YTextEvent, { origin }: Transaction): void => {
    if (origin === this.#sync) return
    this.#view.dispatch({ changes: plainTextChangesOf(event), annotations: ySyncAnnotation.of(this.#sync) })
  }
}

const yjsSyncPlugin = ViewPlugin.fromClass(YjsSyncPlugin)
