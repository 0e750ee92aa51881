// A line through the seats of a class, which cuts it in two.

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Line {
  readonly from: Point
  readonly to: Point
}

export interface PlacedSeat<Id> {
  readonly id: Id
  readonly centre: Point
}

/** The seats on either side of the line, which goes on beyond its ends; those with the first seat first. Null if a side is empty. */
export function sidesOf<Id>({ from, to }: Line, seats: readonly PlacedSeat<Id>[]): readonly [Id[], Id[]] | null {
  const isLeft = ({ centre: { x, y } }: PlacedSeat<Id>) =>
    (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x) < 0
  const isWithFirst = (seat: PlacedSeat<Id>) => isLeft(seat) === isLeft(seats[0]!)
  const idsOf = (side: readonly PlacedSeat<Id>[]) => side.map(({ id }) => id)
  const others = seats.filter(seat => !isWithFirst(seat))
  return others.length === 0 ? null : [idsOf(seats.filter(isWithFirst)), idsOf(others)]
}

/** The line between the halves of the seats, from top to bottom or from left to right. */
export function middleLine(seats: readonly PlacedSeat<unknown>[], direction: 'vertical' | 'horizontal'): Line {
  const axis = direction === 'vertical' ? 'x' : 'y'
  const places = seats.map(({ centre }) => centre[axis])
  const middle = (Math.min(...places) + Math.max(...places)) / 2
  return direction === 'vertical'
    ? { from: { x: middle, y: 0 }, to: { x: middle, y: 1 } }
    : { from: { x: 0, y: middle }, to: { x: 1, y: middle } }
}
