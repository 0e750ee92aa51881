// The vote in words: its replicas, the messages of one round, the quorums that each replica gathered, and the results.

import type { PeerId } from '../../../engine/core/ids.ts'
import { committeeMax } from '../../voting/limits.ts'
import { toleranceOf } from '../../voting/tolerance.ts'
import { namedPeersMax, type Scene } from '../scene.ts'
import type { Snapshot } from '../session.ts'
import { locationOf, type TextSection } from '../text-view.ts'
import { phaseMeanings, proposalText, tallyOf, verdictText } from './captions.ts'
import { type CountedPhase, isCounted, neededIn, progressOf } from './quorums.ts'
import type { VoteReport } from './report.ts'
import type { VotePicture } from './session.ts'
import { ballotCountOf, type Column, type Round, type SentMessage, type VoteSummary } from './summary.ts'

type VoteScene = Scene<VoteReport>

/** A vote has at most seven replicas, and this tells one round, so its length does not depend on the swarm's size. */
export function describeVote({ scene, picture }: Snapshot<VoteReport, VotePicture>): TextSection[] {
  const { summary, story, misses } = picture
  if (summary === null) return [describeNextVote(scene)]
  return [
    describeReplicas(summary, story?.primary ?? summary.vote.replicas[0], scene),
    ...(story?.columns ?? []).map(column => describePhase(column, summary, misses, scene)),
    describeResults(summary, story?.round, scene),
  ]
}

function describeNextVote(scene: VoteScene): TextSection {
  const { t, peers, reports } = scene
  const voters = peers.members.filter(({ id, isOnline }) => isOnline && reports.has(id)).map(({ id }) => id)
  const { n, f } = toleranceOf(voters.length)
  const sentences = [
    t(
      'Each ballot will pass through three phases: PRE-PREPARE, PREPARE and COMMIT. With n = {n} replicas, the vote tolerates f = {f}.',
      { n, f },
    ),
    voters.length > committeeMax
      ? t('{n} of the {count} voters will be drawn as replicas.', { n, count: voters.length })
      : '',
  ]
  const rows = voters.map(id => [
    peers.nameOf(id),
    locationOf(id, scene),
    reports.get(id)?.isTraitor ? t('traitor') : t('honest'),
  ])
  return {
    heading: t('No vote yet'),
    text: sentences.join(' ').trim(),
    table: { columns: [t('Peer'), t('Where'), t('Role')], rows: rows.length > namedPeersMax ? [] : rows },
  }
}

function describeReplicas(summary: VoteSummary, primary: PeerId | undefined, scene: VoteScene): TextSection {
  const { t, peers } = scene
  const { replicas, voters, quorum } = summary.vote
  const others = voters.map(({ id }) => id).filter(id => !replicas.includes(id))
  const sentences = [
    t(
      'With n = {n} replicas, the vote tolerates f = {f}. A quorum is {quorum} replicas, so any two quorums share an honest replica unless there are more than f traitors.',
      { n: replicas.length, f: summary.f, quorum },
    ),
    others.length > 0 ? t('Other voters: {list}', { list: peers.listOf(others, namedPeersMax) }) : '',
  ]
  const roleOf = (id: PeerId) =>
    `${id === primary ? t('primary') : t('backup')}, ${summary.traitors.includes(id) ? t('traitor') : t('honest')}`
  return {
    heading: t('Replicas'),
    text: sentences.join(' ').trim(),
    table: {
      columns: [t('Replica'), t('Where'), t('Role')],
      rows: replicas.map(id => [peers.nameOf(id), locationOf(id, scene), roleOf(id)]),
    },
  }
}

