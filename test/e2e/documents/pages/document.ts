// This test page opens one shared document and binds third-party yjs editors to it.

import { EditorView } from '@codemirror/view'
import { schema } from 'prosemirror-schema-basic'
import { EditorState } from 'prosemirror-state'
import { EditorView as ProseMirror } from 'prosemirror-view'
import Quill from 'quill'
import { yCollab } from 'y-codemirror.next'
import { initProseMirrorDoc, yCursorPlugin, ySyncPlugin, yUndoPlugin } from 'y-prosemirror'
import { QuillBinding } from 'y-quill'
import { encodeStateAsUpdate } from 'yjs'
import { sha256Hex } from '../../../../src/algorithms/crypto/hash.ts'
import type { JoinOptions } from '../../../../src/network/app/join/join-room.ts'
import { type OpenDocumentOptions, openDocument } from '../../../../src/services/documents/open-document.ts'
import type { DocumentWarning, SharedDocument } from '../../../../src/services/documents/public-types.ts'
import { joinRoom, type RoomWithServices } from '../../../../src/services/join-room.ts'

declare global {
  interface Window {
    room: RoomWithServices
    shared: SharedDocument
    warnings: DocumentWarning[]
    /** Joins, opens, and resolves when what was stored is there. */
    openShared(join: JoinOptions, document: string, options?: OpenDocumentOptions): Promise<void>
    /** The document, read as text, and as a digest of all its bytes. */
    read(): { text: string; digest: string }
    /** Types marks such as `ann.7;` at the beginning, and says each to the test once it is on the disk. */
    typeMarks(name: string, count: number, everyMs: number): Promise<void>
    /** Given by the test. */
    acknowledge(mark: string): Promise<void>
    mountCodeMirror(): EditorView
    mountQuill(): Quill
    mountProseMirror(): ProseMirror
  }
}

window.warnings = []

window.openShared = async (join, document, options) => {
  window.room = await joinRoom(join)
  window.shared = openDocument(window.room, document, options)
  window.shared.on('warning', warning => window.warnings.push(warning))
  await window.shared.loaded
}

window.read = () => {
  const { doc } = window.shared
  return { text: doc.getText('text').toString(), digest: sha256Hex(encodeStateAsUpdate(doc)) }
}

window.typeMarks = async (name, count, everyMs) => {
  const text = window.shared.doc.getText('text')
  for (let number = 0; number < count; number++) {
    const mark = `${name}.${number};`
    text.insert(0, mark)
    void window.shared.flush().then(isSaved => {
      if (isSaved) void window.acknowledge(mark)
    })
    await new Promise(resolve => setTimeout(resolve, everyMs))
  }
}

window.mountCodeMirror = () => {
  const text = window.shared.doc.getText('text')
  return new EditorView({
    doc: text.toString(),
    extensions: [yCollab(text, window.shared.awareness)],
    parent: document.querySelector('#codemirror')!,
  })
}

window.mountQuill = () => {
  const quill = new Quill('#quill')
  new QuillBinding(window.shared.doc.getText('rich'), quill, window.shared.awareness)
  return quill
}

window.mountProseMirror = () => {
  const { doc, awareness } = window.shared
  const page = doc.getXmlFragment('page')
  const { doc: shown, mapping } = initProseMirrorDoc(page, schema)
  const plugins = [ySyncPlugin(page, { mapping }), yCursorPlugin(awareness), yUndoPlugin()]
  const state = EditorState.create({ doc: shown, schema, plugins })
  return new ProseMirror(document.querySelector('#prosemirror'), { state })
}
