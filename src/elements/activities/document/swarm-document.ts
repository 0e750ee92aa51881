// The <swarm-document> element. Its experiments fork the text, edit both sides at the same position, and merge them.

import { html } from 'lit'
import type { ModelOptions } from '../../../services/activities/activity-model.ts'
import type { DocumentModel } from '../../../services/activities/document/document-model.ts'
import type { DocumentReport } from '../../../services/activities/document/report.ts'
import { words } from '../../../services/activities/document/words.ts'
import type { LocalPeer } from '../../../services/page/swarm-members.ts'
import { ActivityElement } from '../frame/activity-element.ts'
import type { Experiment } from '../frame/experiments.ts'
import { Replay } from '../frame/replay.ts'
import type { Card, CardContext, Content, Size } from '../frame/scene.ts'
import { captionOf } from './captions.ts'
import { cardStyles, renderCard, renderInternals } from './card.ts'
import { baseOf, followHistory, type History, replayed, type Step } from './history.ts'
import { overviewStyles, renderOverview } from './overview.ts'

/**
 * A text that every peer in the swarm can edit, even while it is offline. It shows how the replicas diverge and merge.
 *
 * @tag swarm-document
 * @csspart caption
 * @csspart card
 * @csspart frame
 * @csspart menu
 * @csspart next
 * @csspart overview
 * @csspart panel
 * @csspart status
 * @csspart text
 */
export class SwarmDocument extends ActivityElement<DocumentModel, DocumentReport> {
  static override readonly styles = [ActivityElement.styles, overviewStyles, cardStyles]

  protected readonly kind = 'document'
  protected readonly lab = 'crdt'
  protected override readonly terms = ['replica', 'crdt', 'concurrent', 'tombstone', 'converge']
  readonly #replay = new Replay<Step>(() => this.requestUpdate())
  #history: History | null = null

  protected titleText(): string {
    return this.t('Shared document')
  }

  protected async openModel(options: ModelOptions): Promise<DocumentModel> {
    const { DocumentModel } = await import('../../../services/activities/document/document-model.ts')
    options.signal.throwIfAborted()
    return new DocumentModel(options)
  }

  protected override sceneChanged(): void {
    this.#history = followHistory(this.scene, this.#history, this.#replay)
  }

  protected renderOverview(size: Size): Content {
    return renderOverview(this.scene, size, this.#replay)
  }

  protected renderCard(model: DocumentModel, context: CardContext): Card {
    return renderCard(model, context)
  }

  protected override renderMenu(): Content {
    const { t } = this
    const selectedModel = () => this.selected && this.models.get(this.selected)
    const title = t('Inside this replica')
    const render = () => {
      const model = selectedModel()
      return model === undefined ? '' : renderInternals(model, this.scene)
    }
    return html`<button type="button" @click=${() => this.showPanel({ title, render })}>${title}</button>
      <button type="button" @click=${() => selectedModel()?.restoreStarterText()}>${t('Restore the starter text')}</button>`
  }

  protected caption(): string {
    return this.#history === null ? '' : captionOf(replayed(this.#history, this.#replay), this.scene)
  }

  protected nextExperiment(): Experiment {
    const { label, run } = this.#suggestion()
    return { label, run: this.isSettled && !this.#replay.isPlaying ? run : undefined }
  }

  #suggestion(): Experiment {
    const { t } = this
    const local = [...this.models.keys()]
    if (local.some(({ isOnline }) => !isOnline)) return this.#suggestionWhileForked(local)
    const [visitor, other] = local as [LocalPeer, ...LocalPeer[]]
    const { edit, stored } = this.models.get(visitor)!.report
    if (edit === null && stored.count === 1) return { label: t('Type a word'), run: () => this.#edit(visitor) }
    const run = (signal: AbortSignal) => this.#fork(signal)
    const phase = this.#history?.phase
    if (phase === 'merging' || phase === 'merged') return { label: t('Try another conflict'), run }
    if (other === undefined && this.swarm!.canAddPeer) return { label: t('Take a new peer offline'), run }
    return { label: this.presenceExperiment(other ?? visitor, false).label, run }
  }

  #suggestionWhileForked(local: readonly LocalPeer[]): Experiment {
    const { t } = this
    const online = local.find(({ isOnline }) => isOnline)
    const away = local.filter(({ isOnline }) => !isOnline)
    const offline = away[0]!
    const labelFor = ({ name, isVisitor }: LocalPeer) =>
      isVisitor ? t('Edit your replica') : t('Edit {name}’s replica', { name })
    const base = baseOf(this.models.get(offline)!.report)
    const trunk = online && this.models.get(online)!.report
    // Right after a conflict between two inserts, both sides replace the same word instead.
    if (trunk?.current.digest === base.digest)
      return { label: labelFor(online!), run: () => this.#edit(online!, offline, trunk.tie.length > 0) }
    if (!away.some(peer => this.models.get(peer)!.hasOfflineEdits))
      return { label: labelFor(offline), run: () => this.#edit(offline, online, true) }
    return { label: this.reconnectExperiment(away).label, run: signal => this.#merge(away, signal) }
  }

  /** Editing both sides takes two peers. If the page cannot run a second one, the visitor goes offline. */
  async #fork(signal: AbortSignal): Promise<void> {
    await this.growTo(2, signal)
    const [visitor, other = visitor] = this.models.keys()
    await this.#waitUntilInSync(signal)
    this.swarm!.setOnline(other!, false)
  }

  /** Inserts a new word as `peer`, where `rival` has made an insert that `peer` has not seen. */
  #edit(peer: LocalPeer, rival?: LocalPeer, replaces = false): void {
    const model = this.models.get(peer)!
    const texts = [...this.models.values()].map(({ text }) => text)
    const unused = words.find(word => !texts.some(text => text.includes(word)))
    const place = (rival && this.models.get(rival)?.placeOfInsertMissingFrom(model.stateVector)) ?? null
    model.insertWord(unused ?? words[model.report.current.editCount % words.length]!, { place, replaces })
    this.select(peer)
  }

  async #merge(away: readonly LocalPeer[], signal: AbortSignal): Promise<void> {
    for (const peer of away) this.swarm!.setOnline(peer, true)
    await this.#waitUntilInSync(signal)
    this.select(this.swarm!.peers[0]!)
  }

  #waitUntilInSync(signal: AbortSignal): Promise<void> {
    const digests = () => new Set([...this.models.values()].map(({ report }) => report.current.digest))
    return this.waitFor(() => this.isSettled && digests().size === 1, signal)
  }
}
