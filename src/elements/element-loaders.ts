// Lazy loaders of all custom elements, by tag name. Importing this file defines nothing.

import { asGuest } from './shared/guest-element.ts'

const elementLoaders: Readonly<Record<string, () => Promise<CustomElementConstructor>>> = {
  'swarm-lab': () => import('./lab/lab-chunk.ts').then(module => module.SwarmLab),
  'swarm-network': () => import('./lab/network/swarm-network.ts').then(module => module.SwarmNetwork),
  'swarm-timeline': () => import('./lab/timeline/swarm-timeline.ts').then(module => module.SwarmTimeline),
  'swarm-state': () => import('./lab/node-state/swarm-state.ts').then(module => module.SwarmState),
  'swarm-code': () => import('./lab/code/swarm-code.ts').then(module => module.SwarmCode),
  'swarm-properties': () =>
    import('./lab/property-verdicts/swarm-properties.ts').then(module => module.SwarmProperties),
  'swarm-faults': () => import('./lab/faults/swarm-faults.ts').then(module => module.SwarmFaults),
  'swarm-operations': () => import('./lab/operations/swarm-operations.ts').then(module => module.SwarmOperations),
  'swarm-manual-delivery': () =>
    import('./lab/manual-delivery/swarm-manual-delivery.ts').then(module => module.SwarmManualDelivery),
  'swarm-charts': () => import('./lab/charts/swarm-charts.ts').then(module => module.SwarmCharts),
  'swarm-mining': () => import('./calculators/mining/swarm-mining.ts').then(module => module.SwarmMining),
  'swarm-double-spend': () =>
    import('./calculators/mining/swarm-double-spend.ts').then(module => module.SwarmDoubleSpend),
  'swarm-queues': () => import('./calculators/queues/swarm-queues.ts').then(module => module.SwarmQueues),
  'swarm-consistency': () =>
    import('./calculators/consistency/swarm-consistency.ts').then(module => module.SwarmConsistency),
  'swarm-transactions': () =>
    import('./calculators/consistency/swarm-transactions.ts').then(module => module.SwarmTransactions),
  'swarm-availability': () =>
    import('./calculators/availability/swarm-availability.ts').then(module => module.SwarmAvailability),
  'swarm-shard-keys': () =>
    import('./calculators/shard-keys/swarm-shard-keys.ts').then(module => module.SwarmShardKeys),
  'swarm-question': () => import('./question/swarm-question.ts').then(module => module.SwarmQuestion),
  'swarm-choice': () => import('./question/swarm-choice.ts').then(module => module.SwarmChoice),
  'swarm-event-log': () => import('./lab/event-log/swarm-event-log.ts').then(module => module.SwarmEventLog),
  'swarm-live-cluster': () =>
    import('./lab/live-cluster/swarm-live-cluster.ts').then(module => module.SwarmLiveCluster),
  'swarm-proof-of-work': () =>
    import('./activities/proof-of-work/swarm-proof-of-work.ts').then(module => module.SwarmProofOfWork),
  'swarm-proof-of-stake': () =>
    import('./activities/proof-of-stake/swarm-proof-of-stake.ts').then(module => module.SwarmProofOfStake),
  'swarm-gossip': () => import('./activities/gossip/swarm-gossip.ts').then(module => module.SwarmGossip),
  'swarm-dht': () => import('./activities/dht/swarm-dht.ts').then(module => module.SwarmDht),
  'swarm-invite': () => import('./activities/frame/swarm-invite.ts').then(module => module.SwarmInvite),
  'swarm-room': () => import('./room/swarm-room.ts').then(module => module.SwarmRoom),
  'swarm-files': () => import('./room/files/swarm-files.ts').then(module => module.SwarmFiles),
  'swarm-inspector': () => import('./inspector/swarm-inspector.ts').then(module => module.SwarmInspector),
  'swarm-vote': () => import('./activities/vote/swarm-vote.ts').then(module => module.SwarmVote),
  'swarm-classroom': () => import('./classroom/swarm-classroom.ts').then(module => module.SwarmClassroom),
  'swarm-document': () => import('./activities/document/swarm-document.ts').then(module => module.SwarmDocument),
  'swarm-editor': () => import('./documents/editor/swarm-editor.ts').then(module => module.SwarmEditor),
  'swarm-board': () => import('./documents/board/swarm-board.ts').then(module => module.SwarmBoard),
}

/** These elements are used only inside other elements' shadow trees, and take their data as properties. */
const innerElementLoaders: typeof elementLoaders = {
  'swarm-challenge-result': () =>
    import('./challenges/swarm-challenge-result.ts').then(module => module.SwarmChallengeResult),
  'swarm-class-activity': () =>
    import('./classroom/activities/swarm-class-activity.ts').then(module => module.SwarmClassActivity),
  'swarm-class-challenge': () =>
    import('./classroom/swarm-class-challenge.ts').then(module => module.SwarmClassChallenge),
  'swarm-class-console': () => import('./classroom/swarm-class-console.ts').then(module => module.SwarmClassConsole),
  'swarm-class-projector': () =>
    import('./classroom/swarm-class-projector.ts').then(module => module.SwarmClassProjector),
  'swarm-class-stage': () => import('./classroom/swarm-class-stage.ts').then(module => module.SwarmClassStage),
  'swarm-class-student': () => import('./classroom/swarm-class-student.ts').then(module => module.SwarmClassStudent),
  'swarm-diagram': () => import('./lab/lab-chunk.ts').then(module => module.SwarmDiagram),
  'swarm-embed': () => import('./embed/swarm-embed.ts').then(module => module.SwarmEmbed),
  'swarm-lesson-editor': () => import('./classroom/swarm-lesson-editor.ts').then(module => module.SwarmLessonEditor),
  'swarm-miners': () => import('./lab/live-cluster/swarm-miners.ts').then(module => module.SwarmMiners),
  'swarm-own-node': () => import('./classroom/swarm-own-node.ts').then(module => module.SwarmOwnNode),
  'swarm-solo-challenge': () =>
    import('./challenges/swarm-solo-challenge.ts').then(module => module.SwarmSoloChallenge),
  'swarm-term': () => import('./lab/glossary/swarm-term.ts').then(module => module.SwarmTerm),
}

export const elementNames: readonly string[] = Object.keys(elementLoaders)

export const isElementName = (name: string): boolean => name in elementLoaders || name in innerElementLoaders

/** Defines the element, unless the page has already defined one with that name. */
export async function loadElement(name: string): Promise<void> {
  if (customElements.get(name) !== undefined) return // labs call this on every update
  const element = await (elementLoaders[name] ?? innerElementLoaders[name])!()
  if (customElements.get(name) === undefined) customElements.define(name, asGuest(element))
}
