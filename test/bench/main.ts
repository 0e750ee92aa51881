// `npm run bench NAME`: runs one benchmark, and exits with 1 if it misses a target.

import { installLibraries } from './install-libraries.ts'

/** Each benchmark is loaded on demand, because a larger heap would slow down garbage collection. */
const benches: Readonly<Record<string, () => Promise<boolean>>> = {
  simulator: async () => (await import('./simulator.ts')).simulatorBench(),
  gossip: async () => (await import('./gossip.ts')).gossipBench(),
  membership: async () => (await import('./membership.ts')).membershipBench(process.argv.slice(3)),
  'room-fill': async () => (await import('./room-fill.ts')).roomFillBench(process.argv.slice(3)),
  mining: async () => (await import('./mining.ts')).miningBench(),
  lab: async () => (await import('./lab.ts')).labBench(),
  documents: async () => (await import('./documents.ts')).documentsBench(process.argv.slice(3)),
  'document-traffic': async () => (await import('./document-traffic.ts')).documentTrafficBench(process.argv.slice(3)),
  notes: async () => (await import('./notes.ts')).notesBench(process.argv.slice(3)),
  swarm: async () => (await import('./swarm.ts')).swarmBench(process.argv.slice(3)),
  network: async () => (await import('./network/main.ts')).networkBench(process.argv.slice(3)),
  'first-message': async () => (await import('./network/first-message.ts')).firstMessageBench(process.argv.slice(3)),
  home: async () => (await import('./home.ts')).homeBench(process.argv.slice(3)),
  files: async () => (await import('./files.ts')).filesBench(),
  classroom: async () => (await import('./classroom/main.ts')).classroomBench(process.argv.slice(3)),
  'replicated-state': async () => (await import('./replicated-state.ts')).replicatedStateBench(),
  grading: async () => (await import('./grading.ts')).gradingBench(process.argv.slice(3)),
  consensus: async () => (await import('./consensus.ts')).consensusBench(),
  scaling: async () => (await import('./scaling.ts')).scalingBench(process.argv.slice(3)),
}

const name = process.argv[2] ?? ''
const bench = Object.hasOwn(benches, name) ? benches[name] : undefined
if (bench === undefined) {
  console.error(`bench: expected one of ${Object.keys(benches).join(', ')}, got '${name}'`)
  process.exit(2)
}
if (['documents', 'swarm'].includes(name)) installLibraries()
// Exit explicitly, because the other libraries' servers leave timers running.
process.exit((await bench()) ? 0 : 1)
