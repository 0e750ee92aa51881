// Draws the replicas from top to bottom: an edit on its way to the others, or a history that forks and merges. Below them are
// the yjs items that a replica stores. The text has to wrap and clip, so only the connecting lines are SVG.

import { css, html, nothing, svg, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Fork, History, Line, Replicas } from '../../../services/activities/document/history.ts'
import {
  type DocumentReport,
  printable,
  type StoredItem,
  shorten,
  type Version,
  windowStart,
} from '../../../services/activities/document/report.ts'
import type { DocumentPicture } from '../../../services/activities/document/session.ts'
import { stepDurationMs } from '../../../services/activities/replay.ts'
import { namedPeersMax, type Scene } from '../../../services/activities/scene.ts'
import type { Snapshot } from '../../../services/activities/session.ts'
import type { Content, Size } from '../frame/content.ts'

/** A figure is about its author's sentence and names, so `.whole` wraps and widens what a frame would clip. */
export const overviewStyles = css`
  .replicas { display: flex; flex-direction: column; block-size: 100%; padding: 0.75em; line-height: 1.3; }
  .history { flex: 1; display: flex; flex-direction: column; justify-content: center; min-block-size: 0; }
  .history > * { flex: none; }
  .columns { display: grid; grid-auto-flow: column; grid-auto-columns: minmax(0, 1fr); }
  .replica { display: grid; grid-template-columns: minmax(0, 1fr); gap: 0.3em; align-content: start; margin-inline: 0.25em; padding: 0.5em 0.7em; border: 1.5px solid var(--field); border-radius: var(--radius-control); }
  .replica.away { border-style: dashed; border-color: var(--hue); }
  .replica.single { display: flex; gap: 0.7em; align-items: center; align-self: center; inline-size: min(100% - 0.5em, 42em); min-block-size: 3em; }
  .replica.single .excerpt { flex: 1; }
  .replica.merged { border-color: var(--green); animation: appear 0.4s; }
  .replica.pending { justify-content: center; border: 1.5px dashed var(--line); }
  .base { display: flex; gap: 0.5em; align-items: baseline; align-self: center; max-inline-size: 100%; padding: 0.3em 0.9em; border-radius: var(--radius-round); background: var(--raised); }
  .base .excerpt { min-inline-size: 0; }
  .excerpt { overflow: hidden; white-space: pre; text-overflow: ellipsis; }
  .excerpt.wraps { max-block-size: 2.6em; white-space: pre-wrap; overflow-wrap: anywhere; }
  .note { flex: none; color: var(--quiet); font-size: var(--small); }
  .merged .note { color: var(--ink); font-weight: 600; }
  .holders { display: flex; flex-wrap: wrap; gap: 0.25em; align-items: center; font-size: var(--small); white-space: nowrap; }
  .holders .note { flex: 0 1 auto; overflow: hidden; text-overflow: ellipsis; }
  .holders .note + .holder { margin-inline-start: 0.4em; }
  .holder { max-inline-size: min(100%, 9em); padding-inline: 0.55em; overflow: hidden; border: 1px solid var(--hue); border-radius: var(--radius-round); background: var(--hue); color: var(--on-hue); font-weight: 700; text-overflow: ellipsis; }
  .holder.offline { border-style: dashed; background: none; color: var(--ink); }
  .holder.own { margin-inline: 3px; outline: 1.5px solid var(--ink); outline-offset: 1px; }
  .wires { display: block; inline-size: 100%; overflow: visible; }
  .wire { color: var(--hue, var(--field)); }
  .wire path { fill: none; stroke: currentColor; stroke-width: 2.5; }
  .wire.dashed path { stroke-dasharray: 5 5; }
  .wire.faint { color: var(--line); }
  .wire circle { fill: currentColor; opacity: 0; animation: follow ${stepDurationMs * 0.95}ms ease-in-out; }
  .wires text { font-size: 13px; fill: var(--quiet); paint-order: stroke; stroke: var(--ground); stroke-width: 8px; stroke-linejoin: round; }
  .stored { display: grid; grid-template-columns: minmax(0, 1fr); gap: 0.4em; margin: 0.5em 0.25em 0; }
  .stored h3 { display: flex; gap: 0.5em; justify-content: space-between; align-items: baseline; font-size: 0.9375em; white-space: nowrap; }
  .stored h3 > :first-child { overflow: hidden; text-overflow: ellipsis; }
  .stored h3 .note { font-weight: 400; }
  .items { display: flex; gap: 0.35em; justify-content: center; min-block-size: 4.7em; text-align: center; }
  .item { flex: 0 1 8em; min-inline-size: 0; animation: appear 0.4s; }
  .item > * { display: block; overflow: hidden; font-size: var(--small); white-space: pre; text-overflow: ellipsis; }
  .item .content { margin-block-end: 0.2em; padding-inline: 0.15em; border: 1.5px solid var(--hue); border-radius: var(--radius-control); background: color-mix(in oklab, var(--hue) 13%, var(--ground)); font: 700 var(--small) / calc(2.25 * var(--text)) var(--mono); }
  .item.tombstone { min-inline-size: 4.4em; }
  .item.tombstone .content { border: 1.5px dashed var(--field); background: none; color: var(--quiet); font-family: var(--font); font-weight: 400; }
  .item.tied .content { box-shadow: inset 0 0 0 1.5px var(--hue); }
  .item.tied .client { color: var(--hue); font-weight: 700; text-decoration: underline; }
  .rule { padding-block: 0.25em; border-radius: var(--radius-control); color: var(--quiet); font-size: var(--small); text-align: center; }
  .rule.tie { background: var(--info-ground); color: var(--ink); font-weight: 600; }
  .replicas.short { --small: calc(0.75 * var(--text)); padding: 0.25em; }
  .short .base { padding-block: 0.1em; }
  .short .replica { gap: 0.15em; padding: 0.25em 0.4em; }
  .short .replica.single { gap: 0.5em; min-block-size: 2em; }
  .short .stored { gap: 0.15em; margin-block-start: 0.15em; }
  .short .stored h3 { font-size: var(--small); }
  .short .items { gap: 0.2em; min-block-size: 3.7em; }
  .short .item .content { margin: 0; line-height: 2; }
  .short .rule { padding-block: 0.1em; }
  .whole .holder { flex: none; max-inline-size: 100%; }
  .whole .holders { min-inline-size: 0; }
  .whole .replica.single > .holders { flex: none; max-inline-size: 55%; }
  .whole .base .excerpt.wraps, .whole .single .excerpt.wraps { text-wrap: balance; }
  .whole .item { flex: 0 1 auto; min-inline-size: max(3.5em, var(--kept-width, 0) * var(--small)); }
  .whole .item.tombstone { flex: none; }
  .whole .item .content { padding-inline: 0.5em; }
  .whole.short .item .content { padding-inline: 0.15em; }
  @keyframes appear { from { opacity: 0; } }
  @keyframes follow { from { opacity: 1; } to { opacity: 1; offset-distance: 100%; } }
`

