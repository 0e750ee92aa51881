// The Byzantine generals lab, with its mutants and display names.

import { type ClusterView, defineLab, type Mutant, msg, type Text } from '../../protocol.ts'
import type { GeneralDecisions } from './decision-functions.ts'
import { diagram, names } from './diagram.ts'
import type { General } from './node-state.ts'
import { properties, synchronousRounds } from './properties.ts'
import { type ByzantineGeneralsOptions, byzantineGenerals, isByzantine, isTwoGenerals, options } from './protocol.ts'
import { oralByzantineActions, scenarios, signedByzantineActions } from './scenarios.ts'

const mutants: readonly Mutant<ByzantineGeneralsOptions, GeneralDecisions>[] = [
  {
    name: 'ignoresReports',
    title: 'Relayed orders ignored',
    description: 'A lieutenant obeys the order that it received directly and ignores the relayed ones.',
    breaks: 'agreement',
    scenario: 'traitor-commander',
    decisions: { resolveOrder: own => own },
  },
  {
    name: 'retreatsOnFirstReport',
    title: 'One report overrides the majority',
    description: 'A lieutenant retreats if any other lieutenant reports a retreat.',
    breaks: 'validity',
    scenario: 'four-generals',
    decisions: { resolveOrder: (own, others) => (others.includes('retreat') ? 'retreat' : own) },
  },
  {
    name: 'skipsSignatureCheck',
    title: 'Signatures not verified',
    description: 'A lieutenant accepts a signed order without verifying its signatures.',
    breaks: 'validity',
    scenario: 'signed-three',
    decisions: { isChainValid: () => true },
  },
  {
    name: 'waitsForMissingMessages',
    title: 'No default order',
    description: 'If a message is missing, a lieutenant never decides.',
    breaks: 'termination',
    scenario: 'silent-lieutenant',
    decisions: { canDecideWithout: missing => missing === 0 },
  },
  {
    name: 'relaysToEveryone',
    title: 'Orders relayed back',
    description: 'A lieutenant relays an order even to the generals that the order has already passed through.',
    breaks: 'message-complexity',
    scenario: 'loyal',
    decisions: { relayRecipients: peers => peers },
  },
  {
    name: 'awaitsFinalAcknowledgment',
    title: 'Waits for one more ACK',
    description: 'The general that sends the last message waits for an acknowledgment of it, which is never sent.',
    breaks: 'coordinated-attack',
    scenario: 'two-generals-no-loss',
    decisions: {
      lastMessageNeeded: (isCommander, count) => (isCommander === (count % 2 === 0) ? count : count + 1),
    },
  },
]

/** Whether the loyal generals agreed, and on what. Null until all those that are still taking part have decided. */
function outcomeOf(cluster: ClusterView<General>): Text | null {
  const loyal = cluster.members.filter(peer => cluster.isHonest(peer))
  const generals = loyal.flatMap(peer => cluster.node(peer) ?? [])
  const hasDecided = ({ role, obeyed }: General) => obeyed !== null || role === 'late'
  if (!generals.every(hasDecided) || !generals.some(({ role }) => role === 'lieutenant')) return null
  const attack = generals.filter(({ obeyed }) => obeyed === 'attack').length
  const retreat = generals.filter(({ obeyed }) => obeyed === 'retreat').length
  if (attack > 0 && retreat > 0)
    return msg('The loyal generals are split: {attack} for attack and {retreat} for retreat.', { attack, retreat })
  const traitors = cluster.members.length - loyal.length
  return attack > 0
    ? msg(
        'The loyal generals agree to attack{traitors, plural, =0 {} one {, despite the traitor} other {, despite {traitors} traitors}}.',
        { traitors },
      )
    : msg(
        'The loyal generals agree to retreat{traitors, plural, =0 {} one {, despite the traitor} other {, despite {traitors} traitors}}.',
        { traitors },
      )
}

