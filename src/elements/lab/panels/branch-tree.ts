// Renders a session's branches as a tree. Each is labeled with the action that made it diverge from its parent.

import { html, nothing, type TemplateResult } from 'lit'
import type { LabSession, RunBranch } from '../../../lab/interactive/session.ts'
import type { Translator } from '../../../locales/translator.ts'
import { type SentenceContext, traceEventSentences } from '../event-log/trace-event-sentences.ts'

interface BranchTreeOptions {
  readonly session: LabSession
  readonly t: Translator
  readonly sentences: SentenceContext
}

export function renderBranchTree(options: BranchTreeOptions): TemplateResult {
  const { branches } = options.session
  const numbers = new Set(branches.map(({ id }) => id))
  /** A branch whose parent was dropped is listed at the top level. */
  const roots = branches.filter(({ parent }) => parent === null || !numbers.has(parent))
  return html`<ol class="branches" part="branches">
    ${roots.map(branch => renderBranch(branch, options))}
  </ol>`
}

function renderBranch(branch: RunBranch, options: BranchTreeOptions): TemplateResult {
  const { session, t, sentences } = options
  const { id, branchedAt, firstAction, run } = branch
  const children = session.branches.filter(({ parent }) => parent === id)
  const isHere = branch === session.branch
  const firstEvent = firstAction === null ? undefined : run.history.events[branchedAt]
  return html`<li>
    <button type="button" aria-pressed=${isHere ? 'true' : 'false'} @click=${() => session.switchToBranch(id)}>
      ${branch.parent === null ? t('Original run') : t('Run {number}, changed at event {branchedAt}', { number: id, branchedAt })}
      <small class="quiet">${firstEvent === undefined ? nothing : traceEventSentences(firstEvent, sentences)[0]}</small>
    </button>
    ${children.length === 0 ? nothing : html`<ol>${children.map(child => renderBranch(child, options))}</ol>`}
  </li>`
}
