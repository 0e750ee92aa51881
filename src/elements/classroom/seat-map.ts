// The seat map shows a button for each student, with their status and connection. Drawing a line across it partitions
// the network.

import { html, type LitElement, nothing, svg, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { PeerId } from '../../engine/core/ids.ts'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import type { Roster } from '../../network/room/roster/roster.ts'
import { isPresent, isReconnecting, type Seat } from '../../services/classroom/attendance.ts'
import type { ClassCluster } from '../../services/classroom/class-cluster.ts'
import { type Lesson, roleOf, type StudentRole, sideOf, studentRoles } from '../../services/classroom/lesson.ts'
import type { PlayProgress } from '../../services/classroom/play-progress.ts'
import { nameLengthMax } from '../../services/classroom/student-names.ts'
import { nodeLabel } from '../lab/live-cluster/node-labels.ts'
import { routeMessages, stepOfPeerConnection } from '../room/connectivity-steps.ts'
import { scaleOf } from '../shared/surroundings.ts'
import { renderProgress } from './play-progress-view.ts'

interface Point {
  readonly x: number
  readonly y: number
}

interface Line {
  readonly from: Point
  readonly to: Point
}

interface PlacedSeat<Id> {
  readonly id: Id
  readonly centre: Point
}

/** A shorter drag counts as a click on a seat. */
const lineLengthMin = 16

export interface SeatMapOptions {
  readonly seats: readonly Seat[]
  readonly lesson: Lesson
  readonly run: ClassCluster | null
  /** The roles that have an effect in the current lab. */
  readonly roles: readonly StudentRole[]
  /** The answers to the current question. */
  readonly predictions: ReadonlyMap<PeerId, number>
  readonly progressOf: (student: PeerId) => PlayProgress | null
  readonly t: Translator
  readonly roster: Roster
  /** An empty name lets the student choose again. */
  readonly rename: (student: PeerId, name: string) => void
  /** Partitions the class. An empty list heals the partition. */
  readonly cut: (sides: Lesson['sides']) => void
}

export class SeatMap {
  readonly #host: LitElement
  #line: Line | null = null
  #selected: PeerId | null = null

  constructor(host: LitElement) {
    this.#host = host
  }

  render(options: SeatMapOptions): TemplateResult {
    const { seats, run, t } = options
    const selected = seats.find(({ student }) => student === this.#selected)
    if (seats.length === 0) return html`<p class="quiet">${t('Nobody has joined yet.')}</p>`
    return html`<div class="seat-map" part="seats" @pointerdown=${this.#beginLine} @pointermove=${this.#drawLine}
        @pointerup=${() => this.#endLine(options)} @pointercancel=${() => this.#setLine(null)}>
        <ul>${seats.map(seat => html`<li>${this.#renderSeat(seat, options)}</li>`)}</ul>
        ${this.#line === null || run === null ? nothing : renderLine(this.#line)}
      </div>
      ${selected === undefined ? nothing : keyed(selected.student, renderDetails(selected, options))}
      ${run === null ? html`<p class="quiet small">${t('Select a seat to rename or remove a student. During a run for the whole class, you can also pause nodes and partition the network here.')}</p>` : this.#renderCutButtons(options)}`
  }

  #renderSeat(seat: Seat, options: SeatMapOptions): TemplateResult {
    const { student, name } = seat
    const side = sideOf(options.lesson, student)
    const { run, t } = options
    const nodes =
      run
        ?.nodesOf(student)
        .map(node =>
          run.isLeader(node.id) ? t('{node} (leader)', { node: nodeLabel(node, t) }) : nodeLabel(node, t),
        ) ?? []
    const isSelected = student === this.#selected
    const state =
      seat.leftMs !== null
        ? 'left'
        : isReconnecting(seat)
          ? 'reconnecting'
          : run?.isAsleep(student) === true
            ? 'asleep'
            : 'here'
    return html`<button type="button" class="seat ${state}" data-student=${student} data-side=${side ?? nothing} aria-pressed=${isSelected}
      @click=${() => this.#select(isSelected ? null : student)}>
      <span class="name">${options.roster.removed.includes(student) ? t('Removed student') : name}</span>
      ${nodes.length === 0 ? nothing : html`<span class="nodes">${nodes.join(', ')}</span>`}
      ${isPresent(seat) ? renderProgress(options.progressOf(student), t) : nothing}
      <span class="small">${wordsOf(seat, side, options).join(' · ')}</span>
    </button>`
  }

  /** Provides the keyboard alternative to drawing a line. */
  #renderCutButtons({ lesson, run, t, cut }: SeatMapOptions): TemplateResult {
    // Even if the lesson has no sides, the lab or an adversary may have cut links.
    const reconnect = () => (lesson.sides.length > 0 ? cut([]) : run?.cluster.injectFault({ type: 'heal' }))
    const cutInHalf = (direction: 'vertical' | 'horizontal') => this.#cut(middleLine(this.#placedSeats, direction), cut)
    return html`<p class="quiet small">${t('Draw a line through the seats to partition the network.')}</p>
      <p class="row cut-buttons">
        <button type="button" @click=${() => cutInHalf('vertical')}>${t('Partition left and right')}</button>
        <button type="button" @click=${() => cutInHalf('horizontal')}>${t('Partition front and back')}</button>
        <button type="button" @click=${reconnect}>${t('Heal the network')}</button>
      </p>`
  }

  readonly #beginLine = (event: PointerEvent): void => {
    const at = pointIn(event)
    this.#line = { from: at, to: at }
  }

  readonly #drawLine = (event: PointerEvent): void => {
    if (this.#line === null) return
    const line = { ...this.#line, to: pointIn(event) }
    const map = event.currentTarget as HTMLElement
    // Capturing the pointer keeps the drag from ending as a click on a seat.
    if (isLong(line) && !map.hasPointerCapture(event.pointerId)) map.setPointerCapture(event.pointerId)
    this.#setLine(line)
  }

  #endLine({ run, cut }: SeatMapOptions): void {
    const line = this.#line
    this.#setLine(null)
    if (line !== null && isLong(line) && run !== null) this.#cut(line, cut)
  }

  #cut(line: Line, cut: SeatMapOptions['cut']): void {
    const sides = sidesOf(line, this.#placedSeats)
    if (sides !== null) cut(sides)
  }

  get #placedSeats(): readonly PlacedSeat<PeerId>[] {
    const seats = this.#host.renderRoot.querySelectorAll<HTMLElement>('.seat')
    const origin = this.#host.renderRoot.querySelector('.seat-map')!.getBoundingClientRect()
    const scale = scaleOf(this.#host)
    return [...seats].map(seat => {
      const { left, top, width, height } = seat.getBoundingClientRect()
      const centre = { x: (left - origin.left + width / 2) / scale, y: (top - origin.top + height / 2) / scale }
      return { id: seat.dataset.student as PeerId, centre }
    })
  }

  #setLine(line: Line | null): void {
    this.#line = line
    this.#host.requestUpdate()
  }

  #select(student: PeerId | null): void {
    this.#selected = student
    this.#host.requestUpdate()
  }
}

