// Ranks a chain's students by their coins, next to the picture of the chain.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { CardContext } from '../../../services/activities/scene.ts'
import type { Content, Size } from '../../activities/frame/content.ts'

const width = 176
const rowHeight = 26
/** A narrower overview puts the leaderboard below the chain. */
const wideMin = 620
const stripHeight = 48

export const leaderboardStyles = css`
  .ranked { display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr) calc(${width} * var(--px)); block-size: 100%; }
  .ranked > .chain { position: relative; }
  .leaderboard { padding-inline-start: var(--space-3); overflow: hidden; }
  .leaderboard h3 { font-size: var(--text); }
  .leaderboard li { display: flex; gap: var(--space-2); align-items: center; block-size: calc(${rowHeight} * var(--px)); white-space: nowrap; }
  .leaderboard .name { flex: 1; overflow: hidden; text-overflow: ellipsis; }
  .ranked.narrow { grid-template: minmax(0, 1fr) calc(${stripHeight} * var(--px)) / minmax(0, 1fr); font-size: var(--text); }
  .narrow .leaderboard { padding: 0; font-size: var(--small); }
  .narrow .leaderboard h3 { font-size: inherit; }
  .narrow .leaderboard ol { display: flex; column-gap: var(--space-3); }
  .narrow .leaderboard li { min-inline-size: 0; }
`

export function withLeaderboard(
  { t, peers }: CardContext,
  size: Size,
  coinsOf: (student: PeerId) => number,
  renderChain: (size: Size) => Content,
): TemplateResult {
  const isWide = size.width >= wideMin
  const ranking = peers.members.map(({ id }) => ({ id, coins: coinsOf(id) })).sort((a, b) => b.coins - a.coins)
  const shown = ranking.slice(0, isWide ? Math.floor(size.height / rowHeight) - 2 : 4)
  const count = ranking.length - shown.length
  const area = isWide ? { ...size, width: size.width - width } : { ...size, height: size.height - stripHeight }
  return html`<div class="ranked ${isWide ? '' : 'narrow'}">
    <div class="chain">${renderChain(area)}</div>
    <section class="leaderboard"><h3>${t('Leaderboard')}</h3>
      <ol>${shown.map(({ id, coins }) => html`<li><i class="dot ${peers.hueOf(id)}"></i><span class="name">${peers.nameOf(id)}</span><b class="number">${t.number(coins)}</b></li>`)}</ol>
      ${count > 0 && isWide ? html`<p class="quiet">${t('{count, plural, one {# other} other {# others}}', { count })}</p>` : nothing}
    </section>
  </div>`
}
