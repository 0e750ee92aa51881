// Notes has replaced the notes example. The example's links lead to the same room there, by way of the old Documents page.

import { siteOfPage } from '../../src/network/discovery/site.ts'
import { linkFields } from '../../src/network/room/link.ts'

// On a static host, a link leaves out its site, which is the page's folder. The next page is in another folder.
const fields = linkFields(location.href)
const site = fields.has('room') && !fields.has('site') ? `&site=${encodeURIComponent(siteOfPage())}` : ''
location.replace(`../../documents.html${location.search}${location.hash}${site}`)
