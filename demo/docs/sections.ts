// This table orders the documentation's sidebar. Each slug names a file in `pages/`, whose first heading is the page's title.

export interface DocsSection {
  readonly title: string
  readonly slugs: readonly string[]
}

export const docsSections: readonly DocsSection[] = [
  { title: 'Getting started', slugs: ['index', 'installation', 'quick-start', 'examples', 'notes', 'comparison'] },
  {
    title: 'Building apps',
    slugs: [
      'rooms',
      'messages',
      'requests-and-streams',
      'connecting-devices',
      'access-control',
      'documents',
      'replicated-state',
      'records',
      'files',
      'media',
      'dht',
      'gossip',
      'storage',
      'always-on-peer',
      'libp2p',
      'vite',
      'testing',
    ],
  },
  {
    title: 'Example source',
    slugs: ['example-rooms', 'example-cursors', 'example-seats', 'example-shared'],
  },
  {
    title: 'Embedding and teaching',
    slugs: [
      'embedding',
      'explorable',
      'steering',
      'publishing-tools',
      'theming',
      'teaching',
      'challenges',
      'writing-lessons',
      'play-the-node',
      'grading',
    ],
  },
  { title: 'Protocols', slugs: ['writing-a-protocol', 'protocol-reference', 'playground', 'clusters', 'cli'] },
  { title: 'Concepts', slugs: ['how-peers-connect', 'identity', 'choosing-a-data-model', 'security', 'simulator'] },
  {
    title: 'Deployment',
    slugs: [
      'static-hosting',
      'relay',
      'relay-tunnel',
      'relay-server',
      'relay-app-host',
      'tls',
      'turn',
      'csp',
      'upgrading',
      'compatibility',
    ],
  },
  {
    title: 'Help',
    slugs: ['troubleshooting', 'connection-test', 'browser-support', 'performance', 'limits', 'changelog', 'license'],
  },
  {
    title: 'Elements: labs',
    slugs: [
      'swarm-lab',
      'swarm-classroom',
      'swarm-live-cluster',
      'swarm-network',
      'swarm-timeline',
      'swarm-state',
      'swarm-code',
      'swarm-properties',
      'swarm-operations',
      'swarm-charts',
      'swarm-faults',
      'swarm-manual-delivery',
      'swarm-event-log',
    ],
  },
  {
    title: 'Elements: collaboration',
    slugs: ['swarm-room', 'swarm-files', 'swarm-editor', 'swarm-board', 'swarm-inspector'],
  },
  {
    title: 'Elements: live demos',
    slugs: [
      'swarm-gossip',
      'swarm-dht',
      'swarm-document',
      'swarm-proof-of-work',
      'swarm-proof-of-stake',
      'swarm-vote',
      'swarm-invite',
    ],
  },
  {
    title: 'Elements: explainers',
    slugs: [
      'swarm-question',
      'swarm-choice',
      'swarm-consistency',
      'swarm-transactions',
      'swarm-availability',
      'swarm-shard-keys',
      'swarm-queues',
      'swarm-mining',
      'swarm-double-spend',
    ],
  },
]