/** Average widths of a character, in em. */
const proseWidth = 0.53
const nameWidth = 0.62
/** Matches `.replica.single`. */
const singleWidthMax = 672
const itemWidthMin = 64
const monoWidth = 0.62
/** A word of 12 characters and its space. */
const keptLengthMax = 13
const dotsMax = 40

interface Canvas extends Scene<DocumentReport> {
  /** The width inside the padding. */
  readonly width: number
  readonly isShort: boolean
  readonly isWide: boolean
  /** The replay's frame while a step is playing. */
  readonly frame: number | null
}

interface Wire {
  readonly style: string
  readonly isMoving: boolean
}

export function renderOverview(
  { scene, picture, replay }: Snapshot<DocumentReport, DocumentPicture>,
  size: Size,
): Content {
  const { history, isMoving } = picture
  if (history === null) return nothing
  const isShort = size.height < 340
  const canvas: Canvas = {
    ...scene,
    width: size.width - (isShort ? 8 : 24),
    isShort,
    isWide: size.width >= 600,
    frame: isMoving ? replay.frame : null,
  }
  return html`<div class="replicas ${isShort ? 'short' : ''} ${scene.isFigure ? 'whole' : ''}" data-phase=${history.phase}>
    <div class="history">${history.phase === 'line' ? renderLine(history, canvas) : renderFork(history, canvas)}</div>
    ${renderStored(history, canvas)}
  </div>`
}

/** Client IDs have ten digits. Padded, the first four compare as the whole numbers do. */
const shortClientId = (client: number): string => String(client).padStart(10, '0').slice(0, 4)

