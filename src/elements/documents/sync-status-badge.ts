// Status badge of a document: synchronization with other peers, and storage.

import { html, nothing, type TemplateResult } from 'lit'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import type { DocumentStatus } from '../../services/documents/public-types.ts'

interface SyncStatusBadgeOptions {
  readonly status: DocumentStatus
  /** `browser` if the document is not shared, and `offline` if this device cannot reach any other. */
  readonly reach: 'browser' | 'offline' | 'online'
  /** The names of the other people who are connected. The user's own tabs and always-on peers are not among them. */
  readonly others: readonly string[]
  readonly hasUnsentEdits: boolean
  /** Null if the user may write. */
  readonly readOnlyReason: string | null
  readonly t: Translator
}

/** More people than this are counted rather than named. */
const namesMax = 3

const sharingMessages = {
  private: msg('only in this browser'),
  offline: msg('offline'),
  unsentOffline: msg('your changes are not sent yet, because you are offline'),
  unsent: msg('your changes are not sent yet, because no one else is online'),
  alone: msg('no one else is online'),
  onlyReaders: msg('no editor is online, so this copy may be out of date'),
  reconnecting: msg('reconnecting'),
  syncing: msg('syncing…'),
  synced: msg('in sync with {names}'),
  alwaysOn: msg('in sync with an always-on peer'),
}

const storageMessages = {
  opening: msg('Opening…'),
  saving: msg('Saving…'),
  saved: msg('Saved here'),
  memory: msg('Not saved'),
}

const alwaysOnMessages = {
  saving: msg('sending to an always-on peer…'),
  saved: msg('saved by an always-on peer'),
  full: msg('the always-on peer’s disk is full'),
  failed: msg('the always-on peer could not save'),
}

export function renderSyncStatusBadge(options: SyncStatusBadgeOptions): TemplateResult {
  const { status, others, readOnlyReason, t } = options
  const sharing = sharingOf(options)
  const names = others.length > namesMax ? t('{count} others', { count: others.length }) : listNames(others, t)
  const percent = status.progress === null ? null : Math.floor(100 * status.progress)
  const alwaysOn = status.alwaysOn === 'absent' || !status.canWrite ? null : t(alwaysOnMessages[status.alwaysOn])
  return html`<p class="badge" part="status" data-sharing=${sharing} data-storage=${status.storage}>
    <span class="storage">${t(storageMessages[status.storage])}</span>
    <span aria-live="polite">${sharing === 'alwaysOn' && alwaysOn !== null ? nothing : t(sharingMessages[sharing], { names })}</span>
    ${percent === null ? nothing : html`<span role="progressbar" aria-label=${t('syncing…')} aria-valuenow=${percent}>${t('{percent} %', { percent })}</span>`}
    ${alwaysOn === null ? nothing : html`<span>${alwaysOn}</span>`}
    ${readOnlyReason === null ? nothing : html`<span>${readOnlyReason}</span>`}
  </p>`
}

export const listNames = (names: readonly string[], t: Translator): string =>
  names.length < 2 ? names.join('') : new Intl.ListFormat(t.language).format(names)

function sharingOf({ status, reach, others, hasUnsentEdits }: SyncStatusBadgeOptions): keyof typeof sharingMessages {
  const { sync, canWrite, writerCount, alwaysOn } = status
  if (reach === 'browser') return 'private'
  if (others.length === 0 && alwaysOn === 'absent' && reach === 'offline')
    return hasUnsentEdits ? 'unsentOffline' : 'offline'
  if (sync === 'reconnecting' || sync === 'syncing') return sync
  if (!canWrite && writerCount === 0) return 'onlyReaders'
  return others.length > 0 ? 'synced' : alwaysOn !== 'absent' ? 'alwaysOn' : hasUnsentEdits ? 'unsent' : 'alone'
}
