// One peer's card: its balance and its stake, and the ways to stake, pay and cheat.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../../locales/translator.ts'
import type { StakeAccount, ValidatorModel } from '../../../services/activities/chains/validator-model.ts'
import { usualStake } from '../../../services/activities/chains/voter-stakes.ts'
import { percentText } from '../../../services/activities/proof-of-stake/consensus.ts'
import type { CardContext } from '../../../services/activities/scene.ts'
import { refusalText, renderPayForm } from '../chains/pay-form.ts'
import type { Card } from '../frame/content.ts'

/** As much as a founder has staked. */
export const cardStyles = css`
  .payment { min-block-size: 1lh; }
  .stake { min-block-size: 2lh; }
  button.add-staker { min-block-size: 2em; padding: 0; }
  .refusal:empty { position: absolute; }
  /* A phone has room for two rows of buttons. */
  @container (width < 37.5em) {
    .details:has(.add-staker) { grid-template-columns: auto auto; }
    .details:has(.add-staker) > :is(p, .add-staker) { grid-column: 1 / -1; }
  }
`

export function renderCard(model: ValidatorModel, context: CardContext): Card {
  const { t } = context
  const { account, refusal } = model
  if (account === null || model.report.chain === null)
    return { main: html`<p class="quiet">${t('Joining the chain…')}</p>`, details: nothing }
  return {
    main: html`<p class="big balance number">${t('{coins, plural, one {# coin} other {# coins}}', { coins: account.balance })}</p>
      ${renderPayForm(model, context)}`,
    details: html`<p class="stake number">${stakeText(model, account, context)}</p>
      ${renderStakeForm(model, account, t)}
      <p class="refusal small" role="status">${refusal === null ? nothing : `${t('Stake: {stake}', { stake: refusal.amount })}, ${refusalText(refusal.reason, refusal, t)}`}</p>
      <button type="button" aria-disabled=${!model.mayEquivocate} @click=${() => model.equivocate()}>${t('Cheat: vote twice')}</button>`,
  }
}

/** The button is never `disabled`, which would drop the keyboard's focus right after it is pressed. */
function renderStakeForm(model: ValidatorModel, { status }: StakeAccount, t: Translator): TemplateResult {
  const isUnstaked = status === 'unstaked'
  const maySubmit = isUnstaked ? !model.isChangingStake && !model.isHalted : model.mayLeave
  const submit = (event: SubmitEvent) => {
    event.preventDefault()
    if (!maySubmit) return
    const form = event.target as HTMLFormElement
    form.querySelector('button')!.focus() // The amount field is about to disappear.
    void (isUnstaked ? model.stake(form.querySelector('input')!.valueAsNumber) : model.unstake())
  }
  return html`<form class="row" @submit=${submit}>
    ${isUnstaked ? html`<input type="number" aria-label=${t('Coins to stake')} min="1" step="1" value=${usualStake} required />` : nothing}
    <button class="grow ${isUnstaked && maySubmit ? 'primary' : ''}" aria-disabled=${!maySubmit}>${isUnstaked ? t('Stake', {}, 'action') : t('Unstake')}</button>
  </form>`
}

/** The card can operate any of the page's peers, and “You” is always the visitor. */
function stakeText(model: ValidatorModel, account: StakeAccount, { t, peers }: CardContext): string {
  const name = peers.nameOf(account.peer)
  const { balance, stake, slotsLeft: slots } = account
  if (model.isHalted) return t('Too few validators are reachable. Payments and staking are on hold.')
  if (model.isEquivocating) return t('Waiting for the next slot…')
  if (model.isChangingStake) return t('Waiting for a block to include the request…')
  switch (account.status) {
    case 'unstaked':
      return balance === 0 ? t('No coins to stake yet.') : t('Not a validator. Stake some coins to become one.')
    case 'activating':
      return t('{stake} staked. {name} starts to validate in {slots, plural, one {# slot} other {# slots}}.', {
        stake,
        name,
        slots,
      })
    case 'exiting':
      return t('{stake} staked. {name} gets it back in {slots, plural, one {# slot} other {# slots}}.', {
        stake,
        name,
        slots,
      })
    case 'caught':
      return t('{stake} staked. {name} was caught voting twice.', { stake, name })
    case 'slashed':
      return stake === 0
        ? t('Slashed. {name} can no longer validate.', { name })
        : t('Slashed. The remaining {stake} will be returned.', { stake })
    case 'active':
      if (!model.mayLeave) return t('{stake} staked. The last validator cannot unstake.', { stake })
      return t('{stake} staked. {name} proposes about {share} of the blocks.', {
        stake,
        name,
        share: percentText(account.share, t),
      })
  }
}
