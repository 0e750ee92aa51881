// Script of the classroom page. `?protocol=raft&scenario=two-leaders` names the lab with which a lecturer begins. On a static
// host, `?meet=anywhere` lets the devices find each other through public servers.

import '../src/elements/autoloader.ts'
import { usesServers } from '../src/elements/room/room-from-attributes.ts'
import { runAttributes } from './lab-url-parameters.ts'
import { applyPageLanguage, language } from './page-language.ts'

applyPageLanguage()
const url = new URL(location.href)
for (const name of [...runAttributes, 'meet']) {
  const value = url.searchParams.get(name)
  if (value !== null) document.querySelector('swarm-classroom')!.setAttribute(name, value)
}
document.querySelector<HTMLAnchorElement>('#preparation')!.href = `./course/${language}/lesson-preparation.html`

void usesServers({ relays: null, meet: url.searchParams.get('meet') ?? '' }).then(hasServers => {
  const notice = document.querySelector<HTMLElement>('#without-relay')!
  url.searchParams.set('meet', 'anywhere')
  notice.querySelector('a')!.href = url.href
  notice.hidden = hasServers
})
