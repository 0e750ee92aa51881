// The chat of a room: its latest lines, and the field for a new one.

import { html, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { RoomTexts } from '../../locales/room/texts.ts'
import { type ChatMessage, chatMessageLengthMax } from './chat-history.ts'

export function renderChat(
  messages: readonly ChatMessage[],
  texts: RoomTexts,
  send: (event: SubmitEvent) => void,
): TemplateResult {
  const renderMessage = ({ sender, text }: ChatMessage) =>
    html`<li class=${sender === null ? 'own' : ''}><strong>${sender ?? texts.you}</strong> ${text}</li>`
  return html`<h3>${texts.chat}</h3>
    <ol aria-label=${texts.chatMessages} aria-live="polite" tabindex="0" ?hidden=${messages.length === 0}>
      ${repeat(messages, message => message, renderMessage)}
    </ol>
    <form @submit=${send}>
      <input name="line" aria-label=${texts.chat} maxlength=${chatMessageLengthMax} autocomplete="off" />
      <button part="button">${texts.send}</button>
    </form>`
}
