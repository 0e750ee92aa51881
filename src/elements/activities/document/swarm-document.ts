// The <swarm-document> widget shows one editor per local peer, all on the same shared text.

import { css, html, type PropertyValues, type TemplateResult } from 'lit'
import type { LocalPeer, SwarmMember } from '../../../services/page/swarm-members.ts'
import { Collaborators } from '../../documents/collaborators.ts'
import type { CodeMirrorEditor } from '../../documents/editor/codemirror-editor.ts'
import { codeMirrorStyles } from '../../documents/editor/codemirror-styles.ts'
import type { Annotation } from '../swarm/graph.ts'
import { SwarmWidget } from '../swarm/swarm-widget.ts'
import type { DocumentReplica } from './document-replica.ts'
import { type RecordedTransfer, TransferRecorder } from './transfer-recorder.ts'

interface DocumentSession {
  readonly replica: DocumentReplica
  readonly editor: CodeMirrorEditor
}

const styles = css`
  @container (width > 52rem) { .columns { grid-template-columns: minmax(0, 2fr) minmax(0, 3fr); } }
  .peers { grid-template-columns: repeat(auto-fit, minmax(min(100%, 17rem), 1fr)); }
  .add { grid-column: 1 / -1; }
  .peer .body:has(.text) { padding: 0; gap: 0; }
  .text { block-size: var(--swarm-editor-height, 10.5rem); }
  /* The flag of a cursor fits between two lines, so it never covers text. */
  .text .cm-editor .cm-scroller { font-size: inherit; line-height: 2; }
  .text .peer-name { font-size: 0.75em; line-height: 1.05; }
  .text .cm-editor .cm-content { padding-block: var(--space-3) 0; }
  .text .md-1 { font-size: 1.15em; }
  .sync { padding: 0 var(--space-3) var(--space-1); }
`

/**
 * A text that every peer in the swarm can edit, even while it is offline.
 *
 * @tag swarm-document
 * @csspart caption
 * @csspart graph
 * @csspart peer
 * @csspart status
 * @csspart text
 * @csspart widget
 */
export class SwarmDocument extends SwarmWidget<DocumentSession> {
  static override readonly styles = [SwarmWidget.styles, codeMirrorStyles, styles]

  protected readonly kind = 'document'
  readonly #recorder = new TransferRecorder(
    id => [...this.sessions.keys()].some(peer => peer.id === id),
    step => this.#showTransfers(step),
  )
  #latestTransfer: RecordedTransfer['kind'] | null = null

  protected async openSession({ room, id, name, color }: LocalPeer, signal: AbortSignal): Promise<DocumentSession> {
    const [{ DocumentReplica }, { CodeMirrorEditor }] = await Promise.all([
      import('./document-replica.ts'),
      import('../../documents/editor/codemirror-editor.ts'),
    ])
    signal.throwIfAborted()
    const replica = new DocumentReplica(room)
    const { document } = replica
    const changed = () => this.requestUpdate()
    const collaborators = new Collaborators(document, () => {})
    collaborators.publishProfile({ name, color })
    const colorOf = (name: string) => this.members.find(member => member.name === name)?.color
    const inMemberColors = {
      get list() {
        return collaborators.list.map(other => ({ ...other, colourIndex: colorOf(other.name) ?? other.colourIndex }))
      },
    }
    const editor = new CodeMirrorEditor({
      handle: { document, collaborators: inMemberColors },
      root: this.renderRoot as ShadowRoot,
      t: this.t,
      isReadOnly: false,
      doesTabIndent: false,
      changed,
    })
    document.on('status-change', changed)
    document.on('transfer', transfer => this.#recorder.add(id, transfer))
    signal.addEventListener('abort', () => {
      editor.close()
      void document.close()
    })
    return { replica, editor }
  }

  protected renderPeer(session: DocumentSession): TemplateResult {
    return html`<div class="text" part="text">${session.editor.element}</div>
      <p class="sync small quiet">${this.#syncText(session)}</p>`
  }

  protected renderCaption(): string {
    const { t } = this
    const replicas = [...this.sessions.values()].map(({ replica }) => replica)
    const offline = [...this.sessions].filter(([peer]) => !peer.isOnline)
    if (offline.some(([, { replica }]) => replica.hasOfflineEdits))
      return t('The replicas have diverged. Edit on the other side too, then reconnect and watch them merge.')
    if (offline.length > 0)
      return t('An offline peer can still edit its own replica. Type in its editor and in another one.')
    if (this.#latestTransfer === null)
      return t('Each peer has its own replica of this text. Type in any editor, or take a peer offline first.')
    if (this.#latestTransfer === 'update')
      return t('Each edit is applied locally, then sent to the other peers as an update. Now take a peer offline.')
    return new Set(replicas.map(({ text }) => text)).size > 1
      ? t('The peers are exchanging state vectors to find out which edits they missed.')
      : t(
          'Merged. The peers exchanged state vectors and fetched the edits they had missed. The text is a CRDT, so concurrent edits never conflict.',
        )
  }

  protected override annotate({ id }: SwarmMember): Annotation {
    const hasOfflineEdits = [...this.sessions].some(([peer, { replica }]) => peer.id === id && replica.hasOfflineEdits)
    return hasOfflineEdits ? { lines: [this.t('unsent edits')], mark: 'active' } : {}
  }

  protected override updated(changed: PropertyValues): void {
    super.updated(changed)
    for (const { editor } of this.sessions.values()) editor.configure(this.t, false)
  }

  #syncText({ replica }: DocumentSession): string {
    const { t } = this
    const { sync, peerCount } = replica.document.status
    if (sync === 'alone') return replica.hasOfflineEdits ? t('No peers, edits not sent yet') : t('No peers')
    if (sync === 'reconnecting') return t('Reconnecting')
    if (sync === 'syncing') return t('Syncing…')
    return t('{count, plural, one {In sync with # peer} other {In sync with # peers}}', { count: peerCount })
  }

  #showTransfers(step: readonly RecordedTransfer[]): void {
    const { t } = this
    this.#latestTransfer = step.some(({ kind }) => kind === 'diff') ? 'diff' : 'update'
    const labelOf = ({ kind, bytes }: RecordedTransfer) =>
      kind === 'diff' ? t('diff, {bytes} B', { bytes }) : t('update, {bytes} B', { bytes })
    this.showMessages([step.map(transfer => ({ ...transfer, label: labelOf(transfer) }))])
  }
}
