// The session of the document activity, whose snapshots show how the replicas diverge and merge.

import type { ModelOptions } from '../activity-model.ts'
import type { Scene } from '../scene.ts'
import { type ActionHandlers, ActivitySession } from '../session.ts'
import { captionOf } from './captions.ts'
import { documentActivity } from './definition.ts'
import type { DocumentModel } from './document-model.ts'
import { followHistory, type History, replayed } from './history.ts'
import type { DocumentReport } from './report.ts'

type Definition = typeof documentActivity

export interface DocumentPicture {
  /** As far as the replay has got. Null until a report has arrived. */
  readonly history: History | null
  /** Whether the replay is still behind the replicas. */
  readonly isMoving: boolean
}

export class DocumentSession extends ActivitySession<Definition, DocumentModel, DocumentReport, DocumentPicture> {
  readonly definition = documentActivity
  protected readonly actions: ActionHandlers<Definition, DocumentModel> = {
    insert: (model, { text }) => model.insertWord(text),
    restoreStarterText: model => model.restoreStarterText(),
  }

  #latest: History | null = null

  protected async openModel(options: ModelOptions): Promise<DocumentModel> {
    const { DocumentModel } = await import('./document-model.ts')
    options.signal.throwIfAborted()
    const { text } = this.settings
    return await DocumentModel.open(options, text === '' ? {} : { starterText: text })
  }

  protected advance(scene: Scene<DocumentReport>): DocumentPicture {
    this.#latest = followHistory(scene, this.#latest, this.replay)
    const history = this.#latest && replayed(this.#latest, this.replay)
    return { history, isMoving: history !== this.#latest }
  }

  protected captionOf({ history }: DocumentPicture, scene: Scene<DocumentReport>): string {
    return history === null ? '' : captionOf(history, scene)
  }

  protected override announceNews(_picture: DocumentPicture, { peers }: Scene<DocumentReport>): void {
    const history = this.#latest // The next edit may come before the replay has got to the merge.
    if (history?.phase !== 'merged') return
    const returned = history.branches.flatMap(({ ids }) => ids).map(id => peers.nameOf(id))
    this.announce('merge', history.witness.report.current.digest, { peers: returned })
  }
}
