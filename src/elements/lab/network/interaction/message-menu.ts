// Renders a message's menu, which shows its fields and the actions available while it is in flight.

import { html, nothing, type TemplateResult } from 'lit'
import type { Fields } from '../../../../engine/core/schema.ts'
import type { ManualAction } from '../../../../engine/trace/manual-actions.ts'
import type { LabSession } from '../../../../lab/interactive/session.ts'
import type { LocalizedFormatter } from '../../../../lab/localized-formatter.ts'
import type { RecordedMessage } from '../../../../lab/recording/message-history.ts'
import type { Translator } from '../../../../locales/translator.ts'
import { InvalidFieldError, readSchemaControls, renderSchemaControl } from '../../../shared/schema-control.ts'
import { pendingDeliveryOf } from '../state/message-arrival-times.ts'

interface MessageMenuOptions {
  readonly t: Translator
  readonly formatter: LocalizedFormatter
  perform(action: ManualAction<any>): void
  showError(why: string): void
}

const delayMs = 100

export function renderMessageMenu(
  session: LabSession,
  { body, ...message }: RecordedMessage,
  options: MessageMenuOptions,
): TemplateResult {
  const { t, formatter, perform } = options
  const { type: _, ...fields } = body
  const pending = pendingDeliveryOf({ body, ...message }, session.pendingEvents())
  const description = html`<dl>${Object.entries(fields).map(([name, value]) => html`<dt>${formatter.name(name)}</dt><dd>${formatter.value(value, name)}</dd>`)}</dl>`
  if (session.run.isEnded)
    return html`${description}<p class="quiet">${t('This run is a recording and cannot be changed.')}</p>`
  if (pending === undefined)
    return html`${description}<p class="quiet">${session.isLive ? t('This run uses real peers, so pending events cannot be listed and messages cannot be intercepted.') : t('This is no longer possible at this point of the run.')}</p>`
  const pendingId = pending.id
  const button = (label: string, action: ManualAction<any>) =>
    html`<button type="button" @click=${() => perform(action)}>${label}</button>`
  return html`${description}
    <div class="verbs">
      ${button(t('Deliver now'), { type: 'deliver', pendingId })} ${button(t('Drop'), { type: 'drop', pendingId })}
      ${button(t('Delay by {ms} ms', { ms: delayMs }), { type: 'delay', pendingId, byMs: delayMs })}
      ${button(t('Duplicate'), { type: 'duplicate', pendingId })}
    </div>
    ${Object.keys(fields).length === 0 ? nothing : renderEditForm(session, pendingId, body, options)}`
}

function renderEditForm(
  { members, history }: LabSession,
  pendingId: number,
  body: RecordedMessage['body'],
  { t, formatter, perform, showError }: MessageMenuOptions,
): TemplateResult {
  const schemas: Fields = history.protocol.schema.messages[body.type]!
  const context = { formatter, t, members }
  const submit = (event: SubmitEvent) => {
    event.preventDefault()
    try {
      const fields = readSchemaControls(event.target as HTMLFormElement, schemas, context, body)
      perform({ type: 'corrupt', pendingId, message: { type: body.type, ...fields } })
    } catch (error) {
      if (!(error instanceof InvalidFieldError)) throw error
      showError(error.message)
    }
  }
  return html`<details>
    <summary>${t('Edit the message')}</summary>
    <form novalidate @submit=${submit}>
      ${Object.entries(schemas).map(([name, schema]) => renderSchemaControl(name, schema, body[name], context))}
      <div class="verbs"><button>${t('Apply')}</button></div>
    </form>
  </details>`
}
