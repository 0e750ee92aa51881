// Gives an element the swarm that its attributes ask for once it is needed, and updates the element when that swarm changes.

import type { LitElement, ReactiveController } from 'lit'
import { digest } from '../../../engine/core/state-digest.ts'
import { deepEqual } from '../../../engine/core/state-value.ts'
import type { Text } from '../../../engine/core/text.ts'
import { randomId } from '../../../network/base/identity/random-id.ts'
import type { RoomWithServices } from '../../../services/join-room.ts'
import { joinGroupOfOpener, tabGroup } from '../../../services/page/browser-tabs.ts'
import { isReturnVisit, onPageLinkChange, pageLinkFields } from '../../../services/page/page-link.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { animalsIn } from '../../shared/animal-names.ts'
import type { LocalizeController } from '../../shared/localize-controller.ts'
import { slideSelector } from '../../shared/surroundings.ts'
import {
  acquireSwarm,
  discardSwarm,
  isLinkedTo,
  problemWithPeers,
  type SwarmRequest,
  settingOf,
  sharedRequest,
  siteSwarm,
  swarmCode,
} from './requested-swarm.ts'

type Host = LitElement & {
  /** An inspector's is a room object, which does not count. */
  readonly room: unknown
  readonly swarm: string
  readonly joinedRoom?: RoomWithServices | null
  /** Replaces the element's own attributes. */
  readonly request?: SwarmRequest | null
  readonly compact?: boolean
  /** A challenge needs no swarm. One that is already running stays, for the visitor's other tabs. */
  readonly challenge?: boolean
}

export interface PageSwarmOptions {
  /** Runs at once on every change, which matters for work that must not wait for the next render. */
  changed?(): void
  /** The settings that the author has chosen. Any of them gives the element a swarm of its own. */
  settings?(): readonly unknown[]
}

/** Peers take a second or two to connect, so they start before the reader gets to them. */
const nearMargin = '400px'

const roomNameOf = ({ room }: Host): string => (typeof room === 'string' ? room : '')

const connected = new Set<PageSwarmController>()
let scrolledTo = ''

export class PageSwarmController implements ReactiveController {
  static #nearby: IntersectionObserver | undefined
  swarm: PageSwarm | null = null
  request = siteSwarm
  /** What is wrong with the `peers` attribute. */
  problem: Text | null = null
  readonly #host: Host
  readonly #language: LocalizeController
  readonly #options: PageSwarmOptions
  #error: unknown = null
  #isAwake = false
  /** What `request` was derived from. Null if it has to be derived again. */
  #attributes: readonly unknown[] | null = null
  /** The element's first setup, if it has had one. A script that changes a live setting later must not restart the peers. */
  #setup = ''
  #figureName = randomId()
  #opened: RoomWithServices | SwarmRequest | null = null
  #connection = new AbortController()
  #inDocument = new AbortController()

  constructor(host: Host, language: LocalizeController, options: PageSwarmOptions = {}) {
    this.#host = host
    this.#language = language
    this.#options = options
    host.addController(this)
  }

  /** Elements start in the page's order, because the first of two copies of an activity gets to run it. */
  static #wakeNearby(entries: readonly IntersectionObserverEntry[]): void {
    const near = entries.filter(({ isIntersecting }) => isIntersecting).map(({ target }) => target)
    for (const controller of connected) if (near.includes(controller.#host)) controller.wake()
  }

  get error(): unknown {
    return this.#error ?? this.swarm?.error ?? null
  }

  /** Whether the element has come near the viewport, or is needed wherever it is. */
  get isAwake(): boolean {
    return this.#isAwake
  }

  /** Starts the swarm wherever the element is. */
  wake(): void {
    PageSwarmController.#nearby?.unobserve(this.#host)
    if (this.#isAwake) return
    this.#isAwake = true
    this.#host.requestUpdate()
  }

  /**
   * Replaces the swarm with a new one, and returns true. If its state belongs to others too, because it is the site's swarm, a
   * room, or has peers in other tabs or on other devices, this only removes the injected faults.
   */
  reset(): boolean {
    const { swarm, request } = this
    const isOnlyHere =
      swarm === null ||
      (swarm.pageRoom?.isOwn === true && swarm.view.members.every(({ id }) => swarm.peers.some(peer => peer.id === id)))
    if (request.scope === 'figure') this.#figureName = randomId()
    else if (request.scope === 'page' && isOnlyHere && !isLinkedTo(request)) discardSwarm(request)
    else {
      swarm?.faults.clear()
      return false
    }
    for (const other of connected) if (deepEqual(other.request, request)) other.#reopen()
    return true
  }

  hostConnected(): void {
    connected.add(this)
    this.#inDocument = new AbortController()
    onPageLinkChange(() => this.request.scope === 'figure' || this.#reopen(), this.#inDocument.signal)
    PageSwarmController.#nearby ??= new IntersectionObserver(PageSwarmController.#wakeNearby, {
      rootMargin: nearMargin,
      scrollMargin: nearMargin,
    })
    if (!this.#isAwake) PageSwarmController.#nearby.observe(this.#host)
    this.#host.requestUpdate()
  }

  hostUpdate(): void {
    const host = this.#host
    if (!host.isConnected) return
    this.#followAttributes()
    if (host.joinedRoom || host.getAttribute('loading') === 'eager') this.wake()
    const wanted = host.joinedRoom ?? this.request
    if (!this.#isAwake || wanted === this.#opened || host.challenge) return
    this.#close()
    this.#opened = wanted
    this.#connection = new AbortController()
    void this.#acquire(wanted, this.#connection.signal)
  }

  hostDisconnected(): void {
    connected.delete(this)
    this.#inDocument.abort()
    PageSwarmController.#nearby?.unobserve(this.#host)
    this.#reopen()
  }

  #reopen(): void {
    this.#attributes = null
    this.#close()
  }

  #close(): void {
    this.swarm = this.#opened = this.#error = null
    this.#changed()
    this.#connection.abort()
  }

  readonly #changed = (): void => {
    this.#options.changed?.()
    this.#host.requestUpdate()
  }

