// The definitions of all six activities. An element imports only its own.

import { dhtActivity } from './dht/definition.ts'
import { documentActivity } from './document/definition.ts'
import { gossipActivity } from './gossip/definition.ts'
import { proofOfStakeActivity } from './proof-of-stake/definition.ts'
import { proofOfWorkActivity } from './proof-of-work/definition.ts'
import { voteActivity } from './vote/definition.ts'

export const activities = {
  gossip: gossipActivity,
  dht: dhtActivity,
  document: documentActivity,
  'proof-of-work': proofOfWorkActivity,
  'proof-of-stake': proofOfStakeActivity,
  vote: voteActivity,
} as const

export type ActivityKind = keyof typeof activities

export const activityKinds = Object.keys(activities) as readonly ActivityKind[]
