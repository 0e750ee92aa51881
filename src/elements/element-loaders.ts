// Lazy loaders of all custom elements, by tag name. Importing this file defines nothing.

const elementLoaders: Readonly<Record<string, () => Promise<CustomElementConstructor>>> = {
  'swarm-lab': async () => (await import('./lab/lab-chunk.ts')).SwarmLab,
  'swarm-network': async () => (await import('./network/swarm-network.ts')).SwarmNetwork,
  'swarm-timeline': async () => (await import('./timeline/swarm-timeline.ts')).SwarmTimeline,
  'swarm-state': async () => (await import('./node-state/swarm-state.ts')).SwarmState,
  'swarm-rules': async () => (await import('./rule-verdicts/swarm-rules.ts')).SwarmRules,
  'swarm-faults': async () => (await import('./faults/swarm-faults.ts')).SwarmFaults,
  'swarm-operations': async () => (await import('./operations/swarm-operations.ts')).SwarmOperations,
  'swarm-manual-delivery': async () => (await import('./manual-delivery/swarm-manual-delivery.ts')).SwarmManualDelivery,
  'swarm-charts': async () => (await import('./charts/swarm-charts.ts')).SwarmCharts,
  'swarm-mining': async () => (await import('./mining/swarm-mining.ts')).SwarmMining,
  'swarm-double-spend': async () => (await import('./mining/swarm-double-spend.ts')).SwarmDoubleSpend,
  'swarm-queues': async () => (await import('./queues/swarm-queues.ts')).SwarmQueues,
  'swarm-consistency': async () => (await import('./consistency/swarm-consistency.ts')).SwarmConsistency,
  'swarm-transactions': async () => (await import('./consistency/swarm-transactions.ts')).SwarmTransactions,
  'swarm-availability': async () => (await import('./availability/swarm-availability.ts')).SwarmAvailability,
  'swarm-shard-keys': async () => (await import('./shard-keys/swarm-shard-keys.ts')).SwarmShardKeys,
  'swarm-event-log': async () => (await import('./event-log/swarm-event-log.ts')).SwarmEventLog,
  'swarm-live-cluster': async () => (await import('./live-cluster/swarm-live-cluster.ts')).SwarmLiveCluster,
  'swarm-wallet': async () => (await import('./wallet/swarm-wallet.ts')).SwarmWallet,
  'swarm-room': async () => (await import('./room/swarm-room.ts')).SwarmRoom,
  'swarm-mesh': async () => (await import('./mesh/swarm-mesh.ts')).SwarmMesh,
  'swarm-files': async () => (await import('./files/swarm-files.ts')).SwarmFiles,
  'swarm-vote': async () => (await import('./vote/swarm-vote.ts')).SwarmVote,
  'swarm-classroom': async () => (await import('./classroom/swarm-classroom.ts')).SwarmClassroom,
  'swarm-editor': async () => (await import('./editor/swarm-editor.ts')).SwarmEditor,
  'swarm-board': async () => (await import('./board/swarm-board.ts')).SwarmBoard,
}

/** Elements for the shadow trees of others, which take data that no attribute can hold. */
const innerElementLoaders: typeof elementLoaders = {
  'swarm-picture': () => import('./lab/lab-chunk.ts').then(({ SwarmPicture }) => SwarmPicture),
}

export const elementNames: readonly string[] = Object.keys(elementLoaders)

/** Defines the element, unless the page has defined one of that name itself. */
export async function loadElement(name: string): Promise<void> {
  if (customElements.get(name) !== undefined) return // asked for again with each update of a lab
  const element = await (elementLoaders[name] ?? innerElementLoaders[name])!()
  if (customElements.get(name) === undefined) customElements.define(name, element)
}