function describePhase(
  { phase, round, messages }: Column,
  summary: VoteSummary,
  misses: readonly SentMessage[],
  scene: VoteScene,
): TextSection {
  const { t, peers } = scene
  const meaning = t(phaseMeanings[phase])
  if (round === undefined || messages.length === 0)
    return { heading: phase, text: `${meaning} ${t('No replica has sent this message.')}` }
  const broadcasts = new Map(messages.map(message => [`${message.from} ${message.digest}`, message]))
  const sent = [...broadcasts.values()].map(({ from, digest }) => {
    const recipients = messages.filter(copy => copy.from === from && copy.digest === digest).map(({ to }) => to)
    const values = { phase, sender: peers.nameOf(from), names: peers.listOf(recipients, committeeMax) }
    return round.sequenceNumber === 0
      ? t('{sender} sent {phase} for view {view} to {names}.', { ...values, view: round.view })
      : t('{sender} sent {phase} for “{proposal}” to {names}.', {
          ...values,
          proposal: versionText(digest, round, summary, scene),
        })
  })
  const missed = misses
    .filter(miss => miss.phase === phase)
    .map(({ from, to }) =>
      t('{sender}’s {phase} never reached {name}.', { phase, sender: peers.nameOf(from), name: peers.nameOf(to) }),
    )
  const steps = [...sent, ...missed]
  if (!isCounted(phase)) {
    const isEquivocation = phase === 'PRE-PREPARE' && round.versions.length > 1
    const note = isEquivocation
      ? t('It equivocated: different replicas got different proposals for the same sequence number.')
      : ''
    return { heading: phase, text: `${meaning} ${note}`.trim(), steps }
  }
  const needed = neededIn(phase, summary.vote.quorum)
  const rule =
    phase === 'PREPARE'
      ? t(
          'A replica is prepared once it has the proposal and matching PREPAREs from {needed} of the backups. A backup counts its own PREPARE too.',
          { needed },
        )
      : t(
          'A prepared replica executes the ballot once it has matching COMMITs from {needed} of the replicas, including itself.',
          { needed },
        )
  const columns = [t('Replica'), t('Proposal'), t('Matching messages')]
  const rows = summary.honest.map(id => [peers.nameOf(id), ...countCells(id, phase, round, summary, scene)])
  return { heading: phase, text: `${meaning} ${rule}`, steps, table: { columns, rows } }
}

function countCells(id: PeerId, phase: CountedPhase, round: Round, summary: VoteSummary, scene: VoteScene): string[] {
  const { t, peers } = scene
  const progress = progressOf(summary, round, id)
  if (progress === null) return ['–', summary.views.has(id) ? t('It has not accepted a proposal.') : t('No report')]
  const { senders, conflicting, needed, isComplete } = progress[phase]
  const values = { count: senders.length, needed, names: peers.listOf(senders, committeeMax) }
  const sentences = [
    senders.length === 0 ? t('None; {needed} needed.', values) : t('{count} from {names}; {needed} needed.', values),
    isComplete ? t('Quorum reached.') : t('No quorum.'),
    conflicting.length > 0
      ? t('For another proposal: {names}.', { names: peers.listOf(conflicting, committeeMax) })
      : '',
  ]
  return [versionText(progress.digest, round, summary, scene), sentences.join(' ').trim()]
}

function describeResults(summary: VoteSummary, round: Round | undefined, scene: VoteScene): TextSection {
  const { t, peers } = scene
  const { title, reason } = verdictText(summary, scene)
  const resultOf = (id: PeerId) => {
    const view = summary.views.get(id)
    if (view === undefined) return t('No report')
    if (view.phase !== 'closed' && summary.verdict.type !== 'violated')
      return t('Ballots committed: {count} of {all}.', { count: ballotCountOf(view), all: view.voters.length })
    const { leader, score } = tallyOf(view, t)
    // Conflicting ballots can add up to the same count, but not to the same code.
    return `${leader} ${score}. ${t('Check code: {code}', { code: view.checkCode.slice(0, 9) })}`
  }
  const rows = summary.honest.map(id => [peers.nameOf(id), resultOf(id)])
  const hasCommitted = (id: PeerId) => round === undefined || progressOf(summary, round, id)?.COMMIT.isComplete
  const behind = summary.honest.filter(id => summary.views.get(id)?.phase === 'closed' && !hasCommitted(id))
  const isExplained = summary.verdict.type === 'holds' && behind.length > 0 && summary.honest.some(hasCommitted)
  const note = isExplained
    ? t(
        '{names} had no quorum in this round, and {count, plural, one {has} other {have}} caught up from a state that a quorum signed.',
        { names: peers.listOf(behind, committeeMax), count: behind.length },
      )
    : ''
  return { heading: title, text: `${reason} ${note}`.trim(), table: { columns: [t('Replica'), t('Result')], rows } }
}

const versionText = (digest: string, { versions }: Round, { vote }: VoteSummary, scene: VoteScene): string =>
  proposalText(versions.find(version => version.digest === digest)?.proposal ?? null, vote.options, scene)
