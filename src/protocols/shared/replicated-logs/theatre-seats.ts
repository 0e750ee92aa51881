// The commands of a key-value store as the diagrams show them: seats of a theatre, and who buys them.

import type { KeyValueCommand } from '../../../algorithms.ts'

/** If the seat is free. */
export const buySeat = (seat: string, buyer: string) =>
  ({ type: 'cas', key: `seat ${seat}`, expected: '', next: buyer }) as const

export const people = ['Ana', 'Ben', 'Cleo', 'Dan', 'Emil', 'Finn', 'Gina', 'Hugo', 'Ida', 'Jan', 'Kim', 'Lea']

/** Null if the command only reads; '' if the seat becomes free. */
export function buyerIn(command: KeyValueCommand): string | null {
  const value = 'value' in command ? command.value : 'next' in command ? command.next : null
  return value === null ? null : buyerOf(value)
}

/** Who has a seat with this value. */
export function buyerOf(value: string): string {
  // The 36th operation of the simulated client `c1` writes `c1.36;`, and each client stands for a person.
  // On real peers, that client has a name like `b31b-1`.
  const client = value.match(/[c-](\d+)\.\d+;$/)?.[1]
  return client === undefined ? value : people[(Number(client) - 1) % people.length]!
}

/** The letter or number of the seat; null for other keys. Simulated clients write to the keys `a`, `b` and `c`. */
function seatIn(key: string): string | null {
  const seat = key.match(/^(?:seat )?([a-z]|\d{1,3})$/i)?.[1]
  return seat === undefined ? null : seat.toUpperCase()
}

/** What a diagram says of a command: who buys, and which seat. Uses the phrases `free`, `get` and `seat`. */
export function wordsOfCommand(
  command: KeyValueCommand,
  text: (name: string, fields?: Readonly<Record<string, unknown>>) => string,
): { readonly text: string; readonly detail: string } {
  const buyer = buyerIn(command)
  const seat = seatIn(command.key)
  return {
    text: buyer === null ? text(command.type) : buyer || text('free'),
    detail: seat === null ? command.key : text('seat', { seat: Number(seat) || seat }),
  }
}

/** The phrases of `wordsOfCommand`, in English, Spanish and Portuguese. */
export const seatNames = {
  seat: 'seat {seat}',
  free: 'free',
  get: 'read',
} as const