export default defineLab({
  title: 'Byzantine generals',
  description: 'See why agreement takes 3f + 1 nodes when f of them can lie, and how signatures change that.',
  setup:
    'A commander orders its lieutenants to attack or retreat, but any general may be a traitor. The lieutenants relay the order for m rounds. The loyal ones must reach agreement and must obey the commander if the commander is loyal.',
  parameters: [
    { name: 'nodes', label: msg('Generals'), values: [3, 4, 5, 6, 7], appliesTo: isByzantine },
    { name: 'm', label: msg('m'), values: [0, 1, 2], appliesTo: isByzantine },
    { name: 'm', label: msg('ACKs'), values: [0, 1, 2, 3, 4], appliesTo: isTwoGenerals },
    { name: 'algorithm', label: msg('Messages') },
  ],
  fixes: [
    { property: 'validity', label: msg('run OM(1) with 3f + 1 = 4 generals'), nodeCount: 4, options: { m: 1 } },
    { property: 'validity', label: msg('use signed messages'), options: { algorithm: 'signed' } },
  ],
  paper: { title: 'The Byzantine Generals Problem (1982)', url: 'https://lamport.azurewebsites.net/pubs/byz.pdf' },
  variants: [
    {
      name: 'two-generals',
      appliesTo: isTwoGenerals,
      title: 'Two generals problem',
      setup:
        'Two loyal generals must attack together or not at all, but any message between them may be lost. They exchange an order and a fixed number of acknowledgments, and then each must decide.',
      paper: { title: 'Notes on Data Base Operating Systems (1978)', url: 'https://doi.org/10.1007/3-540-08755-9_9' },
    },
  ],
  terms: ['commander', 'lieutenant', 'traitor', 'agreement', '3f-plus-1', 'byzantine', 'equivocation', 'majority'],
  protocol: byzantineGenerals,
  scenarios,
  baseScenario: 'loyal',
  eventTexts: { obeyed: '{node} decides on the order “{order}”.' },
  diagram,
  names,
  properties,
  mutants,
  exercises: () => import('./exercises.ts'),
  mainActions: [
    {
      label: msg('Make a lieutenant a traitor'),
      appliesTo: isByzantine,
      target: ({ role }) => role === 'lieutenant',
      fault: 'traitor',
    },
    {
      label: msg('Make the commander a traitor'),
      appliesTo: isByzantine,
      target: ({ role }) => role === 'commander',
      fault: 'traitor',
    },
    { label: msg('Capture a general’s messengers'), appliesTo: isTwoGenerals, fault: 'cut' },
  ],
  isOneShot: true,
  // The paper assumes that messages are delivered (A1) in bounded time (A3), so traitors are the only faults. Each
  // traitor changes its behavior several times during the rounds.
  faultSchedule: {
    everyMs: [1, 90],
    untilMs: 500,
    weights: { byzantine: 1 },
    crashWhileSavingPerMille: 0,
    saveMs: [0, 0],
    downMax: 0,
    byzantineNodesMax: 1,
    byzantineActions: signedByzantineActions(options.defaultOptions.commander),
  },
  onRealPeers: { options: { roundMs: 1_000 }, initialNodes: 4, assumptions: [synchronousRounds], outcome: outcomeOf },
  variedOptions: { algorithm: ['oral', 'signed'], order: ['attack', 'retreat'] },
  explorationBounds: {
    ignoresInsertionOrder: true,
    isSynchronous: true,
    byzantineNodes: 1,
    byzantineActions: oralByzantineActions,
  },
  displayNames: {
    oral: 'oral message',
    signed: 'signed message',
    path: 'relay path',
    getObeyedOrder: 'read the decision',
    obeyed: 'decision',
    'obeyed.attack': 'attack',
    'obeyed.retreat': 'retreat',
    algorithm: 'messages',
    'algorithm.twoGenerals': 'lossy (two generals)',
    m: 'traitors tolerated (m)',
    roundMs: 'round length (ms)',
    signatureScheme: 'signature scheme',
    'signatureScheme.ed25519': 'Ed25519',
    'role.commander': 'commander',
    'role.lieutenant': 'lieutenant',
    'ordersByPath.attack': 'attack',
    'ordersByPath.retreat': 'retreat',
    ordersByPath: 'orders by relay path',
    signedOrders: 'signed orders',
    by: 'signer',
    signature: 'signature',
    'signatureScheme.modelled': 'simulated',
  },
})
