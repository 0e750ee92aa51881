// Groups the labs by topic for the gallery. A lab that is not listed here appears only under "All topics".

import { msg } from '../../src/engine/core/text.ts'

export const labTopics = [
  { title: msg('Consensus'), labs: ['raft', 'paxos', 'zab', 'pbft', 'hotstuff', 'byzantine-generals'] },
  {
    title: msg('Replication'),
    labs: ['leader-follower', 'quorum-store', 'cap', 'lost-writes', 'crdt', 'edge-cache', 'file-sync'],
  },
  { title: msg('Time and order'), labs: ['clocks', 'snapshot', 'termination'] },
  { title: msg('Peer-to-peer'), labs: ['gossip', 'kademlia', 'chord', 'search', 'files'] },
  { title: msg('Blockchains'), labs: ['proof-of-work', 'proof-of-stake'] },
  {
    title: msg('Transactions and locks'),
    labs: ['two-phase-commit', 'saga', 'concurrent-updates', 'mutual-exclusion', 'lease-lock'],
  },
  {
    title: msg('Failures'),
    labs: ['ping', 'failure-models', 'failure-detector', 'election', 'fallacies', 'remote-call'],
  },
  {
    title: msg('Scaling out'),
    labs: [
      'sharding',
      'load-balancing',
      'partitioned-log',
      'block-store',
      'map-reduce',
      'master-worker',
      'all-reduce',
      'actors',
    ],
  },
]
