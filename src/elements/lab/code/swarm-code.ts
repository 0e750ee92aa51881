// The <swarm-code> element.

import { css, html, nothing, type PropertyValues, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import type { StepTraceEvent, TraceEvent } from '../../../engine/trace/event.ts'
import { defaultSeed, type Lab, type Mutant } from '../../../lab/define-lab.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { mayCrashNodes } from '../../../lab/permitted-faults.ts'
import type { Run } from '../../../lab/run-interface.ts'
import type { LabTexts } from '../../../lab/texts.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { renderLoadFailure } from '../../shared/load-failure.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { siteUrl } from '../../shared/site-url.ts'
import { changedOptionsOf } from '../session/run-settings.ts'
import { LabViewElement } from '../view/base-element.ts'
import { LabTextsController } from '../view/texts-controller.ts'
import { loadInstrumentedLab, loadLabSources, type SourceRange } from './built-in-labs.ts'
import { MutantRequestEvent } from './events.ts'
import { type SourceLine, sourceLines } from './source-lines.ts'
import { type CalledFunction, functionsCalledIn, inputNameOf, type LabCode } from './step-code.ts'

type Step = StepTraceEvent<any>

const codeStyles = css`
  section { display: flex; flex-direction: column; block-size: 100%; font-size: var(--small); }
  section > p, footer { padding: var(--space-1) var(--space-2); }
  .load-failure { padding: var(--space-2); }
  .load-failure button { margin-block-start: var(--space-2); }
  .step { font-weight: 600; overflow-wrap: anywhere; }
  footer { display: flex; flex-wrap: wrap; gap: var(--space-2); }
  footer a, select { min-block-size: 2.25rem; padding: 0 var(--space-2); border: 1px solid var(--line); border-radius: var(--radius-cell); background: var(--ground); color: var(--ink); }
  footer a { display: inline-flex; align-items: center; padding-inline: var(--space-3); text-decoration: none; }
  footer a:hover, select:hover { border-color: var(--field); background: var(--raised); }
  select { flex: 1 1 9rem; inline-size: 0; max-inline-size: 20rem; border-color: var(--accent); font-weight: 600; text-overflow: ellipsis; }
  @media (pointer: coarse) { footer a, select { min-block-size: 44px; } }

  /* The height does not depend on the content, so the controls stay in place while the run plays. */
  .listing { position: relative; flex: 1 1 auto; block-size: calc(19rem * var(--scale)); min-block-size: 6rem; overflow-y: auto; border-block: 1px solid var(--line); outline-offset: -3px; }
  .listing p { padding: var(--space-2); }
  figcaption { position: sticky; inset-block-start: 0; padding: var(--space-1) var(--space-2); background: var(--raised); color: var(--quiet); overflow-wrap: anywhere; }
  figcaption b { color: var(--ink); }
  code { display: block; padding-block: var(--space-1); font: var(--small) / 1.4 var(--mono); }
  @container (inline-size >= 44rem) { code { font-size: calc(0.875 * var(--text)); } }
  @media (height >= 60rem) { @container (inline-size >= 28rem) { code { font-size: calc(0.875 * var(--text)); } } }
  .line { display: flex; min-block-size: 1lh; padding-inline-end: var(--space-1); }
  .gutter { flex: none; inline-size: 5ch; padding-inline-end: 1ch; color: var(--quiet); text-align: end; user-select: none; }
  .indent { flex: none; white-space: pre; }
  /* Long lines wrap with a hanging indent, because the panel is much narrower than the source. */
  .text { min-inline-size: 0; padding-inline-start: 2ch; text-indent: -2ch; white-space: pre-wrap; overflow-wrap: anywhere; }
  .ran .gutter { box-shadow: inset 3px 0 var(--accent); color: var(--ink); }
  mark { padding-block: 0.1em; background: light-dark(#fff2bf, #3a3417); color: inherit; }
  .removed { background: color-mix(in oklab, var(--vermillion) 12%, var(--ground)); }
  .added { background: color-mix(in oklab, var(--green) 12%, var(--ground)); }
  .comment { color: var(--quiet); }
  .keyword { color: var(--accent); font-weight: 600; }
  .value { color: light-dark(#8a3c00, #f0a36b); }
  .type { color: light-dark(#00694a, #5fd0a8); }
`

/**
 * Shows the source of the handler that ran in the current step, and highlights the code that was executed.
 *
 * @tag swarm-code
 * @csspart code
 */
export class SwarmCode extends LabViewElement {
  static override readonly styles = [baseStyles, codeStyles]
  static override readonly properties = {
    ...LabViewElement.properties,
    code: { state: true },
  }

  declare private code: LabCode | 'loading' | 'missing' | 'failed'
  readonly #language = new LocalizeController(this)
  readonly #labTexts = new LabTextsController(this, () => ({ lab: this.session?.lab, language: this.#language.code }))
  #lab: Lab | null = null
  /** Playback renders on every frame, so the latest replay is cached. */
  #replayed: { readonly step: Step; readonly functions: readonly CalledFunction[] | null } | null = null
  #scrolledRun: Run | null = null
  #scrolledStep: Step | undefined

  constructor() {
    super()
    this.code = 'loading'
  }

  protected override willUpdate(changed: PropertyValues): void {
    super.willUpdate(changed)
    const lab = this.session?.lab ?? null
    if (lab === this.#lab) return
    this.#lab = lab
    this.#load()
  }

  #load(): void {
    const lab = this.#lab
    this.code = 'loading'
    if (lab !== null) void loadCode(lab).then(code => lab === this.#lab && (this.code = code))
  }

  /** A mutant's run starts at the top, where its diff is. Otherwise the listing starts just above the first line that ran. */
  protected override updated(): void {
    const listing = this.renderRoot.querySelector('.listing')
    if (listing === null || this.session === null) return
    const [{ run }, step] = [this.session, this.#replayed?.step]
    const isNewRun = run !== this.#scrolledRun
    if (isNewRun && run.header.mutant !== null) listing.scrollTop = 0
    else if (isNewRun || step !== this.#scrolledStep) listing.scrollTop = offsetOfExecutedCode(listing)
    this.#scrolledRun = run
    this.#scrolledStep = step
  }

  protected override render(): TemplateResult | typeof nothing {
    const { session, code } = this
    const { texts } = this.#labTexts
    if (session === null || texts === null) return nothing
    const { t } = this.#language
    const status = {
      loading: t('Loading…'),
      missing: t('The source code of this lab is not available. Only the built-in labs include theirs.'),
    }
    const renderContent = () => {
      if (code === 'failed') return renderLoadFailure(t('The source code could not be loaded.'), () => this.#load(), t)
      if (typeof code === 'string') return html`<p class="quiet" role="status">${status[code]}</p>`
      return this.#renderCode(session, code, texts)
    }
    return html`<section part="code" tabindex="-1">${renderContent()}</section>`
  }

  #renderCode(session: LabSession, code: LabCode, texts: LabTexts): TemplateResult {
    const { t } = this.#language
    const { run, lab, history } = session
    const step = lastStepBefore(history.events, session.position)
    if (step !== this.#replayed?.step)
      this.#replayed = step === undefined ? null : { step, functions: functionsCalledIn(step, run, code) }
    const mutant = lab.mutants.find(({ name }) => name === run.header.mutant)
    const change = mutant && code.mutantChanges[mutant.name]?.[0]?.removed
    const edited = change ? { path: change.path, lines: linesOf(code, change) } : this.#replayed?.functions?.[0]
    const editUrl = editUrlOf(run, edited)
    const mayChangeRun = lab.mutants.length > 0 && (!session.isLive || mayCrashNodes(run))
    return html`<p class="step">${step === undefined ? t('No node has run any code yet.') : this.#describe(step)}</p>
      <div class="listing" role="group" tabindex="0" aria-label=${t('Source code')}>
        ${mutant === undefined ? nothing : this.#renderMutant(mutant, code, texts)}
        <div class="called">${this.#renderFunctions()}</div>
      </div>
      <footer>
        ${editUrl === null ? nothing : html`<a href=${editUrl.href} target="_blank">${t('Edit and rerun')}</a>`}
        ${mayChangeRun ? this.#renderMutantChoice(lab, mutant, texts) : nothing}
      </footer>`
  }

  #renderMutantChoice({ mutants }: Lab, chosen: Mutant | undefined, texts: LabTexts): TemplateResult {
    const { t } = this.#language
    return html`<select aria-label=${t('Introduce a bug')} @change=${this.#chooseMutant}>
      <option value="" .selected=${live(chosen === undefined)}>${chosen === undefined ? t('Introduce a bug') : t('Remove the bug')}</option>
      ${mutants.map(({ name }) => html`<option value=${name} .selected=${live(name === chosen?.name)}>${texts.mutantTitles[name]}</option>`)}
    </select>`
  }

  #describe({ node, input }: Step): string {
    const { t } = this.#language
    const name = this.formatter.name(inputNameOf(input))
    switch (input.type) {
      case 'start':
        return input.durable === undefined ? t('{node} started', { node }) : t('{node} restarted', { node })
      case 'message':
        return t('{node} handled “{name}” from {from}', { node, name, from: input.from })
      case 'timer':
        return t('{node} handled the timer “{name}”', { node, name })
      case 'request':
        return t('{node} handled the client request “{name}”', { node, name })
      case 'done':
        return t('{node} finished the job “{name}”', { node, name })
      case 'peers':
        return t('{node} handled a membership change', { node })
    }
  }

  #renderFunctions(): unknown {
    if (this.#replayed === null) return nothing
    const { t } = this.#language
    const { functions } = this.#replayed
    if (functions === null) return html`<p class="quiet">${t('This step could not be replayed.')}</p>`
    if (functions.length === 0)
      return html`<p class="quiet">${t('No handler ran. For example, a node ignores a reply that arrives after its call has timed out.')}</p>`
    return functions.map(
      ({ name, path, lines }) => html`<figure>
        <figcaption><b>${name}</b> · ${path}</figcaption>
        <code translate="no">${lines.map(line => renderLine(line, line.hasRun ? 'ran' : '', line.number))}</code>
      </figure>`,
    )
  }

  #renderMutant({ name, options = {} }: Mutant, code: LabCode, texts: LabTexts): TemplateResult {
    const { t } = this.#language
    const renderSide = (lines: readonly SourceLine[], kind: string, sign: string) =>
      lines.map(line => (isComment(line) ? renderLine(line, '', '') : renderLine(line, kind, sign)))
    const settings = Object.entries(options).map(([option, value]) => `${option} = ${JSON.stringify(value)}`)
    return html`<div class="diff">
      <p><b>${t('Bug:')}</b> ${texts.mutants[name]}
        ${settings.length === 0 ? nothing : t('It runs with {settings}.', { settings: settings.join(', ') })}</p>
      ${code.mutantChanges[name]?.map(
        ({ removed, added }) => html`<figure>
          <figcaption>${(removed ?? added).path}</figcaption>
          <code translate="no">${renderSide(removed ? linesOf(code, removed) : [], 'removed', '−')}${renderSide(propertyLinesOf(code, added), 'added', '+')}</code>
        </figure>`,
      )}
    </div>`
  }

  readonly #chooseMutant = (event: Event): void => {
    const lab = this.for === '' ? this : (this.getRootNode() as Document | ShadowRoot).getElementById(this.for)
    const mutant = this.#lab?.mutants.find(({ name }) => name === (event.target as HTMLSelectElement).value)
    lab?.dispatchEvent(new MutantRequestEvent(mutant ?? null))
  }
}

/** Leaves room for the sticky caption and one line of context. */
function offsetOfExecutedCode(listing: Element): number {
  const find = (selector: string) => listing.querySelector<HTMLElement>(selector)
  const [called, line] = [find('.called')!, find('.called .ran')]
  if (line === null) return called.offsetTop
  const context = (line.previousElementSibling ?? line) as HTMLElement
  return context.offsetTop - find('.called figcaption')!.offsetHeight
}

/** Compares the labs themselves, because a page's own lab may have the name of a built-in one. */
async function loadCode(lab: Lab): Promise<LabCode | 'missing' | 'failed'> {
  try {
    const [instrumented, sources] = await Promise.all([loadInstrumentedLab(lab.name), loadLabSources(lab.name)])
    return instrumented?.lab === lab && sources !== null ? { ...instrumented, sources } : 'missing'
  } catch (error) {
    console.warn(error)
    return 'failed'
  }
}

function lastStepBefore(events: readonly TraceEvent[], position: number): Step | undefined {
  for (let index = position - 1; index >= 0; index--) {
    const event = events[index]
    if (event?.type === 'step') return event
  }
  return undefined
}

function editUrlOf(run: Run, edited: Omit<CalledFunction, 'name'> | undefined): URL | null {
  const url = siteUrl('demo/playground.html')
  if (url === null) return null
  const place = edited && { file: edited.path, line: `${edited.lines.find(line => !isComment(line))!.number}` }
  url.search = `${new URLSearchParams({ protocol: run.lab.name, scenario: run.header.scenario, ...changedAttributesOf(run), ...place })}`
  return url
}

/** The playground simulates, so it does not take the size or the seed of a live run. */
function changedAttributesOf(run: Run): Readonly<Record<string, string>> {
  const { lab, header, backend } = run
  const options = changedOptionsOf({ lab, run })
  const isSimulated = backend === 'simulated'
  const isResized = header.nodes.length !== lab.scenarios.find(({ name }) => name === header.scenario)?.nodeCount
  return {
    ...(options.length > 0 && { options: JSON.stringify(Object.fromEntries(options)) }),
    ...(isSimulated && isResized && { nodes: `${header.nodes.length}` }),
    ...(isSimulated && header.seed !== defaultSeed && { seed: `${header.seed}` }),
  }
}

const linesOf = ({ sources }: LabCode, { path, start, end }: SourceRange) => sourceLines(sources[path]!, start, end)

/** A mutant's function often shares its line with `decisions: {`, which is not part of the change. */
function propertyLinesOf({ sources }: LabCode, { path, start, end }: SourceRange): readonly SourceLine[] {
  const source = sources[path]!
  const indent = source.slice(source.lastIndexOf('\n', start) + 1).search(/\S/)
  const property = `${' '.repeat(indent)}${source.slice(start, end)},`
  return sourceLines(property, 0, property.length)
}

const isComment = ({ tokens }: SourceLine): boolean => tokens[0]?.kind === 'comment'

function renderLine({ indent, tokens }: SourceLine, kind: string, gutter: string | number): TemplateResult {
  const text = tokens.map(token =>
    token.hasRun
      ? html`<mark class=${token.kind}>${token.text}</mark>`
      : html`<span class=${token.kind}>${token.text}</span>`,
  )
  return html`<span class="line ${kind}"><span class="gutter">${gutter}</span><span class="indent">${' '.repeat(indent)}</span><span class="text">${text}</span></span>`
}
