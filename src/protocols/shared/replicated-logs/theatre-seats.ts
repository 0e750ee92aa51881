// Presents key-value commands as seat sales: the key is a seat, and the value is its buyer.

import type { KeyValueCommand } from '../../../algorithms.ts'

/** A compare-and-set that succeeds only if the seat is free. */
export const buySeat = (seat: string, buyer: string) =>
  ({ type: 'cas', key: `seat ${seat}`, expected: '', next: buyer }) as const

const seatCount = 400
const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'

/**
 * Gives each log position its own seat: H to Z, then AA, AB and so on. Scenarios and simulated clients use the
 * seats before H. The names wrap around before the store is full.
 */
export function unsoldSeat(position: number): string {
  const seat = letters.indexOf('H') + (position % seatCount)
  return `${letters[Math.floor(seat / letters.length) - 1] ?? ''}${letters[seat % letters.length]}`
}

/** The first of those seats whose key is not among these. Two leaders with the same sales therefore pick the same seat. */
export function firstFreeSeat(keys: readonly string[]): string {
  const taken = new Set(keys.map(seatIn))
  const seats = Array.from({ length: seatCount }, (_, position) => unsoldSeat(position))
  return seats.find(seat => !taken.has(seat)) ?? seats[0]!
}

/** Few enough that buyers compete for them. */
const freeSeatsOnSale = 3

/** The seats to choose from, given the keys of those sold. Sold seats stay listed, so that a buyer can test a sale. */
export function seatsOnSale(keys: readonly string[]): { readonly all: readonly string[]; readonly suggested: string } {
  const length = Math.min(keys.length + freeSeatsOnSale, seatCount)
  return { all: Array.from({ length }, (_, position) => unsoldSeat(position)), suggested: firstFreeSeat(keys) }
}

export const people = ['Ana', 'Ben', 'Cleo', 'Dan', 'Emil', 'Finn', 'Gina', 'Hugo', 'Ida', 'Jan', 'Kim', 'Lea']

/** Null if the command only reads; '' if the seat becomes free. */
export function buyerIn(command: KeyValueCommand): string | null {
  const value = 'value' in command ? command.value : 'next' in command ? command.next : null
  return value === null ? null : buyerOf(value)
}

/** The buyer's name for a stored value. */
export function buyerOf(value: string): string {
  // The 36th operation of the simulated client `c1` writes `c1.36;`, and each client stands for a person.
  // On real peers, that client has a name like `b31b-1`.
  const client = value.match(/[c-](\d+)\.\d+;$/)?.[1]
  return client === undefined ? value : people[(Number(client) - 1) % people.length]!
}

/** The letter or number of the seat; null for other keys. Simulated clients write to the keys `a`, `b` and `c`. */
export function seatIn(key: string): string | null {
  const seat = key.match(/^(?:seat )?([a-z]{1,2}|\d{1,3})$/i)?.[1]
  return seat === undefined ? null : seat.toUpperCase()
}

/** A command's label in a diagram: the buyer and the seat. Requires `seatNames`. */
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

/** The labels that `wordsOfCommand` uses. */
export const seatNames = {
  seat: 'seat {seat}',
  free: 'free',
  get: 'read',
} as const