const roleMessages = {
  client: msg('Client'),
  adversary: msg('Network adversary'),
  traitor: msg('Traitor'),
  miner: msg('Miner'),
}

function wordsOf(
  { student, leftMs, peer }: Seat,
  side: string | null,
  { lesson, run, predictions, roster, t }: SeatMapOptions,
): readonly string[] {
  if (roster.removed.includes(student)) return []
  if (leftMs !== null || peer === null) return [t('has left')]
  if (!peer.isReachable) return [t('Reconnecting')]
  const role = roleOf(lesson, student)
  const { roundTripMs, route } = peer
  return [
    ...(run?.isAsleep(student) === true ? [t('node paused')] : []),
    ...(side === null ? [] : [t('side {name}', { name: side })]),
    ...(role === null ? [] : [t(roleMessages[role])]),
    ...(predictions.has(student) ? [t('has predicted')] : []),
    t(routeMessages[stepOfPeerConnection(route)]),
    ...(roundTripMs === null ? [] : [t('{ms} ms', { ms: roundTripMs.toFixed(0) })]),
  ]
}

function renderDetails(seat: Seat, options: SeatMapOptions): TemplateResult {
  const { student, name } = seat
  const { lesson, run, roles, t, roster, rename } = options
  if (roster.removed.includes(student))
    return html`<div class="details" role="group" aria-label=${name}><strong>${name}</strong>
      <button type="button" @click=${() => roster.admit(student, { isAudience: true })}>${t('Admit again')}</button></div>`
  const nodes = run?.nodesOf(student).map(node => nodeLabel(node, t)) ?? []
  const isAsleep = run?.isAsleep(student) === true
  const current = roleOf(lesson, student)
  const choose = (event: Event) => roster.setRole(student, (event.target as HTMLSelectElement).value || null)
  const assignedName = lesson.assignedNames.find(entry => entry.student === student)?.name ?? ''
  const submitName = (event: SubmitEvent) => {
    event.preventDefault()
    rename(student, String(new FormData(event.target as HTMLFormElement).get('name')))
  }
  return html`<div class="details" role="group" aria-label=${name}>
    <strong>${name}</strong>
    ${nodes.length === 0 ? nothing : html`<span class="quiet">${t('runs {nodes}', { nodes: nodes.join(', ') })}</span>`}
    ${
      run === null || nodes.length === 0 || !isPresent(seat)
        ? nothing
        : html`<button type="button" @click=${() => run.setAsleep(student, !isAsleep)}>${isAsleep ? t('Resume node') : t('Pause node')}</button>`
    }
    <label>${t('Role')}
      <select @change=${choose}>
        <option value="">${t('Student')}</option>
        ${studentRoles.filter(role => role === current || roles.includes(role)).map(role => html`<option value=${role} .selected=${role === current}>${t(roleMessages[role])}</option>`)}
      </select></label>
    <form class="rename" @submit=${submitName}>
      <label>${t('New name')}<input name="name" value=${assignedName} maxlength=${nameLengthMax} autocomplete="off" /></label>
      <button>${t('Rename')}</button>
      ${assignedName === '' ? nothing : html`<button type="reset" @click=${() => rename(student, '')}>${t('Reset name')}</button>`}
    </form>
    <button type="button" @click=${() => roster.remove(student)}>${t('Remove from the class')}</button>
    ${roster.admission === 'open' ? html`<p class="quiet small">${t('Removing a student switches “New students” to “Ask me first”.')}</p>` : nothing}
  </div>`
}

