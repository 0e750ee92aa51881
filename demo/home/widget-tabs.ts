// The tabs that switch between the swarm widgets. A widget starts when it is first selected, here or in any other tab
// of the swarm, and keeps running afterward, because the other members depend on this page's peers.

import { html, render } from 'lit'
import { acquireSwarm } from '../../src/elements/activities/frame/page-swarm-controller.ts'
import { msg } from '../../src/engine/core/text.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { splitFragment, withLinkFields } from '../../src/network/room/link.ts'
import { onPageLinkChange } from '../../src/services/page/page-link.ts'
import { language } from '../shared/page-language.ts'

interface Widget {
  readonly title: ReturnType<typeof msg>
  /** The lab that explains the widget's protocol. */
  readonly lab: string
}

/** The key is the widget's `kind`, and its tag is `swarm-KIND`. */
const widgets: Readonly<Record<string, Widget>> = {
  gossip: { title: msg('Gossip'), lab: 'gossip' },
  dht: { title: msg('DHT lookup'), lab: 'kademlia' },
  document: { title: msg('Shared document'), lab: 'crdt' },
  'proof-of-work': { title: msg('Proof of work'), lab: 'proof-of-work' },
  'proof-of-stake': { title: msg('Proof of stake'), lab: 'proof-of-stake' },
  vote: { title: msg('Byzantine vote'), lab: 'pbft' },
}

const kinds = Object.keys(widgets)

export async function showWidgetTabs(container: HTMLElement, t: Translator): Promise<void> {
  const started = new Set<string>()
  let selected = kinds[0]!
  let voteNotice = ''
  let title = ''

  const select = (kind: string) => {
    // "Open another tab" and invitations show the same widget.
    const url = withLinkFields(new URL(`#${kind}`, location.href), splitFragment(location.href).fields)
    history.replaceState(history.state, '', url)
    followHash()
  }
  const followHash = () => {
    const { route } = splitFragment(location.href)
    if (kinds.includes(route)) selected = route
    start(selected)
    render(kinds.map(renderTab), tabList)
    for (const panel of container.querySelectorAll<HTMLElement>('[role="tabpanel"]'))
      panel.hidden = panel.id !== `panel-${selected}`
  }
  const start = (kind: string) => {
    if (started.has(kind) || !kinds.includes(kind)) return
    started.add(kind)
    container.append(Object.assign(createPanel(kind, t), { hidden: kind !== selected }))
  }
  const renderTab = (kind: string) =>
    html`<button type="button" role="tab" id="tab-${kind}" aria-selected=${kind === selected} tabindex=${kind === selected ? 0 : -1}
      @click=${() => select(kind)}>${t(widgets[kind]!.title)}${kind === 'vote' && voteNotice !== '' ? html` <span class="badge">${voteNotice}</span>` : ''}</button>`

  const tabList = container.querySelector<HTMLElement>('[role="tablist"]')!
  tabList.addEventListener('keydown', event => {
    const index = kinds.indexOf(selected)
    const next = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 }[event.key]
    if (next === undefined) return
    event.preventDefault()
    select(kinds.at(next % kinds.length)!)
    document.getElementById(`tab-${selected}`)!.focus()
  })
  // The vote's panel, or this whole tab, may be hidden when another peer starts a vote.
  container.addEventListener('swarm-ballot-request', ({ detail: { chair } }) => {
    if (voteNotice === '') title = document.title
    voteNotice = chair === null ? '' : t('{chair} started a vote', { chair })
    document.title = voteNotice === '' ? title : `${voteNotice} · ${title}`
    render(kinds.map(renderTab), tabList)
  })
  addEventListener('hashchange', followHash)
  followHash()

  const { loadTranslator } = await import('../../src/locales/load-translator.ts')
  const uiTranslator = await loadTranslator(language, 'ui')
  const followSwarm = async () => {
    const { value: swarm, release } = await acquireSwarm('', uiTranslator)
    swarm.subscribe(() => {
      for (const member of swarm.view.members) member.widgets.forEach(start)
    })
    return release
  }
  let following = followSwarm()
  onPageLinkChange(() => {
    following.then(release => release(), console.error)
    following = followSwarm()
  })
  await following
}

function createPanel(kind: string, t: Translator): HTMLElement {
  const panel = document.createElement('div')
  panel.id = `panel-${kind}`
  panel.setAttribute('role', 'tabpanel')
  panel.setAttribute('aria-labelledby', `tab-${kind}`)
  const widget = panel.appendChild(document.createElement(`swarm-${kind}`))
  widget.toggleAttribute('no-invite', true)
  const labUrl = `./demo/lab.html?protocol=${widgets[kind]!.lab}${language === 'en' ? '' : `&lang=${language}`}`
  const snippet = `<script type="module" src="${new URL('elements.js', location.href)}"></script>\n<swarm-${kind}></swarm-${kind}>`
  render(
    html`<div class="widget-links">
      <a href=${labUrl}>${t('Study it in the lab')}</a>
      <details><summary>${t('Embed this')}</summary><pre><code>${snippet}</code></pre></details>
    </div>`,
    widget,
  )
  return panel
}
