// Seat booking on replicated state. This file opens the state and draws the seat map.

import {
  createReplicatedState,
  joinReplicatedState,
  type ReplicatedState,
  ReplicatedStateError,
  type Room,
} from 'tabswarm'
import { element } from '../shared/dialogs.ts'
import { showError, showToolbar, startExample } from '../shared/page.ts'
import { linkField, openRoom, setLinkField } from '../shared/room.ts'
import { text } from './messages.ts'
import { type Command, initial, rules, type Seats, seatsSchema } from './reducer.ts'
import { showReplicas } from './replicas.ts'

const tones = { pending: '', done: 'good', taken: 'bad', refused: 'bad', unknown: 'warning' }
type Attempt = { readonly command: Command; outcome: keyof typeof tones }

const seatName = (seat: number) => `${'ABCD'[Math.floor(seat / 6)]}${(seat % 6) + 1}`

startExample(async () => {
  const room = await openRoom()
  // Only the first visitor creates the state. Everyone who has the link joins it, even if the room seems empty.
  const id = linkField('seats')
  const waiting = document.querySelector<HTMLElement>('#waiting')!
  waiting.hidden = id === null
  const seats =
    id === null ? await createReplicatedState(room, { ...rules, initial }) : await joinReplicatedState(room, id, rules)
  setLinkField('seats', seats.id)

  waiting.remove()
  document.querySelector<HTMLElement>('#app')!.hidden = false
  showToolbar(room)
  showReplicas(room, seats)
  showSeats(room, seats)
})

function showSeats(room: Room, seats: ReplicatedState<Seats, Command, boolean>): void {
  const attempts = new Map<number, Attempt>()
  let latest: Attempt | undefined
  const isMine = (seat: number) => seats.state[seat]?.id === room.self
  const hasTakenEffect = ({ type, seat }: Command) => isMine(seat) === (type === 'book')

  async function toggle(seat: number): Promise<void> {
    const previous = attempts.get(seat)?.outcome
    if (previous === 'pending') return
    const command: Command = { type: isMine(seat) ? 'cancel' : 'book', seat, guest: { id: room.self, name: room.name } }
    const attempt: Attempt = { command, outcome: 'pending' }
    attempts.set(seat, attempt)
    latest = attempt
    render()
    try {
      attempt.outcome = (await seats.dispatch(command)) ? 'done' : 'taken'
    } catch (error) {
      if (!(error instanceof ReplicatedStateError)) throw error
      // A refused retry tells us nothing about the earlier attempt, which may still commit.
      attempt.outcome = previous === 'unknown' ? 'unknown' : error.outcome
    }
    render()
  }

  const buttons = initial.map((_, seat) => element('button', { onclick: () => toggle(seat) }))
  const notice = document.querySelector('#outcome')!
  document.querySelector('#seats')!.append(...buttons)

  function render(): void {
    for (const [seat, button] of buttons.entries()) {
      const attempt = attempts.get(seat)
      // An unknown outcome is settled as soon as the committed state shows the command's effect.
      if (attempt?.outcome === 'unknown' && hasTakenEffect(attempt.command)) attempt.outcome = 'done'
      const guest = seats.state[seat]
      const holder = isMine(seat) ? text.yours : guest ? guest.name || text.taken : text.free
      const label = attempt?.outcome === 'unknown' && (!guest || isMine(seat)) ? text.unsure : holder
      button.className = isMine(seat) ? 'primary' : guest ? 'taken' : ''
      button.dataset.outcome = attempt?.outcome ?? ''
      button.replaceChildren(element('b', {}, seatName(seat)), ' ', element('small', {}, label))
    }
    // A recovery can undo a confirmed booking, so the confirmation stays only as long as it is true.
    if (latest?.outcome === 'done' && !hasTakenEffect(latest.command)) latest = undefined
    notice.className = `notice ${latest ? tones[latest.outcome] : ''}`
    const message = latest ? text[latest.command.type][latest.outcome](seatName(latest.command.seat)) : text.pickSeat
    if (notice.textContent !== message) notice.textContent = message
  }

  seats.subscribe(state => {
    try {
      seatsSchema.check(state, 'seats') // The link could name a state that some other app created.
      render()
    } catch (error) {
      showError(error)
    }
  })
}
