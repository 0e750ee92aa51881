// Script of the documents page: joins the room in its link, and shows a text with an owner if the URL names one.

import '../../src/elements/autoloader.ts'
import { linkFields } from '../../src/network/room/link.ts'
import { applyPageLanguage } from '../shared/page-language.ts'
import { upgradePageUrl } from '../shared/page-url.ts'
import { showOwnedDocument } from './owned-document.ts'
import { setUpRoomForm } from './room-form.ts'
import { showSampleDocuments } from './sample-documents.ts'

upgradePageUrl()
// Another link, or the Back button, changes only the fragment. It may name another room or carry other permissions.
const fields = linkFields(location.href)
addEventListener('hashchange', () => {
  if (`${linkFields(location.href)}` === `${fields}`) return
  scrollTo(0, 0) // A reload would keep the position, although these are other documents.
  location.reload()
})

applyPageLanguage()
showSampleDocuments()
showOwnedDocument(document.querySelector('.notice')!)

const room = fields.get('room')
setUpRoomForm(document.querySelector('form.room')!, room ?? '')
if (room !== null)
  for (const element of document.querySelectorAll('swarm-editor, swarm-board')) element.setAttribute('room', room)