function renderLine({ source, others, edit }: Line, canvas: Canvas): TemplateResult {
  const { t, peers, width, isShort, isWide, frame } = canvas
  const nameLength = Math.max(0, ...others.flatMap(({ ids }) => ids).map(id => peers.nameOf(id).length))
  const namesPerRow = canvas.isFigure ? Math.floor(width / (13 * nameWidth * nameLength + 40)) : Infinity
  const columnsMax = Math.min(isWide ? 4 : 3, namesPerRow)
  const each = others.flatMap(({ ids, version }) => ids.map(id => ({ ids: [id], version })))
  const order = ({ ids }: Replicas) => peers.members.findIndex(({ id }) => id === ids[0])
  // Too many replicas for a column each share the newest texts' columns. The rest are about to catch up.
  const columns = each.length <= columnsMax ? each.sort((a, b) => order(a) - order(b)) : others.slice(0, 2)
  const wire = { style: edit === null ? '' : peers.hueOf(edit.author), isMoving: frame !== null }
  const hasRoomForLabel = isWide || columns.length === 1
  const label = hasRoomForLabel && edit !== null && edit.bytes > 0 ? t('update, {bytes} B', { bytes: edit.bytes }) : ''
  const isCrowded = each.length > columnsMax
  const rows = isCrowded ? (isShort ? 3 : 4) : 2
  return html`<div class="replica single">
      ${renderHolders(source.ids, width / 2, 1, canvas)}
      ${renderExcerpt(source.version, Math.min(width, singleWidthMax) - 70 - 8 * peers.nameOf(source.ids[0]!).length - 7 * peers.noteOf(source.ids[0]!).length, isShort ? 15 : 20, canvas)}
    </div>
    ${renderWires(
      columns.map(() => wire),
      { direction: 'out', height: (isShort ? 34 : 72) * (isCrowded ? 0.65 : 1), label },
      canvas,
    )}
    <div class="columns">${columns.map(
      ({ ids, version }) => html`<div class="replica">
        ${renderHolders(ids, width / columns.length, rows, canvas)}
        ${renderExcerpt(version, width / columns.length - 24, isShort ? 13 : isWide ? 17 : 15, canvas, !isCrowded || canvas.isFigure)}
      </div>`,
    )}</div>`
}

function renderFork({ phase, base, trunk, branches, witness, isInSync }: Fork, canvas: Canvas): TemplateResult {
  const { t, peers, width, isShort, isWide, frame } = canvas
  const all = trunk === null ? branches : [trunk, ...branches]
  const columns = all.slice(0, isWide ? 3 : 2)
  const omitted = all.slice(columns.length).flatMap(({ ids }) => ids)
  const hueOf = (column: Replicas) => (column === trunk ? '' : peers.hueOf(column.ids[0]!))
  const height = isShort ? 16 : 30
  const forking = columns.map(column => ({ style: column === trunk ? '' : `${hueOf(column)} dashed`, isMoving: false }))
  const merging = columns.map(column => ({
    style: phase === 'forked' ? 'faint dashed' : hueOf(column),
    isMoving: frame !== null,
  }))
  const count = peers.members.length
  const pastNote = canvas.isFigure ? t('back again') : t('was offline')
  const pending =
    phase === 'merging'
      ? t('Exchanging missed edits…')
      : omitted.length > 0
        ? t('{count, plural, one {# more replica is} other {# more replicas are}} offline', { count: omitted.length })
        : t('Not merged yet')
  return html`<div class="base">
      <span class="note">${t('Last shared:')}</span>${renderExcerpt(base, width - 170, isShort ? 13 : 16, canvas)}
    </div>
    ${renderWires(forking, { direction: 'out', height }, canvas)}
    <div class="columns">${columns.map(
      column => html`<div class="replica ${column === trunk ? 'trunk' : `away ${hueOf(column)}`}">
        ${renderHolders(column.ids, width / columns.length, isShort && !canvas.isFigure ? 1 : 2, canvas, column !== trunk && phase !== 'forked' ? pastNote : undefined)}
        ${renderExcerpt(column.version, width / columns.length - (isShort ? 22 : 32), isShort ? 13 : isWide ? 18 : 15, canvas)}
      </div>`,
    )}</div>
    ${renderWires(merging, { direction: 'in', height }, canvas)}
    ${
      phase === 'merged'
        ? html`<div class="replica single merged">
            ${renderExcerpt(witness.report.current, Math.min(width, singleWidthMax) - 150, isShort ? 15 : isWide ? 20 : 18, canvas)}
            <span class="note">${isInSync ? `✓ ${t('{count, plural, one {# replica} other {all # replicas}}', { count })}` : t('merged')}</span>
          </div>`
        : html`<div class="replica single pending"><span class="note">${pending}</span></div>`
    }`
}

