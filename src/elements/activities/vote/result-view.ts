// Renders a vote's result: the winner, the count for each option, and everyone's ballots.

import { html, nothing, svg, type TemplateResult } from 'lit'
import type { Translator } from '../../../locales/translator.ts'
import type { Election } from '../../../services/voting/election.ts'
import type { VoteResult } from '../../../services/voting/vote-result.ts'

interface FinishedVote {
  readonly election: Election
  readonly result: VoteResult
  readonly checkCode: string
}

export function renderResult({ election, result, checkCode }: FinishedVote, t: Translator): TemplateResult {
  const { options } = election
  const { counts, choices } = result
  const all = counts.reduce((sum, count) => sum + count, 0)
  const countOf = (kind: 'none' | 'unopened') => choices.filter(({ choice }) => choice === kind).length
  const [unopened, missing] = [countOf('unopened'), countOf('none')]
  return html`<h4>${election.question}</h4>
    ${renderPracticeNote(election, t)}
    <p class="winner">${outcomeText(election, result, t)}</p>
    ${unopened === 0 ? nothing : html`<p class="problem">${t('Ballots that were not opened in time, and do not count: {count} of {ballots}.', { count: unopened, ballots: all + unopened })}</p>`}
    ${missing === 0 ? nothing : html`<p class="problem">${t('The voting was ended early. Voters without a recorded ballot: {missing} of {voters}.', { missing, voters: choices.length })}</p>`}
    <dl class="counts">${options.map(
      (option, index) => html`<dt>${option}</dt>
        <dd><span class="bar" aria-hidden="true">${barOf(all === 0 ? 0 : counts[index]! / all)}</span>
          <span class="number">${counts[index]}</span></dd>`,
    )}</dl>
    <details><summary>${t('Ballots by voter')}</summary>
      <ul class="ballots">${choices.map(({ voter, choice }) => {
        const chosen =
          choice === 'none'
            ? t('no ballot recorded')
            : choice === 'unopened'
              ? t('ballot not opened in time')
              : options[choice]
        return html`<li><span>${voter.name}</span> <span>${chosen}</span></li>`
      })}</ul>
    </details>
    <p>${t('Check code: {code}', { code: checkCode })}</p>`
}

/** Nobody should mistake a vote with traitors for a decision. */
function renderPracticeNote({ voters, traitors }: Election, t: Translator): TemplateResult | typeof nothing {
  if (traitors.length === 0) return nothing
  const names = voters.filter(({ id }) => traitors.includes(id)).map(({ name }) => name)
  return html`<p class="problem">${t('For practice only. Traitors: {names}', { names: new Intl.ListFormat(t.language).format(names) })}</p>`
}

export function outcomeText(election: Election, { counts }: VoteResult, t: Translator): string {
  const most = Math.max(...counts)
  const winners = election.options.filter((_, index) => counts[index] === most)
  if (most === 0) return t('No ballot was counted')
  if (winners.length > 1)
    return t('A tie between {options}', { options: new Intl.ListFormat(t.language).format(winners) })
  return t('{option}, with {votes} of {all} votes', {
    option: winners[0]!,
    votes: most,
    all: counts.reduce((sum, count) => sum + count, 0),
  })
}

/** Uses SVG, because a strict Content Security Policy forbids inline styles. */
export const barOf = (share: number): TemplateResult =>
  html`<svg viewBox="0 0 100 1" preserveAspectRatio="none">${svg`<rect width=${100 * share} height="1" />`}</svg>`
