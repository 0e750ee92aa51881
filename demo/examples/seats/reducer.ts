// The rules of the box office. Every peer applies the same commands in the same order, so a seat is sold only once.

import { type CommandContext, enumOf, type Infer, intBetween, list, nullable, record, textOf } from 'tabswarm'

const seatCount = 24

const guestSchema = record({ id: textOf(128), name: textOf(128) })
const commandSchema = record({ type: enumOf('book', 'cancel'), seat: intBetween(0, seatCount - 1), guest: guestSchema })
/** The guest in each seat, or null if it is free. */
export const seatsSchema = list(nullable(guestSchema), seatCount)

export type Seats = Infer<typeof seatsSchema>
export type Command = Infer<typeof commandSchema>

export const initial: Seats = Array(seatCount).fill(null)

/** The result is false if someone else has the seat. Both commands are idempotent, so retrying one is always safe. */
function bookOrCancel(seats: Seats, command: Command): { state: Seats; result: boolean } {
  // Any member can dispatch any JSON. If this check throws, the state stays as it is.
  const { type, seat, guest } = commandSchema.check(command, 'command')
  const holder = seats[seat]
  if (holder && holder.id !== guest.id) return { state: seats, result: false }
  return { state: seats.with(seat, type === 'book' ? guest : null), result: true }
}

function reducer(seats: Seats, command: Command, { sender }: CommandContext) {
  if (command.guest.id !== sender) throw new Error('Guests can only book and cancel their own seats.')
  return bookOrCancel(seats, command)
}

/** Version 1 did not check the sender. */
export const rules = { reducer, version: 2, migrations: [{ from: 1, reducer: bookOrCancel }] }
