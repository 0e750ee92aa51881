// Renders one Raft server's role, term and log, plus each follower's progress if it is the leader.

import { css, html, nothing, type TemplateResult } from 'lit'
import { msg, type NodeView, type PeerId, type Translator } from '../../protocol.ts'
import { votersOf } from './configuration.ts'
import type { Leader, RaftNode } from './figure-2.ts'
import { entryAt, lastIndex } from './log.ts'
import type { LogEntry } from './schemas.ts'

/** Only the latest entries are shown. */
const entriesShownMax = 24

const roleLabels = {
  follower: msg('follower'),
  preCandidate: msg('pre-candidate'),
  candidate: msg('candidate'),
  leader: msg('leader'),
}
const contentLabels = {
  noOp: msg('no-op'),
  openSession: msg('session'),
  command: msg('command'),
  configuration: msg('config'),
}
const stateLabels = { probe: msg('probing'), replicate: msg('replicating'), snapshot: msg('sending a snapshot') }

const styles = css`
  .raft { display: grid; gap: 0.6rem; margin-block-end: 0.75rem; }
  .raft .who { display: flex; flex-wrap: wrap; gap: 0.2rem 0.75rem; align-items: baseline; }
  .raft .who strong { font-size: 1.15rem; }
  .raft ol { display: flex; flex-wrap: wrap; gap: 3px; }
  .raft .entry {
    display: grid;
    justify-items: center;
    min-inline-size: 2.4rem;
    padding: 0.15rem 0.3rem;
    border: 2px dashed var(--field);
    border-radius: 6px;
    line-height: 1.15;
  }
  .raft .committed { border: 2px solid var(--blue); background: var(--raised); }
  .raft .entry b { font-size: 1.05rem; }
  .raft .entry small { font-size: 0.7rem; color: var(--quiet); }
  .raft .entry.last-committed { margin-inline-end: 0.5rem; box-shadow: 0.45rem 0 0 -0.25rem var(--blue); }
  .raft table { border-collapse: collapse; font-size: 0.9rem; }
  .raft th, .raft td { padding: 0.15rem 0.6rem 0.15rem 0; text-align: start; font-weight: 400; }
  .raft thead th { color: var(--quiet); }
  .raft td.number { text-align: end; }
`

export const view: NodeView<RaftNode> = {
  styles,

  render({ node, t, nameOf }) {
    return html`<div class="raft" part="raft">
      ${renderRole(node, t)} ${renderLog(node, t)} ${node.role.type === 'leader' ? renderFollowers(node.role, t, nameOf) : nothing}
    </div>`
  },
}

function renderRole({ term, role, votedFor, configuration }: RaftNode, t: Translator): TemplateResult {
  const voters = [...votersOf(configuration)]
  const votes = 'votes' in role ? voters.filter(voter => role.votes.has(voter)) : null
  return html`<p class="who">
    <strong>${t('Term')} <span class="number">${term}</span></strong>
    <span>${t(roleLabels[role.type])}</span>
    ${role.type === 'follower' && role.leader !== null ? html`<span>${t('follows {peer}', { peer: role.leader })}</span>` : nothing}
    ${votes === null ? nothing : html`<span>${t('{count} of {of} votes granted', { count: votes.length, of: voters.length })}</span>`}
    ${votedFor === null ? nothing : html`<span class="quiet">${t('voted for {peer}', { peer: votedFor })}</span>`}
  </p>`
}

function renderLog({ log, commitIndex }: RaftNode, t: Translator): TemplateResult {
  const last = lastIndex(log)
  const first = Math.max(log.compactedIndex + 1, last - entriesShownMax + 1)
  const places = Array.from({ length: Math.max(0, last - first + 1) }, (_, place) => first + place)
  return html`<div>
    <p>
      <b>${t('Log')}</b>
      <span class="quiet">
        ${t('committed up to {index}', { index: commitIndex })}${log.compactedIndex > 0 ? `, ${t('compacted up to {index}', { index: log.compactedIndex })}` : ''}</span
      >
    </p>
    ${places.length === 0 ? html`<p class="quiet">${t('No entries.')}</p>` : nothing}
    <ol>
      ${places.map(index => renderEntry(index, entryAt(log, index), commitIndex, t))}
    </ol>
  </div>`
}

/** Shows index, term and content. A solid border means committed, a dashed one uncommitted. */
function renderEntry(index: number, { term, content }: LogEntry, commitIndex: number, t: Translator): TemplateResult {
  const isCommitted = index <= commitIndex
  const classes = `entry${isCommitted ? ' committed' : ''}${index === commitIndex ? ' last-committed' : ''}`
  const what = t(contentLabels[content.type])
  return html`<li class=${classes} title=${t('Entry {index} of term {term}, {what}, {isCommitted, select, true {committed} other {not committed}}', { index, term, what, isCommitted })}>
    <small class="number">${index}</small><b class="number">${term}</b><small>${what}</small>
  </li>`
}

function renderFollowers({ followers }: Leader, t: Translator, nameOf: (peer: PeerId) => string): TemplateResult {
  return html`<table>
    <caption class="unseen">${t('Followers')}</caption>
    <thead>
      <tr>
        <th scope="col"><span class="unseen">${t('Followers')}</span></th>
        <th scope="col">${t('matchIndex')}</th>
        <th scope="col">${t('nextIndex')}</th>
        <td></td>
      </tr>
    </thead>
    <tbody>
      ${[...followers].map(
        ([peer, { matchIndex, nextIndex, state }]) =>
          html`<tr>
            <th scope="row">${nameOf(peer)}</th>
            <td class="number">${matchIndex}</td>
            <td class="number">${nextIndex}</td>
            <td class="quiet">${t(stateLabels[state.type])}</td>
          </tr>`,
      )}
    </tbody>
  </table>`
}
