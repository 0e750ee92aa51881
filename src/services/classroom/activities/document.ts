// The shared document in a class. A group writes one text, and a partition makes its two halves diverge and merge.

import type { DocumentSettings } from '../../activities/document/document-model.ts'
import { type DocumentReport, documentReport } from '../../activities/document/report.ts'
import { type DocumentPicture, DocumentSession } from '../../activities/document/session.ts'
import type { Scene } from '../../activities/scene.ts'
import { fromFirstSide } from './class-directory.ts'
import type { ClassHost } from './class-host.ts'

export class ClassDocumentSession extends DocumentSession {
  static readonly loadReportSchema = async () => documentReport

  declare protected readonly host: ClassHost

  /** Each run of an activity has a subroom of its own, so its text needs no instance. */
  protected override get modelSettings(): DocumentSettings {
    const { text } = this.settings
    return text === '' ? {} : { starterText: text }
  }

  protected override adapt(scene: Scene<DocumentReport>): Scene<DocumentReport> {
    return fromFirstSide(scene, this.host.lesson)
  }

  protected override captionOf(picture: DocumentPicture, scene: Scene<DocumentReport>): string {
    const { t } = scene
    const { history } = picture
    if (history?.phase === 'forked' && this.host.lesson.sides.length > 0)
      return t('Both sides keep editing, but neither sees the other’s edits until the partition heals.')
    if (history === null || (history.phase === 'line' && history.edit === null))
      return t('Each student’s device has its own replica of the text. No server holds it.')
    return super.captionOf(picture, scene)
  }
}
