// The session of the document activity, whose snapshots show how the replicas diverge and merge.

import { digest } from '../../../engine/core/state-digest.ts'
import { msg } from '../../../engine/core/text.ts'
import type { ModelOptions } from '../activity-model.ts'
import { ActionError, type ParametersOf, type ResultOf, SettingError } from '../definition.ts'
import type { Scene } from '../scene.ts'
import { type ActionHandlers, ActivitySession, type Roles } from '../session.ts'
import { captionOf } from './captions.ts'
import { documentActivity } from './definition.ts'
import type { DocumentModel, DocumentSettings } from './document-model.ts'
import { followHistory, type History, replayed } from './history.ts'
import type { DocumentReport } from './report.ts'
import {
  deletion,
  findWords,
  insertionAfter,
  insertionBefore,
  type Range,
  replacement,
  type Splice,
} from './word-edits.ts'

type Definition = typeof documentActivity
type Replica = ResultOf<Definition, 'read'>

export interface DocumentPicture {
  /** As far as the replay has got. Null until a report has arrived. */
  readonly history: History | null
  /** Whether the replay is still behind the replicas. */
  readonly isMoving: boolean
}

export class DocumentSession extends ActivitySession<Definition, DocumentModel, DocumentReport, DocumentPicture> {
  readonly definition = documentActivity
  protected readonly actions: ActionHandlers<Definition, DocumentModel> = {
    insert: (model, parameters) => this.#edit(model, this.#insertion(model, parameters)),
    delete: (model, { text }) => this.#edit(model, deletion(model.text, this.#find(model, 'text', text))),
    replace: (model, { text, with: words }) =>
      this.#edit(model, replacement(model.text, this.#find(model, 'text', text), wordsIn('with', words))),
    read: model => this.#read(model),
    restoreStarterText: model => {
      model.restoreStarterText()
      return this.#deliver(model)
    },
  }

  #latest: History | null = null

  /** The replicas must also have caught up with each other, so that an action after `heal` sees the merged text. */
  override get isReady(): boolean {
    const hasCaughtUp = (model: DocumentModel) =>
      this.#neighborsOf(model).every(({ report }) => report.current.digest === model.report.current.digest)
    return this.isSettled && [...this.models.values()].every(hasCaughtUp)
  }

  /** Each starter text is a document of its own, even if several share a swarm. */
  protected get modelSettings(): DocumentSettings {
    const { text } = this.settings
    return text === '' ? {} : { starterText: text, instance: `document ${digest(text)}` }
  }

  protected async openModel(options: ModelOptions): Promise<DocumentModel> {
    const { DocumentModel } = await import('./document-model.ts')
    options.signal.throwIfAborted()
    return await DocumentModel.open(options, this.modelSettings)
  }

  protected advance(scene: Scene<DocumentReport>): DocumentPicture {
    this.#latest = followHistory(scene, this.#latest, this.replay)
    const history = this.#latest && replayed(this.#latest, this.replay)
    return { history, isMoving: history !== this.#latest }
  }

  protected captionOf({ history }: DocumentPicture, scene: Scene<DocumentReport>): string {
    return history === null ? '' : captionOf(history, scene, id => this.host.faults?.active.isCrashed(id) ?? false)
  }

  protected override rolesIn(_picture: DocumentPicture, { peers }: Scene<DocumentReport>): Roles<Definition> {
    return {
      connected: peers.members.filter(({ isOnline }) => isOnline).map(({ id }) => id),
      separated: peers.members.filter(({ isOnline }) => !isOnline).map(({ id }) => id),
    }
  }

  protected override announceNews(_picture: DocumentPicture, { peers }: Scene<DocumentReport>): void {
    const history = this.#latest // The next edit may come before the replay has got to the merge.
    if (history?.phase !== 'merged') return
    const returned = history.branches.flatMap(({ ids }) => ids).map(id => peers.nameOf(id))
    const { current } = history.witness.report
    // A report holds only an excerpt, so the event waits until a replica here has the text.
    const merged = [...this.models.values()].find(({ report }) => report.current.digest === current.digest)
    if (merged === undefined && this.models.size > 0) return
    const text = merged?.text ?? current.runs.map(run => run.text).join('')
    this.announce('merge', current.digest, { peers: returned, text })
  }

  #insertion(model: DocumentModel, { text, after, before }: ParametersOf<Definition, 'insert'>): Splice {
    const words = wordsIn('text', text)
    if (after !== '' && before !== '') throw new SettingError(msg('Give either “after” or “before”, but not both.'))
    if (before !== '') return insertionBefore(model.text, this.#find(model, 'before', before), words)
    const place = after === '' ? { end: model.text.length } : this.#find(model, 'after', after)
    return insertionAfter(model.text, place, words)
  }

  #find(model: DocumentModel, parameter: string, given: string): Range {
    const words = wordsIn(parameter, given)
    const range = findWords(model.text, words)
    if (range !== null) return range
    throw new ActionError(msg('{name}’s replica does not contain “{words}”.', { name: this.#read(model).peer, words }))
  }

  #read({ self, text }: DocumentModel): Replica {
    return { peer: this.snapshot?.scene.peers.nameOf(self) ?? '', text }
  }

  #edit(model: DocumentModel, splice: Splice): Promise<Replica> {
    model.splice(splice)
    return this.#deliver(model)
  }

  /** Waits until the neighbors have the latest edit, so that the next action can refer to it. */
  async #deliver(model: DocumentModel): Promise<Replica> {
    const replica = this.#read(model)
    const { editCount } = model.report.current
    const isDelivered = () => this.#neighborsOf(model).every(({ report }) => report.current.editCount >= editCount)
    if (!isDelivered()) await this.waitFor(isDelivered)
    return replica
  }

  /** The replicas here that a working link leads to. An author slows a link to make edits concurrent, so nothing waits for that one. */
  #neighborsOf(model: DocumentModel): DocumentModel[] {
    const { models } = this
    const peer = [...models.keys()].find(({ id }) => id === model.self)
    return (peer === undefined ? [] : this.reachableFrom(peer)).flatMap(other => {
      const impairment = this.host.faults?.active.impairmentOf(model.self, other.id)
      return impairment?.highMs || impairment?.lossPerMille ? [] : (models.get(other) ?? [])
    })
  }
}

function wordsIn(name: string, given: string): string {
  if (given.trim() === '') throw new SettingError(msg('“{name}” must not be empty.', { name }))
  return given.trim()
}
