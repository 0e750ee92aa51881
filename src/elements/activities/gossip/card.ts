// One peer's card in the gossip activity: start a rumor, and see who told you the latest one and whom you told.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { GossipModel, Rumor } from '../../../services/activities/gossip/gossip-model.ts'
import type { CardContext } from '../../../services/activities/scene.ts'
import type { Card } from '../frame/content.ts'

export const gossipCardStyles = css`
  @container (width < 37.5em) {
    .rumor-form { grid-template-columns: minmax(0, 1fr) auto; }
  }
`

export function renderGossipCard(model: GossipModel, context: CardContext, suggestion: string): Card {
  const { t } = context
  const newest = model.rumors.at(-1)
  const send = (event: SubmitEvent) => {
    event.preventDefault()
    const form = event.target as HTMLFormElement
    void model.send(form.querySelector('input')!.value)
    form.reset()
  }
  return {
    main: html`<b class="wide-only" aria-hidden="true">${t('Start a rumor')}</b>
      <form class="rumor-form stack" @submit=${send}>
        <input aria-label=${t('Rumor')} required maxlength="60" autocomplete="off" value=${suggestion}>
        <button class="primary">${t('Spread')}</button>
      </form>`,
    details: html`${newest === undefined ? html`<p class="quiet">${t('No rumors yet')}</p>` : renderRumor(newest, context)}
      ${model.error === null ? nothing : html`<p class="problem small" role="alert">${t('Gossipsub failed: {reason}', { reason: model.error })}</p>`}`,
  }
}

function renderRumor({ text, copies, told }: Rumor, { t, peers }: CardContext): TemplateResult {
  const { from, via } = copies[0]!
  const name = from === null ? '' : peers.nameOf(from)
  const source =
    via === 'anti-entropy' ? t('Heard from {name}, by anti-entropy.', { name }) : t('Heard from {name}.', { name })
  const sentences = [
    from === null ? t('Started here.') : source,
    told.length === 0 ? '' : t('Passed on to {names}.', { names: peers.listOf(told) }),
    copies.length === 1
      ? ''
      : t('{count, plural, one {Ignored # duplicate.} other {Ignored # duplicates.}}', { count: copies.length - 1 }),
  ]
  return html`<p class="result"><b>“${text}”</b><br>${sentences.filter(Boolean).join(' ')}</p>`
}
