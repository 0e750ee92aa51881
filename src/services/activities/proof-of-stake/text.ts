// The Text view of proof of stake: the overview's three steps, with the stakes and each recent slot's votes.

import type { SlotEntry, StakeReport, Voter } from '../chains/stake-report.ts'
import { stakeOf } from '../chains/voter-stakes.ts'
import { type CardContext, namedPeersMax } from '../scene.ts'
import type { Snapshot } from '../session.ts'
import type { TextSection } from '../text-view.ts'
import { type Consensus, percentText, votersIn } from './consensus.ts'
import {
  type ChainStep,
  contentTexts,
  finalityOf,
  finalityStep,
  finalityWords,
  proposalStep,
  slashingText,
  voteStep,
} from './steps.ts'

export function describeProofOfStake({
  scene,
  picture: consensus,
}: Snapshot<StakeReport, Consensus | null>): TextSection[] {
  if (consensus === null) return []
  const { t, peers } = scene
  const { voters, absent, slots } = consensus
  const slashing = slashingText(consensus, scene)
  const stakeRow = (voter: Voter) => [
    peers.nameOf(voter.peer),
    t.number(voter.stake),
    percentText(voter.stake / (stakeOf(voters) || 1), t),
    absent.includes(voter) ? t('not voting') : t('voting'),
  ]
  return [
    {
      heading: t('Who proposes a block'),
      text: sentencesOf(proposalStep(consensus, scene)),
      table: { columns: [t('Validator'), t('Stake'), t('Odds'), t('Status')], rows: voters.map(stakeRow) },
    },
    {
      heading: t('Who votes for it'),
      text: sentencesOf(voteStep(consensus, scene)),
      table: {
        columns: [t('Slot'), t('Block'), t('Votes'), t('Status')],
        rows: slots.toReversed().map(entry => slotRow(entry, consensus, scene)),
      },
    },
    { heading: t('What is permanent'), text: sentencesOf(finalityStep(consensus, scene)) },
    ...(slashing === '' ? [] : [{ heading: t('Who cheated'), text: slashing }]),
  ]
}

const sentencesOf = ({ headline, aside, explanation }: ChainStep): string =>
  [headline, aside, explanation].filter(part => part !== '').join('. ')

function slotRow(entry: SlotEntry, consensus: Consensus, context: CardContext): string[] {
  const { t, peers } = context
  const { slot, proposer, hash } = entry
  const name = proposer === null ? null : peers.nameOf(proposer)
  const author = name === null ? '–' : hash === null ? t('{name} missed its turn', { name }) : t('by {name}', { name })
  const voted = votersIn(slot, consensus.voters)
  const votes =
    voted.length > namedPeersMax
      ? t('{count} of {total} voted', { count: voted.length, total: consensus.voters.length })
      : new Intl.ListFormat(t.language).format(voted.map(({ peer }) => peers.nameOf(peer)))
  const [word, term] = finalityWords(finalityOf(slot, consensus), context)
  return [
    t('Slot {slot}', { slot }),
    [slot === 0 ? t('genesis') : author, ...contentTexts(entry, context).slice(0, 1)].join(', '),
    votes || '–',
    term === undefined ? word : `${word} (${term})`,
  ]
}
