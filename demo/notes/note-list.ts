// Renders the list of notes, and the notes that were deleted recently.

import { html, nothing, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { Translator } from '../../src/locales/translator.ts'
import { canEdit } from './access.ts'
import { displayedTitle } from './content.ts'
import type { Note } from './library.ts'
import type { OpenNotes } from './open-notes.ts'

const dayMs = 24 * 3_600_000

export function renderNoteList(
  matches: readonly { readonly note: Note; readonly excerpt: string }[],
  open: OpenNotes,
  t: Translator,
): TemplateResult {
  return html`<ul class="notes">${repeat(
    matches,
    ({ note }) => note.id,
    ({ note, excerpt }) => {
      const isCurrent = note.id === open.currentId
      return html`<li><a href="#note=${note.id}" aria-current=${isCurrent ? 'page' : nothing}>
        <bdi class="name">${displayedTitle(note, t)}</bdi>
        ${!isCurrent && note.editedMs > note.openedMs ? html`<span class="news" role="img" aria-label=${t('New changes')}></span>` : nothing}
        <small>${describe(note, open.isWaitingToSend(note), t)} · ${timeAgo(note.editedMs, t)}</small>
        ${excerpt === '' ? nothing : html`<small class="excerpt" dir="auto">${excerpt}</small>`}
      </a></li>`
    },
  )}</ul>`
}

export function renderTrash(
  notes: readonly Note[],
  { restore, purge }: Readonly<Record<'restore' | 'purge', (note: Note) => void>>,
  t: Translator,
): TemplateResult | typeof nothing {
  if (notes.length === 0) return nothing
  return html`<details class="trash">
    <summary>${t('Recently deleted')} (${notes.length})</summary>
    <p class="quiet">${t('These notes are removed from this device after 30 days.')}</p>
    <ul>${notes.map(
      note => html`<li><bdi class="name">${displayedTitle(note, t)}</bdi>
        <button type="button" class="link" @click=${() => restore(note)}>${t('Restore')}</button> ·
        <button type="button" class="link" @click=${() => purge(note)}>${t('Delete permanently')}</button></li>`,
    )}</ul>
  </details>`
}

function describe({ kind, access }: Note, isUnsent: boolean, t: Translator): string {
  const sharing =
    access === null ? t('Private') : isUnsent ? t('Not sent yet') : canEdit(access) ? t('Shared') : t('View only')
  return kind === 'board' ? `${t('Board')} · ${sharing}` : sharing
}

function timeAgo(timeMs: number, t: Translator): string {
  const date = new Date(timeMs)
  const startOfDay = (day: Date) => new Date(day).setHours(0, 0, 0, 0)
  const daysAgo = Math.round((startOfDay(new Date()) - startOfDay(date)) / dayMs)
  if (Date.now() - timeMs < 60_000) return t('just now')
  if (daysAgo === 0) return date.toLocaleTimeString(t.language, { timeStyle: 'short' })
  if (daysAgo === 1) return new Intl.RelativeTimeFormat(t.language, { numeric: 'auto' }).format(-1, 'day')
  return date.toLocaleDateString(t.language, daysAgo < 7 ? { weekday: 'long' } : { dateStyle: 'medium' })
}