/** Curves between the middle of the picture and the middle of each column. */
function renderWires(
  wires: readonly Wire[],
  { direction, height, label = '' }: { direction: 'in' | 'out'; height: number; label?: string },
  { width, frame }: Canvas,
): Content {
  if (wires.length === 0) return nothing
  const middle = width / 2
  const renderWire = ({ style, isMoving }: Wire, index: number) => {
    const column = ((index + 0.5) * width) / wires.length
    const [from, to] = direction === 'out' ? [middle, column] : [column, middle]
    const path = `M${from} 0C${from} ${height} ${to} 0 ${to} ${height}`
    return svg`<g class="wire ${style}">
      <path d=${path}></path>
      ${isMoving ? keyed(frame, svg`<circle r="6" .style=${`offset-path: path('${path}')`}></circle>`) : nothing}
    </g>`
  }
  return html`<svg class="wires" viewBox="0 0 ${width} ${height}" aria-hidden="true">
    ${wires.map(renderWire)}
    ${label === '' ? nothing : svg`<text x=${wires.length === 1 ? middle + 12 : middle} y=${height * (wires.length === 1 ? 0.5 : 0.75) + 4} text-anchor=${wires.length === 1 ? 'start' : 'middle'}>${label}</text>`}
  </svg>`
}

/** Names as many peers as fit into `rows` rows, and counts the rest. `note` replaces the notes on where they are. */
function renderHolders(
  ids: readonly PeerId[],
  width: number,
  rows: number,
  canvas: Canvas,
  note?: string,
): TemplateResult {
  const { t, peers, isShort } = canvas
  const em = isShort ? 12 : 13
  const space = (width - 32) / em
  if (ids.length > namedPeersMax) {
    const dots = ids.slice(0, Math.min(dotsMax, Math.max(0, space * rows - 10)))
    return html`<div class="holders">
      <b>${t('{count, plural, one {# replica} other {# replicas}}', { count: ids.length })}</b>
      ${dots.map(id => html`<i class="dot ${peers.hueOf(id)}"></i>`)}
    </div>`
  }
  const ownNoteOf = (id: PeerId) => note ?? peers.noteOf(id)
  /** Neighbors with the same note share it, after the last of them. */
  const noteOf = (id: PeerId) => {
    const next = ids[ids.indexOf(id) + 1]
    return next !== undefined && ownNoteOf(next) === ownNoteOf(id) ? '' : ownNoteOf(id)
  }
  const nameWidthOf = (id: PeerId) =>
    Math.min(canvas.isFigure ? space - 0.25 : 9, peers.nameOf(id).length * nameWidth + 1.3) + 0.25
  const fits = (widths: readonly number[]) => rowCount(widths, space) <= rows
  const hasNotes = ids.length === 1 || fits(ids.flatMap(id => [nameWidthOf(id), noteOf(id).length * proseWidth + 0.4]))
  let named = ids
  while (named.length > 1 && !fits([...named.map(nameWidthOf), named === ids ? 0 : 2])) named = named.slice(0, -1)
  const unnamed = ids.slice(named.length)
  const renderHolder = (id: PeerId) =>
    html`<span class="holder ${peers.hueOf(id)} ${peers.get(id)?.isOnline ? '' : 'offline'} ${peers.isYouCutOff(id) ? 'own' : ''}" title=${ownNoteOf(id) || nothing}>${peers.nameOf(id)}</span>
      ${hasNotes && noteOf(id) !== '' ? html`<span class="note">${noteOf(id)}</span>` : nothing}`
  return html`<div class="holders" .style=${rows === 1 ? 'flex-wrap: nowrap' : ''}>
    ${named.map(renderHolder)}
    ${unnamed.length === 0 ? nothing : html`<span class="note" title=${unnamed.map(id => peers.nameOf(id)).join(', ')}>+${unnamed.length}</span>`}
  </div>`
}

function rowCount(widths: readonly number[], rowWidth: number): number {
  let [rows, used] = [1, 0]
  for (const width of widths) [rows, used] = used + width > rowWidth ? [rows + 1, width] : [rows, used + width]
  return rows
}

