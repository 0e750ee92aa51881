// The inspector's card: the facts and fault controls of the selected peer, link or message, or else of the whole network.

import { html, nothing, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import { groupBy } from '../../engine/core/group-by.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { hiddenByte, type MessageField } from '../../services/inspector/dissect.ts'
import type { LoggedMessage } from '../../services/inspector/message-log.ts'
import type { NetworkLink } from '../../services/inspector/source.ts'
import { type FaultControls, listFaults } from '../../services/page/injected-faults.ts'
import { formatBytes } from '../shared/format-bytes.ts'
import { pathText } from './timeline.ts'
import {
  directionText,
  dropText,
  faultText,
  formatMs,
  impairmentOf,
  isPartitioned,
  longRoute,
  routeText,
  shortId,
  type View,
} from './view.ts'

const delaysMs = [0, 50, 200, 1000, 3000]
const lossesPerMille = [0, 100, 300, 500, 1000]

type Fact = readonly [name: string, value: unknown]

export function renderDetails(view: View): TemplateResult {
  const { t, selection, selectedLink, members, nameOf } = view
  const card = (title: string, body: unknown, canClose = true) =>
    html`<section class="card" part="card" aria-label=${t('Details')}>
      <div class="heading"><h3 tabindex="-1">${title}</h3>
        ${canClose ? html`<button type="button" class="close" aria-label=${t('Close')} @click=${() => view.select(null, true)}>✕</button>` : nothing}</div>
      ${view.problem === '' ? nothing : html`<p class="problem" role="alert">${view.problem}</p>`}
      ${body}
    </section>`
  if (selection?.type === 'message') {
    const { message, field } = selection
    return card(`${message.name}, ${directionText(view, message)}`, renderMessage(view, message, field))
  }
  if (selection?.type === 'link')
    return card(
      `${nameOf(selection.a)} ↔ ${nameOf(selection.b)}`,
      selectedLink ? renderLink(view, selectedLink) : html`<p class="quiet">${t('These peers are not connected.')}</p>`,
    )
  if (selection?.type === 'peer') return card(nameOf(selection.id), renderPeer(view, selection.id))
  const counts = { peers: members.length, links: view.links.length }
  const title = t(
    '{peers, plural, one {# peer} other {# peers}}, {links, plural, one {# link} other {# links}}',
    counts,
  )
  return card(title, renderNetwork(view), false)
}

/** Leaves out what is not known. */
const renderFacts = (facts: readonly Fact[]): TemplateResult =>
  html`<dl>${facts.filter(([, value]) => value).map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`

const renderId = (id: PeerId): TemplateResult => html`<code title=${id}>${shortId(id)}</code>`

function renderNetwork(view: View): TemplateResult {
  const { t, links, faults, note } = view
  const routes = [...groupBy(links, ({ route }) => longRoute(route, t))]
  return html`<ul class="routes">${routes.map(([name, used]) => html`<li data-route=${used[0]?.route ?? ''}><i></i>${name}<span class="quiet">${used.length}</span></li>`)}</ul>
    ${faults && renderInjected(view, faults)}
    <slot name="action"></slot>
    <p class="quiet">${t('Select a peer, a link or a message for details.')}</p>
    ${faults?.mayInject({ type: 'partition', groups: [] }) && view.members.length > 1 ? renderPartitionForm(view) : nothing}
    ${note ? html`<p class="quiet">${note}</p>` : nothing}`
}

function renderInjected(view: View, faults: FaultControls) {
  const { t, members, nameOf, inspection } = view
  const listed = listFaults(
    faults.injected,
    members.map(({ id }) => id),
    nameOf,
    t,
  )
  const undo = (remove: () => void) => {
    view.tryFault(remove)
    view.select(null, true)
  }
  if (listed.length === 0) return nothing
  return html`<div class="heading"><h4>${t('Injected faults')}</h4><button type="button" class="plain" @click=${() => undo(() => faults.clear())}>${t('Heal all')}</button></div>
    <ul class="injected">${listed.map(
      fault => html`<li><span>${fault.label}</span><button type="button" class="close" aria-label=${t('Remove the fault: {fault}', { fault: fault.label })}
        @click=${() => undo(() => inspection.inject(fault.undo))}>✕</button></li>`,
    )}</ul>`
}

function renderPartitionForm(view: View): TemplateResult {
  const { t, members, isDrawing, inspection } = view
  const ids = members.map(({ id }) => id)
  const side = view.side.filter(id => ids.includes(id))
  const isValid = side.length > 0 && side.length < ids.length
  const partition = () => {
    if (!isValid) return
    view.tryFault(() => inspection.partition(side, ids))
    view.change({ side: [] })
  }
  return html`<h4>${t('Inject a partition')}</h4>
    <button type="button" class="touch-only" aria-pressed=${isDrawing} @click=${() => view.change({ isDrawing: !isDrawing })}>${isDrawing ? t('Now draw across the map') : t('Draw a line')}</button>
    <p class="quiet">${t('Draw a line across the map, or choose the peers on one side.')}</p>
    <div class="chips" role="group" aria-label=${t('Peers on one side')}>${members.map(
      ({ id, name }) => html`<button type="button" class=${view.hueOf(id)} aria-pressed=${side.includes(id)}
        @click=${() => view.change({ side: side.includes(id) ? side.filter(other => other !== id) : [...side, id] })}>${name}</button>`,
    )}</div>
    <button type="button" aria-disabled=${!isValid} @click=${partition}>${t('Partition', {}, 'verb')}</button>`
}

function renderPeer(view: View, id: PeerId): TemplateResult {
  const { t, members, windows, faults, inspection, nameOf } = view
  const member = members.find(other => other.id === id)
  const links = view.links.filter(({ a, b }) => a === id || b === id)
  const isOffline = faults?.active.isOffline(id) ?? false
  const setOffline = () =>
    inspection.inject(
      isOffline
        ? listFaults(faults?.injected ?? [], [], nameOf, t).flatMap(({ key, undo }) =>
            key === `offline ${id}` ? undo : [],
          )
        : [{ type: 'cut', from: id, to: null }],
    )
  const renderItem = (link: NetworkLink) => {
    const other = link.a === id ? link.b : link.a
    return html`<li><button type="button" class="plain" @click=${() => view.select({ type: 'link', a: id, b: other }, true)}>
      <span>${nameOf(other)}</span> <span class="quiet">${faultText(view, link) || routeText(view, link)}</span></button></li>`
  }
  return html`${renderFacts([
    [t('Runs in'), windows.find(({ peers }) => peers.includes(id))?.title],
    [t('Peer ID'), renderId(id)],
    [
      t('Status'),
      member === undefined ? t('left', {}, 'peer') : !member.isOnline && (isOffline ? t('offline') : t('unreachable')),
    ],
  ])}
    ${member && inspection.mayControl(id) ? html`<button type="button" @click=${() => view.tryFault(setOffline)}>${isOffline ? t('Reconnect {name}', { name: member.name }) : t('Take {name} offline', { name: member.name })}</button>` : nothing}
    ${links.length === 0 ? nothing : html`<h4>${t('Links', {}, 'network')}</h4><ul class="links">${links.map(renderItem)}</ul>`}`
}

function renderLink(view: View, link: NetworkLink): TemplateResult {
  const { t, inspection, faults, showsAddresses, selection } = view
  const { a, b, route } = link
  const end = inspection.localEndOf(a, b)
  const facts = inspection.factsOf(a, b)
  const { addresses, encryption, roundTripMs, sentBytes, receivedBytes } = facts
  const traffic = (bytes: number | undefined, arrow: string, label: string) =>
    bytes === undefined
      ? nothing
      : html`<span class="traffic"><span role="img" aria-label=${label}>${arrow}</span> ${formatBytes(bytes, t.language)}</span> `
  const showsTimeline = selection?.type === 'link' && selection.showsTimeline
  return html`${renderFacts([
    [t('Route'), longRoute(route, t)],
    [t('Path'), pathText(facts, t)],
    [t('Addresses'), showsAddresses && addresses?.map(address => html`<code>${address}</code> `)],
    [t('Encryption'), encryption],
    [t('Peer ID'), end ? renderId(end.peer) : html`${renderId(a)} ${renderId(b)}`],
    [t('Round trip'), roundTripMs !== undefined && formatMs(roundTripMs)],
    [
      t('Traffic'),
      sentBytes !== undefined && [traffic(sentBytes, '↑', t('sent')), traffic(receivedBytes, '↓', t('received'))],
    ],
  ])}
    ${end === null ? html`<p class="quiet">${t('Only the two ends of a link can measure it, and neither runs on this page.')}</p>` : nothing}
    <div class="more">
      ${end?.room.linkTo(end.peer)?.setup && !showsTimeline ? html`<button type="button" class="plain" @click=${() => view.select({ type: 'link', a, b, showsTimeline: true }, true)}>${t('How they connected')}</button>` : nothing}
      ${addresses ? html`<button type="button" class="plain" @click=${() => view.change({ showsAddresses: !showsAddresses })}>${showsAddresses ? t('Hide IP addresses') : t('Show IP addresses')}</button>` : nothing}
    </div>
    ${faults?.mayInject({ type: 'cut', from: a, to: b }) ? renderLinkFaults(view, link, faults) : nothing}`
}

function renderLinkFaults(view: View, link: NetworkLink, faults: FaultControls): TemplateResult {
  const { t, inspection } = view
  const { a, b } = link
  const inject = (faultFor: Parameters<typeof inspection.injectOnLink>[2]) =>
    view.tryFault(() => inspection.injectOnLink(a, b, faultFor))
  const isCut = faults.injected.some(
    fault => fault.type === 'cut' && [a, b].every(end => end === fault.from || end === fault.to),
  )
  const { delayMs, lossPerMille } = impairmentOf(faults, link)
  const choice = (
    label: string,
    values: readonly number[],
    current: number,
    text: (value: number) => string,
    set: (value: number) => void,
  ) =>
    html`<label class="choice">${label}<select @change=${({ target }: Event) => set(Number((target as HTMLSelectElement).value))}>
      ${[...new Set([...values, current])].map(value => html`<option value=${value} .selected=${live(value === current)}>${text(value)}</option>`)}
    </select></label>`
  return html`<h4>${t('Inject a fault')}</h4>
    ${isPartitioned(view, link) ? html`<p class="quiet">${t('An injected partition separates these peers.')}</p>` : nothing}
    <button type="button" @click=${() => inject(ends => ({ type: isCut ? 'mend' : 'cut', ...ends }))}>${isCut ? t('Restore this link') : t('Cut this link')}</button>
    <div class="choices">
      ${choice(
        t('Delay'),
        delaysMs,
        delayMs,
        ms => `${ms} ms`,
        ms => inject(ends => ({ type: 'delay', lowMs: ms, highMs: ms, ...ends })),
      )}
      ${choice(
        t('Loss'),
        lossesPerMille,
        lossPerMille,
        perMille => `${perMille / 10}%`,
        perMille => inject(ends => ({ type: 'loss', perMille, ...ends })),
      )}
    </div>`
}

function renderMessage(view: View, message: LoggedMessage, selectedIndex: number | undefined): TemplateResult {
  const { t, members } = view
  const { fields, bytes, byteCount, channel, isDecoded, omittedFieldCount } = message
  const selected = selectedIndex === undefined ? undefined : fields[selectedIndex]
  const renderField = ({ path, text, isEnvelope }: MessageField, field: number) =>
    html`<li><button type="button" class=${isEnvelope ? 'envelope' : ''} aria-pressed=${field === selectedIndex} title=${text === null ? nothing : `${path}: ${text}`}
      @click=${() => view.select({ type: 'message', message, field })}>
      <span class="quiet">${path}</span> ${text === null ? html`<i>${t('hidden')}</i>` : html`<code>${members.find(({ id }) => id === text)?.name ?? text}</code>`}</button></li>`
  const hex = (start: number, end?: number) =>
    Array.from(bytes.subarray(start, end), byte =>
      byte === hiddenByte ? '••' : byte.toString(16).padStart(2, '0'),
    ).join(' ')
  const dump = selected
    ? html`${hex(0, selected.start)} <mark>${hex(selected.start, selected.end)}</mark> ${hex(selected.end)}`
    : hex(0)
  const hint = selected
    ? t('Bytes {first} to {last} encode this field.', { first: selected.start + 1, last: selected.end })
    : isDecoded
      ? t('Select a field to find its bytes.')
      : t(
          'This message is too large to decode, or this peer has no schema for it. Its bytes are hidden in case they hold a secret.',
        )
  return html`${message.droppedBy ? html`<p class="problem">${dropText(message, t)}</p>` : nothing}
    <ul class="fields">${fields.map(renderField)}
      ${omittedFieldCount === 0 ? nothing : html`<li class="quiet">${t('{count, plural, one {# more field} other {# more fields}}', { count: omittedFieldCount })}</li>`}</ul>
    <h4>${t('{count, plural, one {# byte} other {# bytes}}, before encryption', { count: byteCount })}</h4>
    <code class="bytes" tabindex="0" role="group" aria-label=${t('Bytes')}>${dump}${byteCount > bytes.length ? ' …' : ''}</code>
    <p class="quiet" role="status">${hint}</p>
    ${renderFacts([[t('Channel'), channel]])}`
}
