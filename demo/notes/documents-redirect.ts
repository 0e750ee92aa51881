// Notes has replaced the Documents page. A link to one of that page's rooms opens the same documents there.

import { linkFields, withLinkFields } from '../../src/network/room/link.ts'
import { convertOldLink } from '../../src/services/page/old-links.ts'

const url = convertOldLink(location.href)
const fields = linkFields(url.href)
const owner = url.searchParams.get('owner')
url.searchParams.delete('owner')
if (fields.has('room')) fields.set('document', owner === null ? 'notes' : 'notice')
if (fields.has('room') && owner !== null) fields.set('key', owner)
location.replace(withLinkFields(new URL(`./notes.html${url.search}`, url), fields))