  #followAttributes(): void {
    const host = this.#host
    const own = ['peers', 'relays', 'meet'].map(name => settingOf(host, name))
    const settings = this.#options.settings?.() ?? []
    if (own.some(Boolean) || settings.length > 0) this.#setup ||= digest([host.localName, own, settings])
    const shared = [roomNameOf(host), host.swarm, ...own]
    const attributes = [...shared, this.#setup, host.compact ?? false, host.request ?? null]
    if (deepEqual(attributes, this.#attributes)) return
    this.#attributes = attributes
    const previous = this.request
    const request = this.#requestNow()
    const problem = problemWithPeers(settingOf(host, 'peers'), request)
    if (problem !== null && !deepEqual(problem, this.problem)) void this.#report(problem)
    this.problem = problem
    if (!deepEqual(request, previous)) {
      this.request = request
      // This element may decide the peers of a swarm that it shares, or may have until now.
      for (const other of connected)
        if (other !== this && other.request.name !== '' && [request.name, previous.name].includes(other.request.name)) {
          other.#attributes = null
          other.#host.requestUpdate()
        }
    }
    this.#wakeIfExpected()
  }

  async #report(problem: Text): Promise<void> {
    const [{ dispatchError }] = await Promise.all([import('../../shared/author-errors.ts'), this.#language.loaded])
    dispatchError(this.#host, this.#language.t(problem))
  }

  #requestNow(): SwarmRequest {
    const host = this.#host
    if (host.request) return host.request
    if (roomNameOf(host) !== '') return sharedRequest(host, 'room', roomNameOf(host))
    if (settingOf(host, 'swarm') !== '') return sharedRequest(host, 'swarm', settingOf(host, 'swarm'))
    const peers = settingOf(host, 'peers')
    if (host.compact) return { ...siteSwarm, scope: 'figure', name: this.#figureName, peers }
    if (this.#setup === '') return siteSwarm
    const servers = { relays: settingOf(host, 'relays'), meet: settingOf(host, 'meet') }
    return { scope: 'page', name: host.id || this.#setup, setup: this.#setup, peers, ...servers }
  }

  /** Other peers are waiting for a tab that was opened for this swarm, even if it is hidden. A presenter cannot wait either. */
  #wakeIfExpected(): void {
    const { request } = this
    const isOnSlide = this.#host.closest(slideSelector) !== null
    const isLinked = isLinkedTo(request)
    if (request.scope === 'site' && window === top) joinGroupOfOpener()
    const isOpenedTab = request.scope === 'site' && tabGroup()?.isLeader === false && !pageLinkFields().has('swarm')
    if (isOnSlide || isLinked || isOpenedTab) this.wake()
    if (!isLinked || isOnSlide || request.scope !== 'page' || scrolledTo === request.name || isReturnVisit()) return
    scrolledTo = request.name
    void this.#host.updateComplete.then(() => this.#host.scrollIntoView({ block: 'nearest' }))
  }

  async #acquire(wanted: RoomWithServices | SwarmRequest, signal: AbortSignal): Promise<void> {
    try {
      void import('../../../services/join-room.ts').catch(() => {}) // This only starts the download. Joining reports errors.
      const [{ acquireSwarmOfRoom }] = await Promise.all([swarmCode.load(), this.#language.loaded])
      if (signal.aborted) return
      const { t } = this.#language
      const { value: swarm, release } = await ('scope' in wanted
        ? acquireSwarm(wanted, t)
        : acquireSwarmOfRoom(wanted, animalsIn(t)))
      if (signal.aborted) return release()
      signal.addEventListener('abort', swarm.subscribe(this.#changed))
      signal.addEventListener('abort', release)
      this.swarm = swarm
    } catch (error) {
      if (signal.aborted) return
      console.error(error)
      this.#error = error
    }
    this.#changed()
  }
}
