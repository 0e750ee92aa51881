// Sample documents for a first visit of the documents page, which one click removes. Never for a document of a room: it may
// have content that has not arrived yet.

import type { Doc } from 'yjs'
import { chosenName } from '../../src/services/page/person.ts'
import { loadPageTranslator } from '../shared/page-language.ts'

export function showSampleDocuments(): void {
  document.body.addEventListener('swarm-document-opened', ({ target, detail }) => {
    if (detail.room === null && chosenName() === '') void showSample(target as HTMLElement, detail.document.doc)
  })
}

async function showSample(element: HTMLElement, doc: Doc): Promise<void> {
  const { clearSample, fillNewDocument, isUntouchedSample } = await import('./sample-content.ts')
  fillNewDocument(doc, element.localName === 'swarm-board' ? 'board' : 'text', await loadPageTranslator())
  const notice = element.parentElement?.querySelector<HTMLElement>('.sample')
  if (!notice) return
  const update = () => void (notice.hidden = !isUntouchedSample(doc))
  doc.on('update', update)
  update()
  notice.querySelector('button')!.onclick = () => clearSample(doc)
}
