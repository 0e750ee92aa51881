// View of one Raft server: its role and term, its log with the commit index, and a leader's progress of each follower.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { NodeView } from '../../lab/node-view.ts'
import type { LogEntry } from './schemas.ts'
import { entryAt, lastIndex } from './server/log.ts'
import { votersOf } from './server/membership-configuration.ts'
import type { Leader, RaftNode } from './server/node-state.ts'

/** Only the latest entries are shown. */
const entriesShownMax = 24

const textsByLanguage = {
  en: {
    term: 'Term',
    role: { follower: 'follower', preCandidate: 'pre-candidate', candidate: 'candidate', leader: 'leader' },
    votedFor: (peer: string) => `voted for ${peer}`,
    follows: (peer: string) => `follows ${peer}`,
    votes: (count: number, of: number) => `${count} of ${of} votes granted`,
    log: 'Log',
    committedTo: (index: number) => `committed up to ${index}`,
    compactedTo: (index: number) => `compacted up to ${index}`,
    noEntries: 'No entries.',
    followers: 'Followers',
    next: 'next index',
    match: 'match index',
    entry: (index: number, term: number, what: string, isCommitted: boolean) =>
      `Entry ${index} of term ${term}, ${what}, ${isCommitted ? 'committed' : 'not committed'}`,
    content: { noOp: 'no-op', openSession: 'session', command: 'command', configuration: 'members' },
    state: { probe: 'probing', replicate: 'replicating', snapshot: 'sending a snapshot' },
  },
  es: {
    term: 'Mandato',
    role: { follower: 'seguidor', preCandidate: 'precandidato', candidate: 'candidato', leader: 'líder' },
    votedFor: (peer: string) => `votó a ${peer}`,
    follows: (peer: string) => `sigue a ${peer}`,
    votes: (count: number, of: number) => `${count} de ${of} votos concedidos`,
    log: 'Registro',
    committedTo: (index: number) => `confirmado hasta ${index}`,
    compactedTo: (index: number) => `compactado hasta ${index}`,
    noEntries: 'Sin entradas.',
    followers: 'Seguidores',
    next: 'índice siguiente',
    match: 'índice coincidente',
    entry: (index: number, term: number, what: string, isCommitted: boolean) =>
      `Entrada ${index} del mandato ${term}, ${what}, ${isCommitted ? 'confirmada' : 'sin confirmar'}`,
    content: { noOp: 'no-op', openSession: 'sesión', command: 'comando', configuration: 'miembros' },
    state: { probe: 'sondeando', replicate: 'replicando', snapshot: 'enviando una instantánea' },
  },
  pt: {
    term: 'Mandato',
    role: { follower: 'seguidor', preCandidate: 'pré-candidato', candidate: 'candidato', leader: 'líder' },
    votedFor: (peer: string) => `votou em ${peer}`,
    follows: (peer: string) => `segue ${peer}`,
    votes: (count: number, of: number) => `${count} de ${of} votos concedidos`,
    log: 'Registro',
    committedTo: (index: number) => `confirmado até ${index}`,
    compactedTo: (index: number) => `compactado até ${index}`,
    noEntries: 'Nenhuma entrada.',
    followers: 'Seguidores',
    next: 'próximo índice',
    match: 'índice coincidente',
    entry: (index: number, term: number, what: string, isCommitted: boolean) =>
      `Entrada ${index} do mandato ${term}, ${what}, ${isCommitted ? 'confirmada' : 'não confirmada'}`,
    content: { noOp: 'no-op', openSession: 'sessão', command: 'comando', configuration: 'membros' },
    state: { probe: 'sondando', replicate: 'replicando', snapshot: 'enviando um snapshot' },
  },
} as const

type Texts = (typeof textsByLanguage)[keyof typeof textsByLanguage]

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

  render({ node, language }) {
    const texts = textsByLanguage[language]
    return html`<div class="raft" part="raft">
      ${renderRole(node, texts)} ${renderLog(node, texts)} ${node.role.type === 'leader' ? renderFollowers(node.role, texts) : nothing}
    </div>`
  },
}

function renderRole({ term, role, votedFor, configuration }: RaftNode, texts: Texts): TemplateResult {
  const voters = [...votersOf(configuration)]
  const votes = 'votes' in role ? voters.filter(voter => role.votes.has(voter)) : null
  return html`<p class="who">
    <strong>${texts.term} <span class="number">${term}</span></strong>
    <span>${texts.role[role.type]}</span>
    ${role.type === 'follower' && role.leader !== null ? html`<span>${texts.follows(role.leader)}</span>` : nothing}
    ${votes === null ? nothing : html`<span>${texts.votes(votes.length, voters.length)}</span>`}
    ${votedFor === null ? nothing : html`<span class="quiet">${texts.votedFor(votedFor)}</span>`}
  </p>`
}

function renderLog({ log, commitIndex }: RaftNode, texts: Texts): TemplateResult {
  const last = lastIndex(log)
  const first = Math.max(log.compactedIndex + 1, last - entriesShownMax + 1)
  const places = Array.from({ length: Math.max(0, last - first + 1) }, (_, place) => first + place)
  return html`<div>
    <p>
      <b>${texts.log}</b>
      <span class="quiet">
        ${texts.committedTo(commitIndex)}${log.compactedIndex > 0 ? `, ${texts.compactedTo(log.compactedIndex)}` : ''}</span
      >
    </p>
    ${places.length === 0 ? html`<p class="quiet">${texts.noEntries}</p>` : nothing}
    <ol>
      ${places.map(index => renderEntry(index, entryAt(log, index), commitIndex, texts))}
    </ol>
  </div>`
}

/** Shows index, term and content. A solid border means committed, a dashed one uncommitted. */
function renderEntry(index: number, { term, content }: LogEntry, commitIndex: number, texts: Texts): TemplateResult {
  const isCommitted = index <= commitIndex
  const classes = `entry${isCommitted ? ' committed' : ''}${index === commitIndex ? ' last-committed' : ''}`
  const what = texts.content[content.type]
  return html`<li class=${classes} title=${texts.entry(index, term, what, isCommitted)}>
    <small class="number">${index}</small><b class="number">${term}</b><small>${what}</small>
  </li>`
}

function renderFollowers({ followers }: Leader, texts: Texts): TemplateResult {
  return html`<table>
    <caption class="unseen">${texts.followers}</caption>
    <thead>
      <tr>
        <th scope="col"><span class="unseen">${texts.followers}</span></th>
        <th scope="col">${texts.match}</th>
        <th scope="col">${texts.next}</th>
        <td></td>
      </tr>
    </thead>
    <tbody>
      ${[...followers].map(
        ([peer, { matchIndex, nextIndex, state }]) =>
          html`<tr>
            <th scope="row">${peer}</th>
            <td class="number">${matchIndex}</td>
            <td class="number">${nextIndex}</td>
            <td class="quiet">${texts.state[state.type]}</td>
          </tr>`,
      )}
    </tbody>
  </table>`
}
