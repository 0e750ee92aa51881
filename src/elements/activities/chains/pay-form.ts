// The row on a card or in a live lab with which a peer pays another, and what became of its latest payment.

import { css, html, nothing, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { Payment, Spending } from '../../../services/activities/chains/chain-model.ts'
import type { PeerDirectory } from '../../../services/activities/scene.ts'

export const payFormStyles = css`
  .pay .row { gap: var(--space-1); white-space: nowrap; }
  .pay input[type='number'] { flex: none; inline-size: 3.9em; padding-inline-end: 0; }
  .pay select { padding-inline: var(--space-1) 0; text-overflow: ellipsis; }
  .pay button { padding-inline: 0.65em; }
  .pay { gap: var(--space-1); }
`

/** A `ChainModel`, or a live lab's node. */
export interface Payer {
  readonly recipients: readonly PeerId[]
  readonly payment: Payment | null
  pay(recipient: PeerId, amount: number): Promise<unknown>
}

interface PayFormContext {
  readonly t: Translator
  readonly peers: Pick<PeerDirectory, 'nameOf'> & { readonly members: readonly { readonly id: PeerId }[] }
}

/** If the chosen recipient leaves, nobody is selected. The browser would silently select someone else. */
const chosenRecipients = new WeakMap<Payer, PeerId>()

export function renderPayForm(payer: Payer, { t, peers }: PayFormContext): TemplateResult {
  const { payment, recipients } = payer
  const present = peers.members.map(({ id }) => id).filter(id => recipients.includes(id))
  const chosen = chosenRecipients.get(payer) ?? present[0]
  const choose = ({ target }: Event) => chosenRecipients.set(payer, (target as HTMLSelectElement).value as PeerId)
  const submit = (event: SubmitEvent) => {
    event.preventDefault()
    const fields = new FormData(event.target as HTMLFormElement)
    void payer.pay(fields.get('recipient') as PeerId, Number(fields.get('amount')))
  }
  return html`<form class="pay stack" @submit=${submit}>
    <div class="row">
      <input name="amount" type="number" aria-label=${t('Coins')} min="1" step="1" value="10" required />
      <span aria-hidden="true">${t('to', {}, 'payment')}</span>
      <select name="recipient" class="grow" aria-label=${t('Pay to')} required @change=${choose}>
        ${present.includes(chosen!) ? nothing : html`<option value="" selected></option>`}
        ${repeat(
          present,
          id => id,
          id => html`<option value=${id} .selected=${live(id === chosen)}>${peers.nameOf(id)}</option>`,
        )}
      </select>
      <button ?disabled=${present.length === 0}>${t('Pay')}</button>
    </div>
    <p class="payment small" role="status">${payment === null ? nothing : `${t('{amount} to {payee}', { amount: payment.amount, payee: peers.nameOf(payment.recipient) })}: ${statusText(payment, t)}`}</p>
  </form>`
}

function statusText({ status, ...spending }: Payment, t: Translator): string {
  switch (status.type) {
    case 'pending':
      return t('pending')
    case 'confirmed':
      return t('{count, plural, one {# confirmation} other {# confirmations}}', { count: status.confirmations })
    case 'finalized':
      return t('finalized')
    case 'dropped':
      return t('dropped, because its coins are not available on this branch')
    case 'timedOut':
      return t('timed out, but it may still go through')
    case 'refused':
      return refusalText(status.reason, spending, t)
  }
}

/** `reason` comes from the proof-of-work or the proof-of-stake protocol, or from the cluster that runs it. */
export function refusalText(reason: string, { amount, balance }: Spending, t: Translator): string {
  if (amount > balance)
    return t(
      '{balance, plural, one {rejected: the balance was only # coin} other {rejected: the balance was only # coins}}',
      { balance },
    )
  switch (reason) {
    case 'the payer has too little':
    case 'the account does not allow it':
    case 'the money was spent otherwise':
      return t('rejected: earlier transactions are already spending these coins')
    case 'others offer a higher fee':
    case 'too many are waiting':
      return t('rejected: too many transactions are pending')
    default:
      return t('rejected: {reason}', { reason })
  }
}
