// Declares the actions that an author can request of any activity. Labs share the faults.

import { intBetween, type Schema, textOf } from '../../engine/core/schema.ts'
import { type Action, type ActivityDefinition, settingsIn } from './definition.ts'

/** A peer's name, its number from 1, or a role. Commas separate several. */
export const peerReference: Schema<string> = { ...textOf(1024), name: 'peer reference' }

const peer = { peer: peerReference }
const link = { from: peerReference, to: peerReference }
const everyLink = { from: '', to: '' }

export const faultActions = {
  crash: { parameters: peer, description: 'Stops a peer. It keeps only what it has saved.' },
  restart: { parameters: peer, description: 'Starts a crashed peer again.' },
  disconnect: { parameters: peer, description: 'Cuts all of a peer’s links. It keeps running.' },
  reconnect: { parameters: peer, description: 'Restores the links of a disconnected peer.' },
  partition: { parameters: { peers: peerReference }, description: 'Cuts these peers off from the others.' },
  cut: { parameters: link, description: 'Cuts the link between two peers.' },
  delay: {
    parameters: { ms: intBetween(0, 10_000), ...link },
    defaults: everyLink,
    description: 'Delays the messages between two peers, or on every link.',
  },
  drop: {
    parameters: { percent: intBetween(0, 100), ...link },
    defaults: everyLink,
    description: 'Drops a share of the messages between two peers, or on every link.',
  },
  heal: { parameters: {}, description: 'Removes every fault of the network. Crashed peers stay down.' },
} as const satisfies Record<string, Action>

/** The activity's own actions also take the peer that performs them. */
export function publicActionsOf(definition: ActivityDefinition): Record<string, Action> {
  const own = Object.entries(definition.actions).map(([name, action]) => [
    name,
    { ...action, parameters: { ...action.parameters, ...peer }, defaults: { ...action.defaults, peer: '' } },
  ])
  const live = settingsIn(definition, 'page').filter(([, { isLive }]) => isLive)
  const configure: Action = {
    parameters: Object.fromEntries(live.map(([name, { schema }]) => [name, schema])),
    defaults: Object.fromEntries(live.map(([name]) => [name, undefined])),
    description: 'Changes settings while the peers keep running.',
  }
  return {
    ...Object.fromEntries(own),
    ...(live.length === 0 ? {} : { configure }),
    ...faultActions,
    reset: { parameters: {}, description: 'Returns to the starting state.' },
  }
}
