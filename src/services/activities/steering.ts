// Performs the actions that a page's author requests, in the order of the requests.

import type { PeerId } from '../../engine/core/ids.ts'
import { msg } from '../../engine/core/text.ts'
import type { SubroomFault } from '../../network/app/subroom/active-faults.ts'
import { ActionError, SettingError } from './definition.ts'
import { faultActions } from './public-actions.ts'
import type { Tour } from './tour.ts'

/** An action can be stuck until a later one heals the network, so the later one waits only this long for its turn. */
const turnMs = 5000

type Parameters = Readonly<Record<string, any>>

const turns = new WeakMap<Tour, Promise<unknown>>()

/** `parameters` have been checked against the action's entry in `publicActionsOf`. */
export function steer(tour: Tour, action: string, parameters: Parameters): Promise<unknown> {
  const { session } = tour
  // A new snapshot shows what the previous action has done to the roles.
  const turn = Promise.resolve(turns.get(tour))
    .then(() => session.untilStarted())
    .then(() => session.waitFor(() => true))
  const performing = turn.then(() => perform(tour, action, parameters))
  turns.set(
    tour,
    turn.then(
      () => atMostOneTurn(performing),
      () => {},
    ),
  )
  return performing
}

function atMostOneTurn(work: Promise<unknown>): Promise<void> {
  return new Promise(resolve => {
    const timer = setTimeout(resolve, turnMs)
    void Promise.allSettled([work]).then(() => {
      clearTimeout(timer)
      resolve()
    })
  })
}

async function perform(tour: Tour, action: string, parameters: Parameters): Promise<unknown> {
  const { session, swarm } = tour
  if (action in session.definition.actions) {
    const { peer, ...own } = parameters
    const result = await session.perform(action, own, peer)
    return session.definition.actions[action].result === undefined ? undefined : result
  }
  if (action === 'configure')
    session.configure(Object.fromEntries(Object.entries(parameters).filter(([, value]) => value !== undefined)))
  if (action === 'reset') swarm.faults.clear()
  if (action in faultActions) inject(tour, faultsFor(tour, action as keyof typeof faultActions, parameters))
  // The peers have to notice the change. Under heavy loss they may never agree on it.
  await atMostOneTurn(session.waitFor(() => session.isReady))
  return undefined
}

function inject({ swarm }: Tour, faults: readonly SubroomFault[]): void {
  if (!faults.every(fault => swarm.faults.mayInject(fault)))
    throw new ActionError(msg('In a public room, a page can inject faults only into its own peers.'))
  for (const fault of faults) swarm.faults.inject(fault)
}

function faultsFor(
  { session, swarm }: Tour,
  action: keyof typeof faultActions,
  parameters: Parameters,
): SubroomFault[] {
  const named = (name: string): PeerId[] => session.peersNamed(parameters[name])
  const links = () => {
    const [froms, tos] = ['from', 'to'].map(end => (parameters[end] === '' ? [null] : named(end)))
    const pairs = froms!
      .flatMap(from => tos!.map(to => ({ from, to })))
      .filter(({ from, to }) => from === null || from !== to)
    if (pairs.length === 0) throw new SettingError(msg('A link needs two different peers.'))
    return pairs.flatMap(({ from, to }) => [
      { from, to },
      { from: to, to: from },
    ])
  }
  switch (action) {
    case 'crash':
      return named('peer').map(node => ({ type: 'crash', node, disk: 'synced' }))
    case 'restart':
      return named('peer').map(node => ({ type: 'restart', node }))
    case 'disconnect':
      return named('peer').map(from => ({ type: 'cut', from, to: null }))
    case 'reconnect':
      return named('peer').map(from => ({ type: 'mend', from, to: null }))
    case 'partition': {
      const peers = named('peers')
      if (swarm.view.members.every(({ id }) => peers.includes(id)))
        throw new SettingError(msg('A partition needs at least one peer on each side.'))
      return [{ type: 'partition', groups: [[], peers] }]
    }
    case 'cut':
      return links().map(link => ({ type: 'cut', ...link }))
    case 'delay':
      return links().map(link => ({ type: 'delay', lowMs: parameters.ms, highMs: parameters.ms, ...link }))
    case 'drop':
      return links().map(link => ({ type: 'loss', perMille: 10 * parameters.percent, ...link }))
    case 'heal':
      return [{ type: 'heal' }]
  }
}