const renderLine = ({ from, to }: Line): TemplateResult =>
  html`<svg class="line" aria-hidden="true">${svg`<line x1=${from.x} y1=${from.y} x2=${to.x} y2=${to.y} />`}</svg>`

function pointIn({ clientX, clientY, currentTarget }: PointerEvent): Point {
  const { left, top } = (currentTarget as HTMLElement).getBoundingClientRect()
  const scale = scaleOf(currentTarget as HTMLElement)
  return { x: (clientX - left) / scale, y: (clientY - top) / scale }
}

const isLong = ({ from, to }: Line): boolean => Math.hypot(to.x - from.x, to.y - from.y) >= lineLengthMin

/**
 * The seats on each side of the infinite line, starting with the side that has the first seat. Null if a side is empty.
 */
export function sidesOf<Id>({ from, to }: Line, seats: readonly PlacedSeat<Id>[]): readonly [Id[], Id[]] | null {
  const isLeft = ({ centre: { x, y } }: PlacedSeat<Id>) =>
    (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x) < 0
  const isWithFirst = (seat: PlacedSeat<Id>) => isLeft(seat) === isLeft(seats[0]!)
  const idsOf = (side: readonly PlacedSeat<Id>[]) => side.map(({ id }) => id)
  const others = seats.filter(seat => !isWithFirst(seat))
  return others.length === 0 ? null : [idsOf(seats.filter(isWithFirst)), idsOf(others)]
}

/** A vertical or horizontal line through the middle of the seats. */
export function middleLine(seats: readonly PlacedSeat<unknown>[], direction: 'vertical' | 'horizontal'): Line {
  const axis = direction === 'vertical' ? 'x' : 'y'
  const places = seats.map(({ centre }) => centre[axis])
  const middle = (Math.min(...places) + Math.max(...places)) / 2
  return direction === 'vertical'
    ? { from: { x: middle, y: 0 }, to: { x: middle, y: 1 } }
    : { from: { x: 0, y: middle }, to: { x: 1, y: middle } }
}
