// Adds what every example has around its own UI: a toolbar for inviting peers, a footer and an error screen.

import { type Room, RoomLinkError } from 'tabswarm'
import { renderSVG } from 'uqr'
import { copyableText, element, showDialog } from './dialogs.ts'
import { newRoomLink, showFooter } from './footer.ts'
import { text } from './messages.ts'
import { hasRelay, invitationLink, mayUsePublicServers, rename, setLinkField } from './room.ts'

export function startExample(main: () => Promise<void>): void {
  showFooter()
  main().catch(showError)
}

export function showError(error: unknown): void {
  const summary = element('p', {}, error instanceof RoomLinkError ? text.badLink : text.failed)
  const detail = element('p', { className: 'quiet', lang: 'en' }, error instanceof Error ? error.message : `${error}`)
  const alert = element('div', { className: 'notice bad', role: 'alert' }, summary, detail, newRoomLink())
  document.querySelector('main')!.replaceChildren(alert)
}

/** Call this once the page's link is complete. */
export function showToolbar(room: Room): void {
  const name = element('input', { value: room.name, maxLength: 20, size: 10, autocomplete: 'off' })
  name.oninput = () => rename(room, name.value)
  const count = element('span', { className: 'quiet', role: 'status' })
  const countPeers = () => {
    const silent = [...room.peers.values()].filter(peer => !peer.isReachable).length
    const summary = text.peers(room.peers.size + 1) + (silent > 0 ? ` (${text.reconnecting(silent)})` : '')
    if (count.textContent !== summary) count.textContent = summary
  }
  room.subscribe(countPeers)
  countPeers()

  document
    .querySelector('#toolbar')!
    .replaceChildren(
      element('a', { className: 'button primary', href: location.href, target: '_blank' }, text.openTab),
      element('button', { onclick: () => invite(room) }, text.invite),
      element('label', {}, text.yourName, name),
      count,
    )
}

async function invite(room: Room): Promise<void> {
  // On a static host, other devices can only find us through public servers.
  if (!hasRelay(room) && room.address?.meet === undefined) {
    if (!(await mayUsePublicServers())) return
    setLinkField('meet', 'anywhere')
    await room.addServers({ meet: 'anywhere' })
  }
  const { href, hostname } = invitationLink(room)
  const isLocal = /^(localhost$|127\.|\[::1\])/.test(hostname)
  const content = [element('p', {}, isLocal ? text.localLink : text.scan), copyableText(href)]
  // A QR code only holds so much, and is of no use for a link that works on this computer alone.
  if (!isLocal && href.length < 1000) {
    const src = `data:image/svg+xml,${encodeURIComponent(renderSVG(href, { border: 3 }))}`
    content.unshift(element('img', { src, alt: text.qrCode }))
  }
  await showDialog(text.invite, content, [element('button', {}, text.close)])
}
