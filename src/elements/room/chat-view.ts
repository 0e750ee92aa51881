// Renders a room's chat: the latest messages and an input field.

import { html, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { Translator } from '../../locales/translator.ts'
import { type ChatMessage, chatMessageLengthMax } from '../../services/chat.ts'

export function renderChat(
  messages: readonly ChatMessage[],
  t: Translator,
  send: (event: SubmitEvent) => void,
): TemplateResult {
  const renderMessage = ({ sender, text }: ChatMessage) =>
    html`<li class=${sender === null ? 'own' : ''}><strong>${sender ?? t('you')}</strong> ${text}</li>`
  return html`<h3>${t('Messages')}</h3>
    <ol aria-label=${t('Messages')} aria-live="polite" tabindex="0">
      ${repeat(messages, message => message, renderMessage)}
    </ol>
    <form @submit=${send}>
      <input name="line" aria-label=${t('Message to everyone')} placeholder=${t('Message to everyone')}
        maxlength=${chatMessageLengthMax} autocomplete="off" />
      <button class="quiet" part="button">${t('Send')}</button>
    </form>`
}
