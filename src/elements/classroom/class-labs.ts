// The views of a class that need the labs' code. A student's page loads this only after it has joined.

import { html, type LitElement, nothing, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { msg } from '../../engine/core/text.ts'
import { canRun } from '../../lab/own-code.ts'
import type { LabTexts } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import { rolesIn } from '../../services/classroom/available-roles.ts'
import type { JoinedClass } from '../../services/classroom/joined-class.ts'
import type { LabSynchronizer, RunError } from '../../services/classroom/lab-synchronizer.ts'
import {
  isAsking,
  isAwaitingCode,
  isRecordingPaused,
  type Lesson,
  mayUseLab,
  protocolOf,
  roleOf,
  sideOf,
} from '../../services/classroom/lesson.ts'
import { loadElement } from '../element-loaders.ts'
import { lostQuorumText } from '../lab/live-cluster/node-labels.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import { LabTextsController } from '../lab/view/texts-controller.ts'
import { classLabOf } from './class-lab.ts'
import { renderGroupName } from './groups-view.ts'
import { renderRunSummary } from './run-summary-view.ts'

const errorMessages: Readonly<Record<RunError, ReturnType<typeof msg>>> = {
  runNotFound: msg('Could not find the live run.'),
  runNotOpened: msg(
    'Could not open the run. Reload the page. If it fails again, the instructor can choose another scenario or node count. See the browser console for details.',
  ),
  onlyInstructor: msg('Only the instructor can do this.'),
  runProblem: msg('Part of the run failed, so this view may be incomplete. See the browser console for details.'),
}

const roleHintMessages = {
  client: msg('You are a client. Open “More faults” to send requests to the cluster.'),
  adversary: msg(
    'You are the network adversary. Open “More faults” to delay or drop messages and to partition the network.',
  ),
  traitor: msg('You are a traitor. Your node is Byzantine and lies to the others.'),
  miner: msg('You are a miner. Only the miners’ devices search for blocks.'),
}

export interface LabElementOptions {
  /** If false, the lab only follows the instructor. It ignores input, but screen readers can still read it. */
  readonly isFree: boolean
  readonly hasPanels: boolean
  readonly isReady: boolean
}

/** The lab manages its own state once it exists, so `protocol` must not change. */
export function renderLabElement(protocol: string, lesson: Lesson, options: LabElementOptions): TemplateResult {
  const { isFree, hasPanels, isReady } = options
  void loadElement('swarm-lab')
  return html`<swarm-lab class="${isReady ? '' : 'joining'} ${isAsking(lesson) ? 'asking' : ''}" loading="eager" run-on="off" links="off"
    protocol=${protocol} ?compact=${!hasPanels || isAsking(lesson)} .isFollowing=${!isFree} keys=${isFree ? nothing : 'off'}></swarm-lab>`
}

/** Calls the listener when the host has rendered another `<swarm-lab>`, or has removed it. */
export function watchLabIn(host: LitElement, listener: (lab: SwarmLab | null) => void): void {
  let current: SwarmLab | null = null
  host.addController({
    hostUpdated() {
      const lab = host.renderRoot.querySelector<SwarmLab>('swarm-lab:defined')
      if (lab === current) return
      current = lab
      listener(lab)
    },
  })
  loadElement('swarm-lab').then(() => host.requestUpdate(), reportError)
}

/** Renders the class's lab in a host element, and attaches it to the class. */
export class ClassLabs {
  readonly #joined: JoinedClass
  readonly #synchronizer: LabSynchronizer
  readonly #t: () => Translator
  readonly #texts: LabTextsController
  #protocol: string | null = null
  #lab: SwarmLab | null = null

  constructor(host: LitElement & { readonly t: Translator }, joined: JoinedClass, synchronizer: LabSynchronizer) {
    this.#joined = joined
    this.#synchronizer = synchronizer
    this.#t = () => host.t
    this.#texts = new LabTextsController(host, () => ({ lab: synchronizer.liveLab, language: host.t.language }))
    watchLabIn(host, lab => {
      this.#lab = lab
      lab?.addEventListener('swarm-run', joined.changed)
      synchronizer.attach(lab && classLabOf(lab))
    })
  }

  get lab(): SwarmLab | null {
    return this.#lab
  }

  /** The texts of the live run's lab. */
  get texts(): LabTexts | null {
    return this.#texts.texts
  }

  get errorText(): string | null {
    const { error } = this.#synchronizer
    return error && this.#t()(errorMessages[error])
  }

  renderLab(options: Omit<LabElementOptions, 'isReady'>): TemplateResult | typeof nothing {
    const [{ lesson }, { showsSummary, isAwaitingRun, isLabReady }] = [this.#joined.session, this.#synchronizer]
    const isAwaiting = isAwaitingCode(lesson) || (isAwaitingRun && this.#protocol === null)
    if (lesson.shown === null || showsSummary || isAwaiting) this.#protocol = null
    else this.#protocol ??= protocolOf(lesson.shown)
    return this.#protocol === null
      ? nothing
      : renderLabElement(this.#protocol, lesson, { ...options, isReady: isLabReady })
  }

  /** A student's own node comes first, then the lab or the summary of the live run. */
  renderForStudent(): TemplateResult {
    const { room, session } = this.#joined
    const { texts: labTexts, errorText } = this
    const synchronizer = this.#synchronizer
    const t = this.#t()
    const [{ lesson, summary }, { run, liveLab }, shown] = [session, synchronizer, this.#lab?.session ?? null]
    const [isFree, role] = [mayUseLab(lesson, room.self), roleOf(lesson, room.self)]
    const hasRole = role !== null && lesson.shown !== null && (summary?.studentRoles ?? rolesIn(shown)).includes(role)
    const hasOwnNode = run?.cluster.ownNode != null && labTexts !== null
    const hasSummary = synchronizer.showsSummary && summary !== null && liveLab !== undefined && labTexts !== null
    if (hasOwnNode) void loadElement('swarm-own-node')
    const isAstray = run !== null && shown !== null && !shown.isLive && !synchronizer.showsSummary
    return html`${renderGroupName({ session, t })}
      ${hasRole ? html`<p class="news">${t(roleHintMessages[role])}</p>` : nothing}
      <p class="news" role="status">${this.#runStateText()}</p>
      ${errorText === null ? nothing : html`<p class="error" role="alert">${errorText}</p>`}
      ${isAstray ? html`<p class="news row">${t('You are viewing your own simulation.')} <button type="button" @click=${() => synchronizer.returnToLesson()}>${t('Back to the live run')}</button></p>` : nothing}
      ${this.#renderOwnCode()}
      <div class="followed">
        ${hasOwnNode ? keyed(run, html`<swarm-own-node .run=${run} .summary=${summary} .labTexts=${labTexts} .t=${t}></swarm-own-node>`) : nothing}
        ${this.renderLab({ isFree, hasPanels: isFree })}
        ${hasSummary ? renderRunSummary({ summary, self: room.self, lab: liveLab, labTexts, t }) : nothing}
      </div>`
  }

  #renderOwnCode(): unknown {
    const { run } = this.#synchronizer
    return this.#synchronizer.ownCode?.render({
      language: this.#t().language,
      nodes: run?.nodesOf(this.#joined.room.self).map(({ id }) => id) ?? [],
      restart: nodes => run?.cluster.restartOwnNodes(nodes),
    })
  }

  /** The state of the live run, as far as it concerns this student. */
  #runStateText(): string | typeof nothing {
    const [{ room, session }, { run }, t] = [this.#joined, this.#synchronizer, this.#t()]
    const { lesson, summary } = session
    if (lesson.shown?.type !== 'live') return nothing
    const hasCode = canRun(this.#synchronizer.ownCode?.status ?? 'missing')
    if (isAwaitingCode(lesson))
      return this.#synchronizer.ownCode?.status === 'ready'
        ? t('You are ready. Wait for the instructor to start the clusters.')
        : nothing
    const known = run?.cluster ?? summary
    if (known === null) return t('Joining the live run…')
    if (!known.hasQuorum) return lostQuorumText(known, t)
    if (isRecordingPaused(lesson)) return t('The instructor has paused the recording. The nodes keep running.')
    if (run?.ownNode?.status === 'paused') return t('Your node is paused. It handles no messages until it resumes.')
    const side = sideOf(lesson, room.self)
    if (side !== null) return t('The class is split by a network partition. You are on side {name}.', { name: side })
    if (known.nodes.some(({ peer }) => peer === room.self)) return nothing
    return hasCode
      ? t('This run started without your solution. You get a node when the instructor restarts it.')
      : t('This device has no node in the current run.')
  }
}
