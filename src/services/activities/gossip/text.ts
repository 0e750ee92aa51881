// The Text view of the gossip activity: who sent the newest rumor to whom, what each peer knows, and how the protocol works.

import type { PeerId } from '../../../engine/core/ids.ts'
import { type CardContext, namedPeersMax, type Scene } from '../scene.ts'
import type { Snapshot } from '../session.ts'
import { firstSteps, locationOf, type TextSection } from '../text-view.ts'
import { type GossipPicture, knows, peersThatAre } from './picture.ts'
import type { GossipReport } from './report.ts'
import type { Arrival } from './spread.ts'

export const describeGossip = ({ scene, picture }: Snapshot<GossipReport, GossipPicture>): TextSection[] => [
  spreadSection(picture, scene),
  peersSection(picture, scene),
  protocolSection(scene),
]

const isCrowd = ({ peers }: CardContext): boolean => peers.members.length > namedPeersMax

function spreadSection({ spread, shown }: GossipPicture, context: CardContext): TextSection {
  const { t, peers } = context
  const heading = t('How the rumor spread')
  if (spread === null) return { heading, text: t('Spread a rumor, and this list will show who sends it to whom.') }
  const { text, author } = spread
  if (author === null)
    return {
      heading,
      text: t('The newest rumor is “{text}”. Its author has not reported, so its path is unknown.', { text }),
    }
  const hops = spread.steps.filter(arrivals => arrivals.some(arrival => shown.includes(arrival)))
  const steps = hops.flatMap(arrivals => (isCrowd(context) ? hopSummary(arrivals, context) : sends(arrivals, context)))
  return {
    heading,
    text: t('{name} started the rumor “{text}”.', { name: peers.nameOf(author), text }),
    steps: firstSteps(steps, context),
  }
}

/** One step for each peer that sent copies in this hop. */
function sends(arrivals: readonly Arrival[], { t, peers }: CardContext): string[] {
  const namesOf = (copies: readonly Arrival[]) => peers.listOf([...new Set(copies.map(({ to }) => to))], namedPeersMax)
  return [...new Set(arrivals.map(({ from }) => from))].map(from => {
    const copies = arrivals.filter(arrival => arrival.from === from)
    const values = { name: peers.nameOf(from), names: namesOf(copies), hop: copies[0]?.hop ?? 0 }
    if (copies.every(({ via }) => via === 'anti-entropy'))
      return t('Anti-entropy: {name} compares rumors with {names}, and sends the missing one.', values)
    const sent = copies.some(({ wave }) => wave > 0)
      ? t('{name} passes it on to {names}.', values)
      : t('Hop {hop}: {name} sends it to {names}.', values)
    const duplicates = copies.filter(({ index }) => index > 0)
    if (duplicates.length === 0) return sent
    const wasted = t(
      '{count, plural, one {{names} already has it, and ignores the duplicate.} other {{names} already have it, and ignore the duplicates.}}',
      { names: namesOf(duplicates), count: new Set(duplicates.map(({ to }) => to)).size },
    )
    return `${sent} ${wasted}`
  })
}

function hopSummary(arrivals: readonly Arrival[], { t, peers }: CardContext): string {
  const reached = arrivals.filter(({ index }) => index === 0).map(({ to }) => to)
  const values = {
    hop: arrivals[0]?.hop ?? 0,
    senders: peers.listOf([...new Set(arrivals.map(({ from }) => from))]),
    names: peers.listOf(reached),
    count: reached.length,
    duplicates: arrivals.length - reached.length,
  }
  if (arrivals.every(({ via }) => via === 'anti-entropy'))
    return t('Anti-entropy: {name} compares rumors with {names}, and sends the missing one.', {
      ...values,
      name: values.senders,
    })
  const outcome = t(
    'Copies from {senders} reach {count, plural, =0 {no new peer} one {# new peer} other {# new peers}}{duplicates, plural, =0 {} one {, and # is a duplicate} other {, and # are duplicates}}.',
    values,
  )
  return arrivals.some(({ wave }) => wave > 0) ? outcome : `${t('Hop {hop}:', values)} ${outcome}`
}

function peersSection(picture: GossipPicture, context: CardContext): TextSection {
  const { t, peers } = context
  const ids = peers.members.map(({ id }) => id)
  const waiting = peersThatAre(picture, 'waiting')
  const silent = peersThatAre(picture, 'silent')
  const sentences = [
    picture.spread === null
      ? t('The swarm has {count, plural, one {# peer} other {# peers}}.', { count: ids.length })
      : `${t('{count} of {total} peers know', { count: ids.filter(id => knows(picture, id)).length, total: ids.length })}.`,
    waiting.length === 0 ? '' : t('The rumor has not reached {names}.', { names: peers.listOf(waiting) }),
    silent.length === 0 ? '' : t('Waiting to hear from {names}.', { names: peers.listOf(silent) }),
  ]
  const section = { heading: t('Peers'), text: sentences.filter(Boolean).join(' ') }
  if (isCrowd(context)) return section
  const duplicatesOf = (id: PeerId) => picture.shown.filter(({ to, index }) => to === id && index > 0).length
  const rowOf = (id: PeerId) => [
    peers.nameOf(id),
    locationOf(id, context),
    ...(picture.spread === null ? [] : [sourceOf(id, picture, context), t.number(duplicatesOf(id))]),
  ]
  const columns = [t('Peer'), t('Where'), ...(picture.spread === null ? [] : [t('Heard it'), t('Duplicates')])]
  return { ...section, table: { columns, rows: ids.map(rowOf) } }
}

function sourceOf(id: PeerId, { spread, standings }: GossipPicture, { t, peers }: CardContext): string {
  const type = standings.get(id)?.type
  if (type === 'silent') return t('no report')
  if (type === 'waiting') return t('not yet')
  if (type === 'author') return t('started it')
  const first = spread?.firsts.get(id)
  if (first === undefined) return t('by an unknown path')
  const values = { name: peers.nameOf(first.from), hop: first.hop }
  if (first.via === 'anti-entropy') return t('from {name}, by anti-entropy', values)
  return type === 'pushed' ? t('from {name}, at hop {hop}', values) : t('from {name}, after a repair', values)
}

function protocolSection(scene: Scene<GossipReport>): TextSection {
  const { t, peers, reports } = scene
  const meshes = peers.members.flatMap(({ id, isOnline }) => {
    const mesh = reports.get(id)?.mesh
    return isOnline && mesh ? [[peers.nameOf(id), peers.listOf(mesh, namedPeersMax) || t('none')]] : []
  })
  if (meshes.length === 0)
    return {
      heading: t('Rumor mongering'),
      text: t(
        'A peer that hears a new rumor pushes it once to a few random peers. Their number is the fanout. A higher fanout misses fewer peers, but costs more duplicates. Anti-entropy repairs the gaps: peers regularly compare what they know.',
      ),
    }
  return {
    heading: 'libp2p gossipsub',
    text: t(
      'Each peer keeps a few mesh links, and forwards a new rumor only along them. Their number is the mesh degree. A denser mesh survives more failures, but costs more duplicates.',
    ),
    table: { columns: [t('Peer'), t('Mesh links')], rows: isCrowd(scene) ? [] : meshes },
  }
}
