// Status badge of a document: synchronization with other peers, and storage.

import { html, nothing, type TemplateResult } from 'lit'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import type { DocumentStatus } from '../../services/documents/public-types.ts'

/** `noRoom`: the document is not shared; `alone`: no one else is in the room. */
type SyncStatusKey = 'noRoom' | 'offline' | 'onlyReaders' | DocumentStatus['sync']

interface SyncStatusBadgeOptions {
  readonly status: DocumentStatus
  readonly isInRoom: boolean
  /** Null if the user may write. */
  readonly readOnlyReason: string | null
  readonly t: Translator
}

const syncStatusMessages = {
  noRoom: msg('Only in this browser'),
  offline: msg('Offline: changes will be sent later'),
  alone: msg('No one else is here'),
  onlyReaders: msg('Only readers are here: this copy may be out of date'),
  reconnecting: msg('Reconnecting: changes will be sent later'),
  syncing: msg('Synchronizing…'),
  synced: msg('{others, plural, one {Synchronized with 1 other} other {Synchronized with {others} others}}'),
}

const storageStatusMessages = {
  opening: msg('Opening…'),
  saving: msg('Saving…'),
  saved: msg('Saved'),
  memory: msg('Not saved'),
}

const alwaysOnMessages = {
  saving: msg('Saving to the always-on peer…'),
  saved: msg('Saved on the always-on peer'),
  full: msg('The always-on peer’s disk is full'),
  failed: msg('Not saved on the always-on peer'),
}

export function renderSyncStatusBadge({ status, isInRoom, readOnlyReason, t }: SyncStatusBadgeOptions): TemplateResult {
  const company = sharingStatusOf(status, isInRoom)
  const percent = status.progress === null ? null : Math.floor(100 * status.progress)
  return html`<p class="badge" part="status" data-company=${company} data-storage=${status.storage}>
    <svg viewBox="0 0 16 16" aria-hidden="true"><path d=${icons[company]}></path></svg>
    <span aria-live="polite">${t(syncStatusMessages[company], { others: status.peerCount })}</span>
    ${percent === null ? nothing : html`<span role="progressbar" aria-label=${t('Synchronizing…')} aria-valuenow=${percent}>${t('{percent} %', { percent })}</span>`}
    <span>${t(storageStatusMessages[status.storage])}</span>
    ${status.alwaysOn === 'absent' || !status.canWrite ? nothing : html`<span>${t(alwaysOnMessages[status.alwaysOn])}</span>`}
    ${readOnlyReason === null ? nothing : html`<span>${readOnlyReason}</span>`}
  </p>`
}

function sharingStatusOf({ sync, canWrite, peerCount, writerCount }: DocumentStatus, isInRoom: boolean): SyncStatusKey {
  if (!isInRoom) return 'noRoom'
  if (peerCount === 0 && !navigator.onLine) return 'offline' // tabs of this browser synchronize without a network
  return sync === 'synced' && !canWrite && writerCount === 0 ? 'onlyReaders' : sync
}

const circle = 'M8 3a5 5 0 1 0 0 10A5 5 0 0 0 8 3'

const icons: Readonly<Record<SyncStatusKey, string>> = {
  noRoom: 'M3 3h10v10H3z',
  offline: 'M3 3l10 10M13 3 3 13',
  alone: circle,
  onlyReaders: circle,
  reconnecting: 'M13 8a5 5 0 1 1-1.5-3.5M12 1.5V5H8.5',
  syncing: 'M8 2v7M4.5 6 8 9.5 11.5 6M3 13h10',
  synced: 'M3 8.5 6.5 12 13 4.5',
}
