// One run of an activity in a class: a student's card, or the overview on the projector. Another run needs a new element.

import { css, html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit'
import type { Translator } from '../../../locales/translator.ts'
import type { AnySession } from '../../../services/activities/session.ts'
import { ClassDirectory, membersOf } from '../../../services/classroom/activities/class-directory.ts'
import { openClassSession } from '../../../services/classroom/activities/class-host.ts'
import { Projection } from '../../../services/classroom/activities/projection.ts'
import { type ClassActivityKind, groupIndexOf } from '../../../services/classroom/class-activity.ts'
import type { JoinedClass } from '../../../services/classroom/joined-class.ts'
import { isAsking } from '../../../services/classroom/lesson.ts'
import type { StageState } from '../../../services/classroom/projector-link.ts'
import { canReach } from '../../../services/reachability.ts'
import type { Size } from '../../activities/frame/content.ts'
import { drawingStyles } from '../../activities/frame/drawing.ts'
import { controlStyles } from '../../activities/frame/styles.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { adoptStyles } from '../../shared/lazy-loading.ts'
import { personColorStyles } from '../../shared/person-colors.ts'
import type { ActivityViews } from './activity-views.ts'

const viewLoaders: Readonly<Record<ClassActivityKind, () => Promise<{ readonly views: ActivityViews }>>> = {
  gossip: () => import('./gossip.ts'),
  dht: () => import('./dht.ts'),
  document: () => import('./document.ts'),
  'proof-of-work': () => import('./proof-of-work.ts'),
  'proof-of-stake': () => import('./proof-of-stake.ts'),
}

const styles = css`
  :host { --control-text: calc(0.875 * var(--text)); display: flex; flex-direction: column; gap: var(--space-3); overflow-wrap: anywhere; }
  .picture { position: relative; flex: 1; min-block-size: 0; contain: size; overflow: hidden; }
  .caption { block-size: 2lh; overflow: auto; line-height: 1.35; }
  .card { gap: var(--space-3); }
  .card :is(button:not(.plain), select, input:not([type='checkbox'])) { min-block-size: 2.75rem; }
  .card .result.neutral { background: var(--raised); }
  .card label:not(.check, .row) { display: grid; gap: var(--space-1); font-size: var(--small); font-weight: 600; }
  .card label > :is(input, select) { font-size: var(--text); font-weight: 400; }
  .inside { margin-block-start: auto; font-size: var(--small); }
  .inside > summary { min-block-size: 2.75rem; align-content: center; color: var(--quiet); cursor: pointer; }
  [role='status']:empty { position: absolute; }
`

export class SwarmClassActivity extends LitElement {
  static override readonly styles = [baseStyles, personColorStyles, drawingStyles, controlStyles, styles]
  static override readonly properties = {
    joined: { attribute: false },
    stage: { attribute: false },
    t: { attribute: false },
  }

  /** Set this for a student's card. */
  declare joined: JoinedClass | undefined
  /** Set this for the overview. */
  declare stage: StageState | undefined
  declare t: Translator
  readonly #resizeObserver = new ResizeObserver(() => this.#measure())
  #views: ActivityViews | null = null
  #overview: { readonly projection: Projection; readonly session: AnySession } | null = null
  #size: Size = { width: 0, height: 0 }
  #hasFailed = false
  #connection = new AbortController()

  override connectedCallback(): void {
    super.connectedCallback()
    this.#connection = new AbortController()
    const { signal } = this.#connection
    this.requestUpdate()
    void this.updateComplete.then(() => this.#start(signal))
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#resizeObserver.disconnect()
    this.#connection.abort()
  }

  protected override willUpdate(changes: PropertyValues): void {
    if (this.stage && changes.has('stage')) this.#overview?.projection.show(this.stage)
    this.#overview?.session.setTranslator(this.t)
  }

  async #start(signal: AbortSignal): Promise<void> {
    const { stage, joined } = this
    const activity = (stage ?? joined?.session)?.lesson.activity
    if (signal.aborted || !activity) return
    if (joined)
      signal.addEventListener(
        'abort',
        joined.subscribe(() => this.requestUpdate()),
      )
    if (stage) this.#resizeObserver.observe(this.renderRoot.querySelector('.picture')!)
    try {
      const projecting = stage && this.#project(new Projection(activity, stage), signal)
      const [{ views }] = await Promise.all([viewLoaders[activity.settings.kind](), projecting])
      for (const sheet of views.styles) adoptStyles(this, sheet)
      this.#views = views
    } catch (error) {
      if (signal.aborted) return
      console.error(error)
      this.#hasFailed = true
    }
    this.requestUpdate()
  }

  async #project(projection: Projection, signal: AbortSignal): Promise<void> {
    const session = await openClassSession(projection, this.t, signal)
    if (this.stage) projection.show(this.stage) // It may have changed during the download.
    session.subscribe(() => this.requestUpdate())
    this.#overview = { projection, session }
  }

  #measure(): void {
    const picture = this.renderRoot.querySelector<HTMLElement>('.picture')!
    const scale = Number.parseFloat(getComputedStyle(picture).fontSize) / 16 || 1
    this.#size = { width: Math.round(picture.clientWidth / scale), height: Math.round(picture.clientHeight / scale) }
    this.requestUpdate()
  }

  protected override render(): TemplateResult | typeof nothing {
    const hasFailed = this.#hasFailed || this.joined?.activity?.hasFailed
    return html`${hasFailed ? html`<p class="problem" role="alert">${this.t('This activity could not start. Reload the page to try again.')}</p>` : nothing}
      ${this.stage ? this.#renderOverview(this.stage) : this.joined && !hasFailed ? this.#renderCard(this.joined) : nothing}`
  }

  #renderOverview({ lesson }: StageState): TemplateResult {
    const { projection, session } = this.#overview ?? {}
    const snapshot = session?.snapshot
    const isDrawn = projection && snapshot && this.#size.width > 0
    const picture = isDrawn ? this.#views?.renderOverview(snapshot, this.#size, projection.activity) : nothing
    const caption = snapshot === null ? this.t('The activity starts as soon as students join.') : snapshot?.caption
    return html`<div class="picture ${isAsking(lesson) ? 'asking' : ''}">${picture}</div>
      <p class="caption" aria-live="polite">${isAsking(lesson) ? nothing : caption}</p>`
  }

  #renderCard({ room, session: { lesson }, activity: own, nameOf }: JoinedClass): TemplateResult | typeof nothing {
    const [{ t }, { activity }, { self }] = [this, lesson, room]
    if (activity === null) return nothing
    if (activity.crashed.includes(self))
      return html`<p class="result bad" role="status"><b>${t('Your node has crashed.')}</b><br>
        ${t('It sends and receives nothing until the instructor restarts it. Watch how the others cope.')}</p>`
    if (!own?.session || this.#views === null)
      return html`<p class="quiet" role="status">${t('Connecting to your classmates…')}</p>`
    const group = activity.groups[groupIndexOf(activity, self)]
    const ids = group ?? [self, ...room.peers.keys()].filter(id => !lesson.instructors.includes(id))
    const students = ids.map(id => ({ id, name: nameOf(id), isPresent: canReach(room, id) }))
    const peers = new ClassDirectory(membersOf(students, lesson, self), lesson, t, nameOf)
    const { main, details } = this.#views.renderCard(own.session, { t, peers, self, lesson, activity })
    return html`<div class="card stack ${peers.hueOf(self)}">${main}</div>
      <details class="inside"><summary>${t('Inside your node')}</summary><div class="stack">${details}</div></details>`
  }
}
