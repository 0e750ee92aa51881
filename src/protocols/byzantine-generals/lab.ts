// The lab on the Byzantine generals.

import { defineLab, type Mutant, msg } from '../../protocol.ts'
import type { GeneralDecisions } from './decision-functions.ts'
import { diagram, names } from './diagram.ts'
import { properties, synchronousRounds } from './properties.ts'
import { type ByzantineGeneralsOptions, byzantineGenerals, options } from './protocol.ts'
import { oralByzantineActions, scenarios, signedByzantineActions } from './scenarios.ts'

const mutants: readonly Mutant<ByzantineGeneralsOptions, GeneralDecisions>[] = [
  {
    name: 'ignoresReports',
    description: 'Obeys the order that it received itself and ignores the reports of the others.',
    breaks: 'agreement',
    scenario: 'traitor-commander',
    decisions: { resolveOrder: own => own },
  },
  {
    name: 'retreatsOnFirstReport',
    description: 'Retreats as soon as one general reports a retreat.',
    breaks: 'validity',
    scenario: 'four-generals',
    decisions: { resolveOrder: (own, others) => (others.includes('retreat') ? 'retreat' : own) },
  },
  {
    name: 'skipsSignatureCheck',
    description: 'Accepts a signed order without verifying its signatures.',
    breaks: 'validity',
    scenario: 'signed-three',
    decisions: { isAccepted: () => true },
  },
  {
    name: 'waitsForMissingMessages',
    description: 'Does not decide while a message is missing.',
    breaks: 'termination',
    scenario: 'silent-lieutenant',
    decisions: { canDecideWithout: missing => missing === 0 },
  },
  {
    name: 'relaysToEveryone',
    description: 'Relays an order to everyone, even to the generals that it came through.',
    breaks: 'message-complexity',
    scenario: 'loyal',
    decisions: { relayRecipients: peers => peers },
  },
]

export default defineLab({
  title: 'Byzantine generals: one plan, despite traitors',
  description:
    'Loyal generals agree on one plan, although traitors among them send different orders to different generals.',
  protocol: byzantineGenerals,
  scenarios,
  baseScenario: 'loyal',
  eventTexts: { obeyed: '{node} obeys: {order}.' },
  diagram,
  names,
  properties,
  mutants,
  mainActions: [
    { label: msg('Make a lieutenant a traitor'), target: ({ role }) => role === 'lieutenant', fault: 'traitor' },
    { label: msg('Make the commander a traitor'), target: ({ role }) => role === 'commander', fault: 'traitor' },
  ],
  isOneShot: true,
  // The paper assumes that messages are delivered (A1) in bounded time (A3), and that generals do not crash. Each traitor
  // changes its behaviour several times within the rounds.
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
  onRealPeers: { options: { roundMs: 1_000 }, initialNodes: 4, assumptions: [synchronousRounds] },
  variedOptions: { algorithm: ['oral', 'signed'], order: ['attack', 'retreat'] },
  explorationBounds: {
    ignoresInsertionOrder: true,
    isSynchronous: true,
    byzantineNodes: 1,
    byzantineActions: oralByzantineActions,
  },
  displayNames: {
    oral: 'order',
    signed: 'signed order',
    path: 'told by',
    getObeyedOrder: 'What do you do?',
    obeyed: 'obeys',
    'obeyed.attack': 'attack',
    'obeyed.retreat': 'retreat',
    algorithm: 'messages',
    m: 'traitors that are tolerated',
    roundMs: 'length of a round (ms)',
    signatureScheme: 'signatures',
    'signatureScheme.ed25519': 'real (Ed25519)',
    'role.commander': 'commander',
    'role.lieutenant': 'lieutenant',
    'ordersByPath.attack': 'attack',
    'ordersByPath.retreat': 'retreat',
    ordersByPath: 'orders heard',
    signedOrders: 'signed orders',
    by: 'by',
    signature: 'signature',
  },
})
