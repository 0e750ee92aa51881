// Shows a vote's PBFT rounds as a table, and turns a round into steps for the graph.

import { html, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../../locales/translator.ts'
import type { VoteCommand } from '../../../services/voting/ballot-box.ts'
import type { CurrentVote } from '../../../services/voting/current-vote.ts'
import { nameOf } from './current-vote-view.ts'
import type { PbftPhase, PbftRound } from './pbft-rounds.ts'

const agreementPhases: readonly PbftPhase[] = ['PRE-PREPARE', 'PREPARE', 'COMMIT']
const viewChangePhases: readonly PbftPhase[] = ['VIEW-CHANGE', 'NEW-VIEW']

interface RoundsView {
  readonly vote: CurrentVote
  readonly rounds: readonly PbftRound[]
  readonly t: Translator
  readonly replay: (round: PbftRound) => void
}

/** One step per phase. A PRE-PREPARE names its choice, which makes an equivocating primary visible. */
export const stepsOf = ({ messages }: PbftRound, vote: CurrentVote) =>
  [...agreementPhases, ...viewChangePhases]
    .map(phase =>
      messages
        .filter(message => message.phase === phase)
        .map(({ from, to, command, tookMs }) => ({
          from,
          to,
          label: `${phase} ${optionIn(command, vote) ?? ''}`.trim(),
          ...(tookMs !== undefined && { tookMs }),
        })),
    )
    .filter(step => step.length > 0)

export function renderRounds(view: RoundsView): TemplateResult | typeof nothing {
  const { rounds, t } = view
  if (rounds.length === 0) return nothing
  return html`<div class="rounds" role="region" aria-labelledby="rounds" tabindex="0"><table>
    <caption id="rounds">${t('PBFT messages seen from this page')}</caption>
    <thead><tr>
      <th scope="col">${t('View, sequence number')}</th><th scope="col">${t('Primary')}</th><th scope="col">${t('Proposal')}</th>
      ${agreementPhases.map(phase => html`<th scope="col">${phase}</th>`)}<td></td>
    </tr></thead>
    <tbody>${rounds.map(round => renderRound(round, view))}</tbody>
  </table></div>`
}

function renderRound(round: PbftRound, { vote, t, replay }: RoundsView): TemplateResult {
  const { view, primary, sequenceNumber, messages } = round
  const countOf = (phase: PbftPhase) => messages.filter(message => message.phase === phase).length
  const proposals = new Set(messages.flatMap(({ command }) => (command === null ? [] : describe(command, vote, t))))
  const cells =
    sequenceNumber === null
      ? html`<th scope="row">${view}</th><td>${nameOf(vote, primary)}</td><td>${t('View change')}</td>
          <td colspan="3">${viewChangePhases.map(phase => `${countOf(phase)} ${phase}`).join(', ')}</td>`
      : html`<th scope="row">${view}, ${sequenceNumber}</th><td>${nameOf(vote, primary)}</td>
          <td>${[...proposals].join(' / ')}${proposals.size > 1 ? html` <strong class="equivocation">${t('Equivocation')}</strong>` : nothing}</td>
          ${agreementPhases.map(phase => html`<td class="number">${countOf(phase)}</td>`)}`
  return html`<tr>${cells}<td><button type="button" class="plain" part="button" @click=${() => replay(round)}>${t('Replay')}</button></td></tr>`
}

function describe(command: VoteCommand, vote: CurrentVote, t: Translator): string {
  if (command.type === 'admit') return t('Admit {name}', { name: nameOf(vote, command.voter.id) })
  if (command.type === 'end') return t('End voting')
  return `${nameOf(vote, command.voter)}: ${optionIn(command, vote) ?? t('Secret ballot')}`
}

function optionIn(command: VoteCommand | null, { election }: CurrentVote): string | undefined {
  const opening = command !== null && 'opening' in command ? command.opening : null
  return opening === null ? undefined : election.options[opening.choice]
}
