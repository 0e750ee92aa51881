// How a link came about, step by step, from the timestamps that its dialer recorded.

import { html, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import type { LinkFacts } from '../../services/inspector/link-facts.ts'
import type { NetworkLink } from '../../services/inspector/source.ts'
import { shortId, shortRoute, type View } from './view.ts'

interface Step {
  readonly title: string
  readonly detail: string
  /** Null if the browser did not report the step. */
  readonly atMs: number | null
}

/** Such as "host to host, UDP". */
export function pathText({ candidateTypes, protocol }: LinkFacts, t: Translator): string {
  const pair = candidateTypes && t('{local} to {remote}', { local: candidateTypes[0], remote: candidateTypes[1] })
  return [pair, protocol].filter(Boolean).join(', ')
}

/** Null unless this page has timed the link. */
export function renderTimeline(view: View, { a, b }: NetworkLink): TemplateResult | null {
  const { t, inspection, nameOf } = view
  const end = inspection.localEndOf(a, b)
  const link = end?.room.linkTo(end.peer)
  if (!end || !link?.setup) return null
  const { signaling, foundMs, openedMs, webRtc } = link.setup
  const name = nameOf(end.peer)
  const facts = inspection.factsOf(a, b)
  const finder = signalingName(signaling, t)
  const opening: Step[] = webRtc
    ? [
        {
          title: t('Exchanged a signed offer and answer'),
          detail: `SDP, ${webRtc.descriptionBytes} B`,
          atMs: webRtc.describedMs,
        },
        {
          title: t('Found a path'),
          detail: ['ICE', pathText(facts, t)].filter(Boolean).join(': '),
          atMs: webRtc.pathFoundMs,
        },
        { title: t('Opened an encrypted channel'), detail: t('DTLS and SCTP'), atMs: openedMs },
      ]
    : [{ title: t('Opened a tunnel'), detail: finder, atMs: openedMs }]
  const steps: Step[] = [
    { title: t('Found {name}', { name }), detail: finder, atMs: foundMs },
    ...opening,
    {
      title: t('Verified {name}’s identity', { name }),
      detail: `${webRtc ? 'libp2p' : 'Noise,'} ${shortId(end.peer)}`,
      atMs: link.verifiedMs,
    },
  ]
  const percentAt = (atMs: number) => (100 * (atMs - foundMs)) / Math.max(1, link.verifiedMs - foundMs)
  let previousMs = foundMs
  const renderStep = ({ title, detail, atMs }: Step) => {
    if (atMs === null) return nothing
    // The answer can leave after ICE has already found a path.
    const startMs = Math.min(previousMs, atMs)
    previousMs = atMs
    return html`<li><div><b>${title}</b><span class="quiet">${detail}</span></div>
      <div class="track" .style=${`--from: ${percentAt(startMs)}; --to: ${percentAt(atMs)}`}><i></i><span>${Math.round(atMs - foundMs)} ms</span></div></li>`
  }
  return html`<section class="timeline ${view.hueOf(end.peer)}" part="timeline">
    <div class="heading">
      <h3 tabindex="-1">${t('How {name} connected to {other}', { name, other: nameOf(end.room.self) })}</h3>
      <button type="button" @click=${() => view.select({ type: 'link', a, b }, true)}>${t('Back to the map')}</button>
    </div>
    <ol>${steps.map(renderStep)}</ol>
  </section>`
}

function signalingName(signaling: string, t: Translator): string {
  if (signaling === 'relay') return t('Relay')
  if (signaling === 'invitation') return t('Invitation')
  return signaling === 'nostr' ? 'Nostr' : shortRoute(signaling, t)
}
