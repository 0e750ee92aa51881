// Plays a whole game at once, without people or a network. Baselines and tests use it.

import type { Challenge, Group, Parts, Setup } from './challenge.ts'
import { positionAfter, startOf } from './schedule.ts'
import { playLikeBot, type Strategy, Table } from './table.ts'

/** `strategy` plays the people's seats. Throws if a seat or a node does. */
export function playOut<P extends Parts>(
  challenge: Challenge<P>,
  setup: Setup,
  strategy: Strategy<P> = playLikeBot,
): Group<P['report']> {
  const errors: Error[] = []
  const table = new Table({ challenge, setup, strategy, onError: error => errors.push(error) })
  const isOver = () => challenge.isOver?.(table.group) ?? false
  table.advanceTo(startOf(challenge))
  while (table.step?.type !== 'over' && errors.length === 0) {
    if (table.isWaiting) table.timeOut()
    else table.advanceTo(positionAfter(challenge, table.position, isOver))
  }
  if (errors.length > 0) throw errors[0]
  return table.group
}
