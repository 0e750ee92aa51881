// Describes the outcomes of the user's latest requests in a live region next to the form.

import { html, nothing, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import { requestFormsOf, type SentRequest, statusOf } from '../../../lab/interactive/send-request.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import { isOver } from '../../../lab/player-moments.ts'
import type { Translator } from '../../../locales/translator.ts'

export interface OutcomeContext {
  readonly session: LabSession
  readonly t: Translator
  readonly formatter: LocalizedFormatter
}

export interface OutcomeDescription {
  readonly type: 'waiting' | 'answered' | 'refused' | 'unknown'
  readonly sentence: string
}

export const renderRequestOutcomes = (requests: readonly SentRequest[], context: OutcomeContext): TemplateResult =>
  html`<div class="outcomes" role="status" aria-atomic="false">
    ${repeat(
      requests,
      sent => sent,
      sent => renderOutcome(sent, context),
    )}
  </div>`

function renderOutcome(sent: SentRequest, context: OutcomeContext): TemplateResult | typeof nothing {
  const description = describeOutcome(sent, context)
  if (description === null) return nothing
  const { formatter } = context
  const values = Object.entries(sent.values).map(([field, value]) => formatter.value(value, field))
  return html`<p class=${description.type}>
    <span>${description.sentence}</span>
    <small class="quiet">${[formatter.node(sent.action.node), formatter.name(sent.formName), ...values].join(' · ')}</small>
  </p>`
}

/** Returns null if the request is not in the run at the current position. */
export function describeOutcome(
  sent: SentRequest,
  context: OutcomeContext,
  status = statusOf(sent, context.session),
): OutcomeDescription | null {
  const { session, t, formatter } = context
  const node = formatter.node(sent.action.node)
  switch (status?.type) {
    case undefined:
      return null
    case 'waiting':
      if (isOver(session.run) && session.isAtEnd)
        return {
          type: 'unknown',
          sentence: t('No answer from {node}. The request may or may not have taken effect, and could still do so.', {
            node,
          }),
        }
      return {
        type: 'waiting',
        sentence: session.isLive
          ? t('Waiting for {node} to respond…', { node })
          : t('Waiting for {node} to respond. The response can only arrive while the simulation is playing.', { node }),
      }
    case 'answered':
      return describeResponse(sent, status.response, context)
    case 'refused': {
      const advice =
        sent.otherLeader === null
          ? ''
          : ` ${t('Its leader is {leader}, so send the request there.', { leader: formatter.node(sent.otherLeader) })}`
      return {
        type: 'refused',
        sentence:
          t('{node} refuses the request: {reason}.', { node, reason: formatter.value(status.reason, 'reason') }) +
          advice,
      }
    }
    case 'unknown': {
      // Reasons that come from the transport have no translation.
      const reason = formatter.has(`reason.${status.reason}`) ? formatter.value(status.reason, 'reason') : undefined
      return {
        type: 'unknown',
        sentence: reason
          ? t(
              'No answer from {node} ({reason}). The request may or may not have taken effect, and could still do so.',
              {
                node,
                reason,
              },
            )
          : t('No answer from {node}. The request may or may not have taken effect, and could still do so.', { node }),
      }
    }
  }
}

function describeResponse(
  { action, formName, values, describeResponse: describe }: SentRequest,
  response: unknown,
  { session, t, formatter }: OutcomeContext,
): OutcomeDescription {
  const { node } = session.replayedNode(action.node)
  const described = (describe ?? requestFormsOf(session)[formName]!.describeResponse)?.(response, values, node)
  if (described) {
    return { type: described.isNegative ? 'refused' : 'answered', sentence: formatter.t(described.sentence) }
  }
  const sentence =
    response === undefined
      ? t('{node} answers: done.', { node: formatter.node(action.node) })
      : t('{node} answers: {answer}.', { node: formatter.node(action.node), answer: formatter.value(response) })
  return { type: 'answered', sentence }
}