/** As much of the text around its latest change as fits, colored by author. */
function renderExcerpt(
  version: Version,
  width: number,
  fontSize: number,
  canvas: Canvas,
  wraps = canvas.isFigure,
): TemplateResult {
  const { t, peers } = canvas
  const lines = wraps ? (canvas.isFigure ? 1.8 : 1.6) : 1
  const { runs } = shorten(version, Math.floor((lines * width) / (fontSize * proseWidth)))
  const content = runs.map(({ author, text }) =>
    author === null
      ? printable(text)
      : html`<span class="written ${peers.hueOf(author)}" title=${peers.nameOf(author)}>${printable(text)}</span>`,
  )
  return html`<p class="excerpt ${wraps ? 'wraps' : ''}" .style=${`font-size: ${fontSize / 16}em`}>${runs.length > 0 ? content : html`<i class="quiet">${t('empty', {}, 'text')}</i>`}</p>`
}

const isStarterText = ({ author, text }: StoredItem): boolean => author === null && text !== null

/** The width that shows a word which a peer wrote in full, in em of the item's type. Zero for any other item. */
function keptWidthOf({ author, text }: StoredItem, { isShort }: Canvas): number {
  if (author === null || text === null || text.length > keptLengthMax) return 0
  return text.length * monoWidth + (isShort ? 0.6 : 1.3)
}

/** Whether a figure has room for these items at their narrowest. The widths match the styles. */
function fitInRow(items: readonly StoredItem[], canvas: Canvas): boolean {
  const [em, gap] = canvas.isShort ? [12, 3] : [13, 6]
  const widthOf = (item: StoredItem) => (item.text === null ? 70 : Math.max(56, em * keptWidthOf(item, canvas)))
  return items.reduce((sum, item) => sum + widthOf(item) + gap, -gap) <= canvas.width
}

function renderStored({ witness, isInSync, phase }: History, canvas: Canvas): TemplateResult {
  const { t, peers, width } = canvas
  const { stored, tie } = witness.report
  const size = Math.floor(width / (canvas.isShort ? itemWidthMin : itemWidthMin + 12))
  let start = windowStart(stored.focus, size, stored.items.length)
  const items = stored.items.slice(start, start + size)
  // Whole words need more room. The starter text gives way first, and then the end that is farther from the focus.
  while (canvas.isFigure && items.length > 2 && !fitInRow(items, canvas)) {
    const focus = stored.focus - start
    const [isFirstStarter, isLastStarter] = [items[0]!, items.at(-1)!].map(isStarterText)
    if (isFirstStarter === isLastStarter ? focus >= items.length / 2 : isFirstStarter) {
      items.shift()
      start++
    } else items.pop()
  }
  const first = stored.start + start + 1
  const range = t('items {first}–{last} of {count}', { first, last: first + items.length - 1, count: stored.count })
  const title = peers.isYou(witness.id)
    ? t('What your replica stores')
    : t('What {name}’s replica stores', { name: peers.nameOf(witness.id) })
  const [lower, higher] = tie.map(({ client }) => shortClientId(client))
  const isTie = higher !== undefined && phase !== 'forked' && phase !== 'merging'
  return html`<section class="stored">
    <h3>
      <span>${isInSync && phase !== 'merging' ? t('What every replica stores') : title}</span>
      ${items.length < stored.count ? html`<span class="note">${range}</span>` : nothing}
    </h3>
    <ol class="items">${repeat(
      items,
      ({ client, clock }) => `${client}:${clock}`,
      item => renderItem(item, isTie && item.isTied, canvas),
    )}</ol>
    <p class="rule ${isTie ? 'tie' : ''}">${isTie ? t('Same position, lower client ID first: {order}', { order: `${lower} < ${higher}` }) : t('Each item has a unique ID, client:clock')}</p>
  </section>`
}

function renderItem(item: StoredItem, isTied: boolean, canvas: Canvas): TemplateResult {
  const { author, client, clock, text } = item
  const { t, peers } = canvas
  const hue = author === null ? 'hue-none' : peers.hueOf(author)
  return html`<li class="item ${hue} ${text === null ? 'tombstone' : ''} ${isTied ? 'tied' : ''}" .style=${`--kept-width: ${keptWidthOf(item, canvas)}`}>
    <span class="content">${text === null ? t('tombstone') : printable(text).replaceAll(' ', '␣')}</span>
    <span class="author">${author === null ? t('starter', {}, 'text') : peers.nameOf(author)}</span>
    <span class="id mono quiet" title="${client}:${clock}"><span class="client">${shortClientId(client)}</span>:${clock}</span>
  </li>`
}
