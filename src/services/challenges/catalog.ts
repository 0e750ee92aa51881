// Loads the challenge of an activity on first use.

import type { ActivityKind } from '../activities/catalog.ts'
import type { Challenge } from './challenge.ts'

const loaders: Readonly<Record<ActivityKind, () => Promise<Challenge>>> = {
  gossip: async () => (await import('./gossip/challenge.ts')).gossipChallenge,
  dht: async () => (await import('./dht/challenge.ts')).dhtChallenge,
  document: async () => (await import('./document/challenge.ts')).documentChallenge,
  'proof-of-work': async () => (await import('./proof-of-work/challenge.ts')).proofOfWorkChallenge,
  'proof-of-stake': async () => (await import('./proof-of-stake/challenge.ts')).stakeChallenge,
  vote: async () => (await import('./vote/challenge.ts')).voteChallenge,
}

export const loadChallenge = (kind: ActivityKind): Promise<Challenge> => loaders[kind]()
