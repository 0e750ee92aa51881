// The list of the page's own messages, with its filter.

import { html, nothing, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import { ellipsize } from '../../engine/core/ellipsize.ts'
import type { LoggedMessage } from '../../services/inspector/message-log.ts'
import { directionText, dropText, moveFocus, type View } from './view.ts'

const rowsMax = 100
const summaryFieldsMax = 4

export function renderMessages(view: View): TemplateResult {
  const { t, inspection, filter, selection } = view
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean)
  const matches = (message: LoggedMessage) => {
    const { name, channel, fields } = message
    const values = fields.map(({ path, text }) => `${path} ${text ?? ''}`)
    const text = [directionText(view, message), name, channel, dropText(message, t), ...values].join(' ').toLowerCase()
    return words.every(word => text.includes(word))
  }
  const rows = (words.length === 0 ? inspection.messages : inspection.messages.filter(matches)).slice(-rowsMax)
  const selectedId = selection?.type === 'message' ? selection.message.id : null
  const tabStop = rows.find(({ id }) => id === selectedId) ?? rows.at(-1)
  const showUpkeep = ({ target }: Event) => {
    inspection.showsUpkeep = (target as HTMLInputElement).checked
    view.change({})
  }
  const emptyText = inspection.source.channelPrefixes
    ? t('Recording began when you first opened this view. Try an action or the next step to see its messages.')
    : t('Recording began when this view opened. Messages appear here as this page’s peers send and receive them.')
  const moveSelection = (event: KeyboardEvent) =>
    moveFocus(event, [...(event.currentTarget as Element).querySelectorAll('button')])?.click()
  const renderRow = (message: LoggedMessage) =>
    html`<tr class="${message.id === selectedId ? 'selected' : ''} ${message.droppedBy ? 'dropped' : ''}" @click=${() => view.select({ type: 'message', message })}>
      <td class="time">${(message.atMs / 1000).toFixed(3)}</td>
      <td>${directionText(view, message)}</td>
      <td><button type="button" tabindex=${message === tabStop ? 0 : -1} aria-pressed=${message.id === selectedId}>${message.name}</button></td>
      <td class="summary">${dropText(message, t) || summaryOf(view, message)}</td>
      <td class="size">${message.byteCount} B</td>
    </tr>`
  return html`<section class="messages" part="messages" aria-label=${t('Messages')}>
    <div class="tools">
      <input type="search" aria-label=${t('Filter messages')} placeholder=${t('Filter messages')} .value=${filter}
        @input=${({ target }: Event) => view.change({ filter: (target as HTMLInputElement).value })}>
      <label><input type="checkbox" .checked=${inspection.showsUpkeep} @change=${showUpkeep}>${t('Show all traffic')}</label>
      <button type="button" class="pause ${inspection.isPaused ? 'paused' : ''}" @click=${() => inspection.setPaused(!inspection.isPaused)}>${inspection.isPaused ? t('Resume') : t('Pause')}</button>
    </div>
    <div class="rows">
      <table>
        <thead><tr><th class="time">${t('Time')}</th><th class="ends">${t('Link', {}, 'network')}</th><th class="name">${t('Message')}</th><th class="summary">${t('Fields')}</th><th class="size">${t('Size')}</th></tr></thead>
        <tbody @keydown=${moveSelection}>${repeat(rows, ({ id }) => id, renderRow)}</tbody>
      </table>
      ${rows.length > 0 ? nothing : html`<p class="empty quiet">${words.length > 0 ? t('No message matches the filter.') : emptyText}</p>`}
    </div>
  </section>`
}

/** Short values say more than the start of a hash does. */
function summaryOf({ t, members }: View, { fields, isDecoded }: LoggedMessage): string {
  if (!isDecoded) return t('not decoded')
  const own = fields
    .filter(({ isEnvelope, path, text }) => !isEnvelope && path !== 'type' && text !== '')
    .map(({ path, text }) => ({ path, text: members.find(({ id }) => id === text)?.name ?? text ?? t('hidden') }))
  const telling = own.filter(({ text }) => text.length <= 16 || !/^([\w+/=…-]+|[\da-f ]+)$/.test(text))
  return (telling.length > 0 ? telling : own)
    .slice(0, summaryFieldsMax)
    .map(({ path, text }) => `${path.split('.').findLast(step => !/^\d+$/.test(step)) ?? path} ${ellipsize(text, 24)}`)
    .join(', ')
}
