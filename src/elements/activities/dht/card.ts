// What one participant of the DHT activity sees: a form that looks up or stores a value, its result, and the node's internals.

import { html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { DhtModel } from '../../../services/activities/dht/dht-model.ts'
import { bitsOf, type DhtCall, type DhtOperation } from '../../../services/activities/dht/report.ts'
import type { CardContext } from '../../../services/activities/scene.ts'
import type { Card, Content } from '../frame/content.ts'

interface CardOptions {
  readonly mode: DhtOperation['type']
  /** Fills the form until the participant enters the field. */
  readonly key: string
  /** Also called when the participant enters a field. */
  chooseMode(mode: DhtOperation['type']): void
  showInternals(): void
}

export function renderDhtCard(model: DhtModel, context: CardContext, options: CardOptions): Card {
  return {
    main: renderForm(model, context, options),
    details: html`<div role="status">${renderResult(model, context)}</div>
      ${renderVisit(model, context)}
      <button type="button" class="plain small" @click=${options.showInternals}>${context.t('K-buckets and stored keys')}</button>`,
  }
}

function renderForm(model: DhtModel, { t }: CardContext, { mode, key, chooseMode }: CardOptions): TemplateResult {
  const isPut = mode === 'put'
  const submit = (event: SubmitEvent) => {
    event.preventDefault()
    const [key, value] = (event.target as HTMLFormElement).querySelectorAll('input')
    void (isPut ? model.put(key!.value, value!.value) : model.get(key!.value))
  }
  // The form must not change under the participant's hands. Once its value is assigned, a field ignores its `value` attribute.
  const hold = ({ target }: Event) => {
    const field = target as HTMLInputElement
    const { value } = field
    field.value = value
    chooseMode(mode)
  }
  const modes = html`<div class="segments" role="group" aria-label=${t('Operation')}>
    <button type="button" aria-pressed=${!isPut} @click=${() => chooseMode('get')}>${t('Look up')}</button>
    <button type="button" aria-pressed=${isPut} @click=${() => chooseMode('put')}>${t('Store', {}, 'verb')}</button>
  </div>`
  const valueField = html`<input name="value" aria-label=${t('Value')} placeholder=${t('Value')} required maxlength="60" autocomplete="off" value=${t('Friday 10:00')} @focus=${hold}>`
  return html`${modes}
    <form @submit=${submit}>
      <div class="row">
        <input name="key" aria-label=${t('Key')} placeholder=${t('Key')} required maxlength="20" autocomplete="off" autocapitalize="none" value=${key} @focus=${hold}>
        ${isPut ? valueField : nothing}
      </div>
      <button class="primary">${isPut ? t('Store', {}, 'verb') : t('Look up')}</button>
    </form>`
}

export function renderResult({ isBusy, report: { operation } }: DhtModel, { t, peers }: CardContext): Content {
  const result = (style: string, title: string, text: string) =>
    html`<p class="result ${style}"><b>${title}</b><span>${text}</span></p>`
  if (isBusy) return result('neutral', t('Looking up…'), '')
  if (operation === null) return nothing
  const { type, key, value, source, closest, calls } = operation
  const duration = Math.max(1, operation.tookMs)
  if (operation.hasFailed) return result('bad', t('Request failed'), t('The closest peers did not reply'))
  if (type === 'put')
    return result(
      '',
      t('Stored “{key}”', { key }),
      t('On {names}, in {duration} ms', { names: peers.listOf(closest), duration }),
    )
  if (source === null || value === null)
    return result(
      'bad',
      t('“{key}” was not found', { key }),
      t('{count, plural, =0 {No other peer is reachable} one {Asked # peer} other {Asked # peers}}', {
        count: calls.length,
      }),
    )
  if (source.hops === 0) return result('', value, t('From this peer’s own replica'))
  const values = { name: peers.nameOf(source.peer), hops: source.hops, duration }
  return result('', value, t('From {name}, in {hops, plural, one {# hop} other {# hops}} and {duration} ms', values))
}

function renderVisit({ latestVisit }: DhtModel, { t, peers }: CardContext): Content {
  if (latestVisit === null) return nothing
  const { caller, key, hasValue, referrals } = latestVisit
  const values = { key, name: peers.nameOf(caller), next: peers.listOf(referrals.slice(0, 1)) }
  const text = hasValue
    ? t('{name} asked this peer for “{key}”, and got the value.', values)
    : referrals.length > 0
      ? t('{name} asked this peer for “{key}”, and was referred to {next}.', values)
      : t('{name} asked this peer for “{key}”.', values)
  return html`<p class="visit small quiet">${text}</p>`
}

export function renderInternals(model: DhtModel, context: CardContext): TemplateResult {
  const { t, peers } = context
  const { self, buckets, report } = model
  const namesOf = (ids: readonly PeerId[]) => peers.listOf(ids)
  const bucketRows = buckets.map(({ prefixLength, contacts }) => {
    const prefix = bitsOf(contacts[0]!).slice(0, prefixLength + 1)
    const others = model.peers.filter(peer => !contacts.includes(peer) && bitsOf(peer).startsWith(prefix))
    return [html`<code>${prefix}…</code>`, namesOf(contacts), namesOf(others)]
  })
  const replicaRows = report.replicas.map(({ key, from }) => [key, model.storedValue(key) ?? '', peers.nameOf(from)])
  const callRows = (report.operation?.calls ?? []).map(call => [
    call.type === 'STORE' ? '' : t.number(call.hop),
    `${call.type} → ${peers.nameOf(call.to)}`,
    replyText(call, context),
    call.tookMs === null ? '' : t.number(call.tookMs),
  ])
  return html`<p>${peers.nameOf(self)}: ID <code>${bitsOf(self)}</code></p>
    ${renderTable(t('K-buckets'), [t('ID prefix'), t('Contact'), t('Left out')], bucketRows)}
    <p class="quiet">${t('Each bucket holds only k = 1 contact here, so lookups reach the other peers by referral. Real networks use k = 8 to 20.')}</p>
    ${replicaRows.length === 0 ? html`<p>${t('Stores no replicas')}</p>` : renderTable(t('Stored keys'), [t('Key'), t('Value'), t('Sent by')], replicaRows)}
    ${renderTable(t('Lookup path from {name}', { name: peers.nameOf(self) }), [t('Hop'), t('Request'), t('Result'), 'ms'], callRows)}`
}

function renderTable(caption: string, titles: readonly string[], rows: readonly (readonly Content[])[]): Content {
  if (rows.length === 0) return nothing
  return html`<table>
    <caption>${caption}</caption>
    <thead><tr>${titles.map(title => html`<th scope="col">${title}</th>`)}</tr></thead>
    <tbody>${rows.map(cells => html`<tr>${cells.map(cell => html`<td>${cell}</td>`)}</tr>`)}</tbody>
  </table>`
}

function replyText({ type, tookMs, hasValue, referrals }: DhtCall, { t, peers }: CardContext): string {
  if (tookMs === null) return t('no reply')
  if (type === 'STORE') return hasValue ? t('stored the value') : t('refused the value')
  if (hasValue) return t('returned its value')
  return referrals.length === 0
    ? t('knew no other peers')
    : t('referred to {names}', { names: peers.listOf(referrals) })
}
