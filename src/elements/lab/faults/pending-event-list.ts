// The soonest pending events, each with the actions that apply to it. One tab stop: arrow keys move between the buttons.

import { html, type LitElement, nothing, type TemplateResult } from 'lit'
import { msg } from '../../../engine/core/text.ts'
import type { PendingEvent } from '../../../engine/simulator/pending-events.ts'
import type { ManualAction } from '../../../engine/trace/manual-actions.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import type { Translator } from '../../../locales/translator.ts'

/** A run can have thousands of pending events. */
const pendingShownMax = 24
const delayMs = 100

/** Identifies a button by its event (row) and its action (column). */
export interface ActionPlace {
  readonly row: number
  readonly column: number
}

interface PendingAction {
  readonly label: string
  readonly action: ManualAction<any>
}

interface PendingEventListOptions {
  readonly session: LabSession
  readonly t: Translator
  readonly formatter: LocalizedFormatter
  readonly perform: (action: ManualAction<any>) => void
}

export class PendingEventList {
  readonly #host: LitElement
  #current: ActionPlace = { row: 0, column: 0 }

  constructor(host: LitElement) {
    this.#host = host
  }

  render({ session, t, formatter, perform }: PendingEventListOptions): TemplateResult {
    const pending = session.pendingEvents()
    const shown = pending.slice(0, pendingShownMax)
    const rows = shown.map(one => actionsOf(one, t))
    const lengths = rows.map(({ length }) => length)
    const current = nearestAction(this.#current, lengths)
    return html`${pending.length === 0 ? html`<p class="quiet">${session.isLive ? t('This run uses real peers, so pending events cannot be listed and messages cannot be intercepted.') : t('There are no pending events.')}</p>` : nothing}
      <ol class="next" part="next" @keydown=${(event: KeyboardEvent) => this.#onKeyDown(event, current, lengths)}>
        ${shown.map((one, row) => {
          const name = nameOf(one, t, formatter)
          const wait = formatter.number(Math.max(0, one.dueMs - session.atMs), 1)
          return html`<li>
            <span class="what">${name}<small class="number quiet">${t('in {ms} ms', { ms: wait })}</small></span>
            <span class="verbs">${rows[row]!.map(
              ({ label, action }, column) =>
                html`<button type="button" aria-label=${`${label}: ${name}`} tabindex=${row === current.row && column === current.column ? 0 : -1}
                  @focus=${() => this.#moveTo({ row, column })} @click=${() => perform(action)}>${label}</button>`,
            )}</span>
          </li>`
        })}
      </ol>
      ${pending.length > shown.length ? html`<p class="quiet">${t('and {count} more', { count: pending.length - shown.length })}</p>` : nothing}`
  }

  #moveTo(place: ActionPlace): void {
    this.#current = place
    this.#host.requestUpdate()
  }

  #onKeyDown(event: KeyboardEvent, current: ActionPlace, lengths: readonly number[]): void {
    const place = actionForKey(event.key, current, lengths)
    if (place === null) return
    event.preventDefault() // also keeps the lab from stepping
    const row = (event.currentTarget as HTMLElement).children[place.row]!
    row.querySelectorAll('button')[place.column]!.focus()
  }
}

/** The button that a key moves the focus to, or null if there is none. Skips events that have no actions. */
export function actionForKey(
  key: string,
  { row, column }: ActionPlace,
  lengths: readonly number[],
): ActionPlace | null {
  const inRow = (found: number): ActionPlace | null =>
    found < 0 ? null : { row: found, column: Math.min(column, lengths[found]! - 1) }
  switch (key) {
    case 'ArrowDown':
      return inRow(lengths.findIndex((length, index) => index > row && length > 0))
    case 'ArrowUp':
      return inRow(lengths.findLastIndex((length, index) => index < row && length > 0))
    case 'ArrowRight':
      return column + 1 < lengths[row]! ? { row, column: column + 1 } : null
    case 'ArrowLeft':
      return column > 0 ? { row, column: column - 1 } : null
    default:
      return null
  }
}

/** Keeps the tab stop on an existing button as the list changes from event to event. */
function nearestAction({ row, column }: ActionPlace, lengths: readonly number[]): ActionPlace {
  const isFilled = (length: number) => length > 0
  const found = lengths[row] ? row : Math.max(0, lengths.findIndex(isFilled))
  return { row: found, column: Math.max(0, Math.min(column, (lengths[found] ?? 0) - 1)) }
}

function actionsOf({ type, id: pendingId }: PendingEvent, t: Translator): readonly PendingAction[] {
  const deliver = { type: 'deliver', pendingId } as const
  if (type === 'timer') return [{ label: t('Fire now'), action: deliver }]
  if (type !== 'message') return []
  return [
    { label: t('Deliver now'), action: deliver },
    { label: t('Drop'), action: { type: 'drop', pendingId } },
    { label: t('Delay by {ms} ms', { ms: delayMs }), action: { type: 'delay', pendingId, byMs: delayMs } },
    { label: t('Duplicate'), action: { type: 'duplicate', pendingId } },
  ]
}

const otherEventMessages = {
  synced: msg('{node} finishes writing to disk'),
  done: msg('{node} finishes a computation'),
}

function nameOf(pending: PendingEvent, t: Translator, { variant }: LocalizedFormatter): string {
  if (pending.type === 'message')
    return t('{what} from {from} to {to}', { what: variant(pending.message), from: pending.from, to: pending.node })
  if (pending.type === 'timer') return t('{node}’s {what} timer', { what: variant(pending.timer), node: pending.node })
  return t(otherEventMessages[pending.type], { node: pending.node })
}
