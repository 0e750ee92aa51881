// The chapters of the course and the lesson plans in their order, and the languages. Each is a Markdown file in each
// language.

export const chapterNames = [
  'failures',
  'calls-and-queues',
  'time',
  'failure-detection',
  'coordination',
  'replication',
  'consistency',
  'conflicts',
  'consensus',
  'transactions',
  'sharding',
  'computation',
  'peer-to-peer',
  'byzantine-faults',
  'blockchains',
] as const

export const isChapter = (name: string): boolean => (chapterNames as readonly string[]).includes(name)

export const lessonNames = [
  'lesson-preparation',
  'lesson-raft',
  'lesson-gossip',
  'lesson-clocks',
  'lesson-failure-detection',
  'lesson-quorums',
  'lesson-transactions',
  'lesson-kademlia',
  'lesson-byzantine-generals',
  'lesson-proof-of-work',
  'lesson-load-balancing',
] as const
