// The BitTorrent lab, with its mutants, request forms and display names.

import {
  type ClusterView,
  churnFaultSchedule,
  defineLab,
  type Mutant,
  msg,
  type RequestForm,
  type RequestForms,
  type Text,
  textOf,
} from '../../protocol.ts'
import type { FilesDecisions } from './decision-functions.ts'
import { diagram, names } from './diagram.ts'
import { isSeeder, mainActions } from './main-actions.ts'
import { properties } from './properties.ts'
import { type FilesNode, type FilesOptions, files } from './protocol.ts'
import { metainfoOf, scenesOf } from './sample-films.ts'
import { scenarios } from './scenarios.ts'
import type { Files } from './schemas.ts'

const mutants: readonly Mutant<FilesOptions, FilesDecisions>[] = [
  {
    name: 'believesEverybody',
    title: 'No hash check',
    description: 'A peer keeps every piece that arrives, without verifying it.',
    breaks: 'piece-integrity',
    scenario: 'forged-scene',
    decisions: { isPieceOf: () => true },
  },
  {
    name: 'opensTooEarly',
    title: 'Opens too early',
    description: 'A peer opens a file while pieces are still missing.',
    breaks: 'file-integrity',
    demonstration: { scenario: 'in-order' },
    decisions: { isComplete: () => true },
  },
  {
    name: 'forgivesForgers',
    title: 'No banning',
    description: 'A peer keeps requesting pieces from peers that sent forged ones.',
    breaks: 'forgers-banned',
    scenario: 'forged-scene',
    decisions: { isTrusted: () => true },
  },
  {
    name: 'servesEverybody',
    title: 'No choking',
    description: 'A peer serves every request, even from choked peers.',
    breaks: 'upload-slots',
    scenario: 'free-rider',
    decisions: { mayRequest: () => true },
  },
  {
    name: 'rewardsNobody',
    title: 'No tit-for-tat',
    description: 'A peer unchokes others regardless of how much they have uploaded.',
    breaks: 'tit-for-tat',
    demonstration: { scenario: 'rarest-first', seed: 2 },
    options: { uploadSlots: 2 },
    decisions: { topUploaders: interested => interested },
  },
  {
    name: 'ignoresRarity',
    title: 'Random selection',
    description: 'A peer requests a random piece instead of the rarest.',
    breaks: 'rarest-first',
    scenario: 'rarest-first',
    decisions: { rarestOf: numbers => numbers },
  },
  {
    name: 'hasNoEndgame',
    title: 'No endgame mode',
    description: 'A peer never requests a piece from a second source, however slow the first one is.',
    breaks: 'endgame-mode',
    demonstration: { scenario: 'rarest-first' },
    decisions: { piecesToRequest: (offered, _missing, requested) => offered.filter(number => !requested.has(number)) },
  },
  {
    name: 'startsAgain',
    title: 'Pieces not saved',
    description: 'A peer starts its download from scratch after a restart.',
    breaks: 'durability',
    scenario: 'restart',
    afterRestart: saved => saved && { ...saved, pieces: new Map() },
  },
  {
    name: 'givesOnlyInReturn',
    title: 'No optimistic unchoke',
    description: 'A peer never unchokes at random, so newcomers with nothing to trade can starve.',
    breaks: 'eventual-delivery',
    demonstration: { scenario: 'forged-scene' },
    options: { uploadSlots: 1 },
    decisions: { optimisticUnchoke: () => [] },
  },
]

const title = textOf(100)
type FilmForm = RequestForm<Files, FilesNode, { title: typeof title }>

const share: FilmForm = {
  fields: { title },
  requestFor: ({ title }) => ({ type: 'share', contents: scenesOf(title) }),
}

const download: FilmForm = {
  fields: { title },
  requestFor: ({ title }) => ({ type: 'download', metainfo: metainfoOf(title) }),
}

const open: FilmForm = {
  fields: { title },
  requestFor: ({ title }) => ({ type: 'open', root: metainfoOf(title).root }),
}

const requestForms: RequestForms = { share, download, open }

/** Null until every download is complete. */
function outcomeOf(cluster: ClusterView<FilesNode>): Text | null {
  const isComplete = cluster.members.map(peer => cluster.node(peer)).every(node => node !== undefined && isSeeder(node))
  return isComplete ? msg('Every peer has all the pieces and is now a seeder.') : null
}

export default defineLab({
  title: 'BitTorrent',
  description: 'Peers trade the pieces of a file, rarest first, so that the file outlives its original seeder.',
  setup:
    'A seeder has a whole file, split into eight pieces. Leechers download pieces and upload them to each other. In each round a peer serves a limited number of others, one chosen at random and the rest by tit-for-tat.',
  parameters: [
    { name: 'pieceSelection', label: msg('Piece selection') },
    { name: 'uploadSlots', label: msg('Upload slots'), values: [1, 2, 3, 4] },
  ],
  paper: { title: 'BitTorrent (2003)', url: 'https://www.bittorrent.org/bittorrentecon.pdf' },
  usedBy: ['qBittorrent', 'Transmission', 'WebTorrent'],
  terms: ['piece', 'seeder', 'leecher', 'rarest-first', 'tit-for-tat', 'hash', 'merkle-tree'],
  protocol: files,
  scenarios,
  baseScenario: 'two-films',
  eventTexts: {
    received: '{node} receives piece {number} from {from}.',
    rejected: 'Piece {number} fails its hash check, so {node} discards it and bans {from}.',
    completed: '{node} has every piece and becomes a seeder.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions,
  isOneShot: true,
  onRealPeers: { options: { roundMs: 1_000 }, quorum: () => 1, outcome: outcomeOf },
  requestForms,
  alternatives: { protocols: ['block-store'], scenario: 'owner-crashes' },
  faultSchedule: {
    ...churnFaultSchedule,
    weights: { ...churnFaultSchedule.weights, byzantine: 1 },
    byzantineNodesMax: 1,
    byzantineActions: [
      [],
      [{ type: 'claim', message: 'piece', to: null, field: 'content', value: 'something else' }],
      [{ type: 'silent', message: 'piece', to: null }],
    ],
  },
  variedOptions: { pieceSelection: ['rarest-first', 'in-order'], uploadSlots: [1, 2, 3] },
  displayNames: {
    have: 'HAVE',
    unchoke: 'UNCHOKE',
    request: 'REQUEST',
    piece: 'PIECE',
    reject: 'REJECT',
    pieces: 'pieces',
    root: 'Merkle root',
    number: 'piece number',
    content: 'contents',
    proof: 'Merkle proof',
    share: 'seed a file',
    download: 'download a file',
    open: 'open a file',
    title: 'title',
    metainfo: 'metainfo',
    pieceCount: 'piece count',
    received: 'piece received',
    rejected: 'piece rejected',
    completed: 'download complete',
    peerPieces: 'other peers’ pieces',
    givenBy: 'pieces received per peer',
    unchoked: 'unchoked peers',
    requested: 'requested pieces',
    banned: 'banned peers',
    pieceSelection: 'piece selection',
    'pieceSelection.rarest-first': 'rarest first',
    'pieceSelection.in-order': 'in order',
    uploadSlots: 'upload slots',
    roundMs: 'round duration (ms)',
    'reason.the file is empty': 'the file is empty',
    'reason.the node has another file': 'the peer already has a different file',
    'reason.the node does not have this file': 'the peer does not have this file',
    'reason.pieces are missing': 'some pieces are missing',
  },
})
