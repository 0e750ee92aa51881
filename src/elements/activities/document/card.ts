// One peer's editor, and what it knows about the other replicas.

import { css, html, type TemplateResult } from 'lit'
import { ref } from 'lit/directives/ref.js'
import type { Translator } from '../../../locales/translator.ts'
import type { DocumentModel } from '../../../services/activities/document/document-model.ts'
import type { CardContext } from '../../../services/activities/scene.ts'
import { codeMirrorStyles } from '../../documents/editor/codemirror-styles.ts'
import type { Card } from '../frame/content.ts'
import type { EditorContext } from './editor.ts'

export const cardStyles = css`
  ${codeMirrorStyles}
  .written { border-radius: var(--radius-cell); background: color-mix(in oklab, var(--hue) 13%, transparent); color: color-mix(in oklab, var(--hue) 75%, var(--ink)); }
  .editor { block-size: var(--swarm-editor-height, calc(12 * var(--text))); overflow: hidden; border: 1px solid var(--field); border-radius: var(--radius-control); background: var(--ground); }
  /* The flag of a cursor fits between two lines, so it never covers text. */
  .editor .cm-editor .cm-scroller, .editor:empty { font-size: calc(1.125 * var(--text)); line-height: 1.9; }
  .editor .cm-editor .cm-content, .editor:empty { padding-block: 0.45em 0; }
  .editor .cm-editor .cm-line, .editor:empty { padding-inline: 0.6em; }
  .editor .cm-editor.cm-focused { border-radius: inherit; }
  .editor:empty::before { content: attr(data-text); white-space: pre-wrap; }
  .editor .peer-name { font-size: 0.65em; line-height: 1.1; }
  .editor :is(.md-1, .md-2) { font-size: 1.1em; }
  .internals { inline-size: 100%; border-collapse: collapse; text-align: start; }
  .internals caption { padding-block: var(--space-2) var(--space-1); font-weight: 700; text-align: start; }
  .internals :is(th, td) { inline-size: 33%; padding: 2px var(--space-2) 2px 0; border-block-end: 1px solid var(--line); text-align: start; }
  .internals th { color: var(--quiet); font-weight: 400; }
  @container (width < 37.5em) {
    .editor { block-size: calc(4.375 * var(--text)); }
    .editor .cm-editor .cm-scroller, .editor:empty { font-size: var(--text); }
  }
`

/** Enough to fill the card until the editor has loaded. */
const previewLength = 200

let editorModule: Promise<typeof import('./editor.ts') | undefined> | undefined

export function renderCard(model: DocumentModel, context: EditorContext): Card {
  const { t, peers } = context
  const attachEditor = async (container?: Element) => {
    if (container === undefined) return
    editorModule ??= import('./editor.ts').catch(error => void reportError(error))
    ;(await editorModule)?.showEditor(container, model, context)
  }
  const title = peers.isYou(model.self) ? t('Your replica') : t('{name}’s replica', { name: peers.nameOf(model.self) })
  return {
    main: html`<b class="wide-only">${title}</b>
      <div class="editor" part="text" data-text=${model.text.slice(0, previewLength)} ${ref(attachEditor)}></div>`,
    details: html`<p class="quiet">${syncText(model, t)}</p>`,
  }
}

/** The replica's state vector and its latest messages. */
export function renderInternals(model: DocumentModel, { t, peers }: CardContext): TemplateResult {
  const renderTable = (caption: string, headings: readonly string[], rows: readonly (readonly unknown[])[]) =>
    html`<table class="internals">
      <caption>${caption}</caption>
      <thead><tr>${headings.map(heading => html`<th scope="col">${heading}</th>`)}</tr></thead>
      <tbody>${rows.map(cells => html`<tr>${cells.map(cell => html`<td class="number">${cell}</td>`)}</tr>`)}</tbody>
    </table>`
  const clients = [...model.stateVector]
    .sort(([a], [b]) => a - b)
    .map(([client, clock]) => {
      const author = model.authorOf(client)
      return [
        String(client).padStart(10, '0'),
        author === null ? t('starter', {}, 'text') : peers.nameOf(author),
        clock,
      ]
    })
  const transfers = model.transfers.map(({ from, to, kind, bytes }) => [
    peers.nameOf(from),
    peers.nameOf(to),
    kind === 'diff' ? t('diff, {bytes} B', { bytes }) : t('update, {bytes} B', { bytes }),
  ])
  return html`<p>${t('A state vector tells another replica which edits are missing here. That replica answers with a diff.')}</p>
    ${renderTable(t('State vector'), [t('Client ID'), t('Peer'), t('Next clock')], clients)}
    ${renderTable(t('Latest messages'), [t('From'), t('To'), t('Message')], transfers)}`
}

function syncText({ document, hasOfflineEdits }: DocumentModel, t: Translator): string {
  const { sync, peerCount } = document.status
  if (hasOfflineEdits) return t('No peers, edits not sent yet')
  if (sync === 'alone') return t('No peers')
  if (sync === 'reconnecting') return t('Reconnecting')
  if (sync === 'syncing') return t('Syncing…')
  return t('{count, plural, one {In sync with # peer} other {In sync with # peers}}', { count: peerCount })
}
