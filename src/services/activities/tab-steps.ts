// The steps that every tour has in common: open a tab, close one, and reopen it. Each can be skipped.

import type { PeerId } from '../../engine/core/ids.ts'
import { canOpenWindow } from '../page/browser-tabs.ts'
import type { PageSwarm } from '../page/swarm.ts'
import type { SwarmMember } from '../page/swarm-members.ts'
import { windowTitle } from '../page/windows.ts'
import type { Notice } from './notices.ts'
import type { AnySession } from './session.ts'
import type { Experiment } from './tour.ts'

type Step = 'open' | 'close' | 'reopen' | 'done'

/** How many of the activity's own experiments come before each step, so that the visitor sees it at work in between. */
const experimentsBefore = { open: 1, close: 2, reopen: 1, done: Infinity }
/** A tab that takes longer has probably been blocked, or has refused to close. */
const tabTimeoutMs = 10_000

export class TabSteps {
  readonly #swarm: PageSwarm
  readonly #session: AnySession
  readonly #offered = new WeakSet<Experiment>()
  #step: Step = 'open'
  #experimentCount = 0
  /** The peer whose tab the tour has set out to close. */
  #closing: PeerId | null = null
  /** Once a step is offered, it stays until it is performed or skipped, even if the activity gets busy by itself. */
  #isOffering = false
  /** Asks the visitor for what the browser does not let the page do. */
  #request: Notice | null = null

  constructor(swarm: PageSwarm, session: AnySession) {
    this.#swarm = swarm
    this.#session = session
  }

  get notices(): Notice[] {
    return this.#request === null ? [] : [this.#request]
  }

  willRun(experiment: Experiment): void {
    if (!this.#offered.has(experiment)) this.#experimentCount++
  }

  /** Returns the activity's `own` suggestion, unless one of these steps is due. */
  suggest(own: Experiment, isBetweenRounds: boolean): Experiment {
    this.#followSwarm()
    const { canOpenTab, view, faults } = this.#swarm
    const isDisturbed = view.members.some(({ id, isOnline }) => !isOnline || (faults.active.sideOf(id) ?? 0) > 0)
    const isDue = this.#experimentCount >= experimentsBefore[this.#step] && (isBetweenRounds || this.#isOffering)
    const experiment = canOpenTab && isDue && !isDisturbed ? this.#experiment() : null
    this.#isOffering = experiment !== null && (this.#isOffering || own.run !== undefined)
    if (experiment === null) return own
    if (!this.#isOffering) return own.isProgress ? own : { label: experiment.label }
    const skip = { label: this.#session.t('Skip'), run: () => this.#goTo(this.#step === 'open' ? 'close' : 'done') }
    const offered = { ...experiment, alternatives: [...(experiment.alternatives ?? []), skip] }
    for (const one of [offered, ...offered.alternatives]) this.#offered.add(one)
    return offered
  }

  /** The own peers of this browser's other tabs. */
  get #otherTabs(): SwarmMember[] {
    return this.#swarm.view.members.filter(({ place, isStandIn }) => place === 'tab' && !isStandIn)
  }

  /** The visitor may do any of this without the tour. */
  #followSwarm(): void {
    const { lostPeers } = this.#swarm
    const closing = this.#closing
    if (this.#step === 'open' && this.#otherTabs.length > 0) this.#goTo('close')
    if (this.#step === 'close' && closing !== null && this.#otherTabs.every(({ id }) => id !== closing))
      this.#goTo('reopen')
    // A visitor who has closed a tab already needs no more steps. The windows can reopen it.
    if (this.#step === 'close' && lostPeers.length > 0) this.#goTo('done')
    if (this.#step === 'reopen' && this.#isOffering && lostPeers.every(({ id }) => id !== closing)) this.#goTo('done')
  }

  #goTo(step: Step): void {
    this.#step = step
    this.#experimentCount = 0
    this.#isOffering = false
    this.#request = null
  }

  #experiment(): Experiment | null {
    const swarm = this.#swarm
    const { t } = this.#session
    const opening = (open: () => void) => (signal: AbortSignal) => {
      open()
      const text = t('No tab has opened. Allow pop-ups for this site, or open this page in another tab yourself.')
      return this.#waitForStep(signal, text)
    }
    if (this.#step === 'open') {
      const asWindow = { label: t('As a window'), run: opening(() => swarm.openTab({ asWindow: true })) }
      return {
        label: t('Open a tab'),
        run: opening(() => swarm.openTab()),
        alternatives: canOpenWindow() ? [asWindow] : [],
      }
    }
    if (this.#step === 'close') return this.#closeExperiment()
    const lost = swarm.lostPeers.find(({ id }) => id === this.#closing)
    return lost ? { label: t('Reopen {name}', { name: lost.name }), run: opening(() => swarm.reopen(lost)) } : null
  }

  #closeExperiment(): Experiment | null {
    const swarm = this.#swarm
    const { t } = this.#session
    const { id, name, window } =
      this.#otherTabs.findLast(({ id }) => swarm.canCloseTabOf(id)) ?? this.#otherTabs[0] ?? {}
    if (id === undefined || name === undefined || !window) return null
    const tab = windowTitle(window, t)
    const text = t('Only you can close {tab}, where {name} runs. Close it, and then come back here.', { tab, name })
    const run = (signal: AbortSignal) => {
      this.#closing = id
      if (!swarm.canCloseTabOf(id)) return this.#ask(text)
      swarm.closeTabOf(id)
      return this.#waitForStep(signal, text)
    }
    return { label: t('Now close {tab}', { tab }), run }
  }

  async #waitForStep(signal: AbortSignal, request: string): Promise<void> {
    const step = this.#step
    const timeout = new AbortController()
    const timer = setTimeout(() => timeout.abort(), tabTimeoutMs)
    signal.addEventListener('abort', () => timeout.abort())
    const isDone = () => {
      this.#followSwarm()
      return this.#step !== step
    }
    await this.#session.waitFor(isDone, timeout.signal).catch(() => this.#ask(request))
    clearTimeout(timer)
  }

  /** A new key makes the request reappear after the visitor has dismissed it. */
  #ask(text: string): void {
    this.#request = { key: `${this.#request?.key ?? 'request'}+`, text }
  }
}
