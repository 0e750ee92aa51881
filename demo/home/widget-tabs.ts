// The tabs that switch between the swarm widgets. A widget starts when it is first selected, here or in any other tab
// of the swarm, and keeps running afterward, because the other members depend on this page's peers. A narrow screen
// shows a select instead of the tabs.

import { html, nothing, render } from 'lit'
import { acquireSwarm, siteSwarm } from '../../src/elements/activities/frame/requested-swarm.ts'
import { loadElement } from '../../src/elements/element-loaders.ts'
import { msg } from '../../src/engine/core/text.ts'
import { loadTranslator } from '../../src/locales/load-translator.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { splitFragment, withLinkFields } from '../../src/network/room/link.ts'
import type { ActivityKind } from '../../src/services/activities/catalog.ts'
import type { EventsOf } from '../../src/services/activities/definition.ts'
import type { voteActivity } from '../../src/services/activities/vote/definition.ts'
import { onPageLinkChange } from '../../src/services/page/page-link.ts'
import { language } from '../shared/page-language.ts'

/**
 * The key is the widget's `kind`, and its tag is `swarm-KIND`. These repeat the titles in the activities' definitions, so
 * that the tabs appear without waiting for those or for the elements' catalog.
 */
const titles: Readonly<Record<string, ReturnType<typeof msg>>> = {
  gossip: msg('Gossip'),
  dht: msg('DHT lookup'),
  document: msg('Shared document'),
  'proof-of-work': msg('Proof of work'),
  'proof-of-stake': msg('Proof of stake'),
  vote: msg('Byzantine vote'),
} satisfies Record<ActivityKind, unknown>

const kinds = Object.keys(titles)

export interface WidgetListener {
  /** The user has chosen another widget in this tab. */
  chosen(): void
  shown(kind: string): void
}

export async function showWidgetTabs(t: Translator, listener: WidgetListener): Promise<void> {
  const container = document.getElementById('swarm')!
  const started = new Set<string>()
  let selected = kinds[0]!
  let voteNotice = ''
  let tabName = ''
  let title = ''

  const select = (kind: string) => {
    if (kind !== selected) listener.chosen()
    // New tabs and invitations show the same widget.
    const url = withLinkFields(new URL(`#${kind}`, location.href), splitFragment(location.href).fields)
    history.replaceState(history.state, '', url)
    followHash()
  }
  const followHash = () => {
    const { route } = splitFragment(location.href)
    if (kinds.includes(route)) selected = route
    start(selected)
    listener.shown(selected)
    renderSwitch()
    for (const panel of container.querySelectorAll<HTMLElement>('[role="tabpanel"]'))
      panel.hidden = panel.id !== `panel-${selected}`
  }
  const start = (kind: string) => {
    if (started.has(kind) || !kinds.includes(kind)) return
    started.add(kind)
    container.append(Object.assign(createPanel(kind), { hidden: kind !== selected }))
  }
  const onTabKey = (event: KeyboardEvent) => {
    const index = kinds.indexOf(selected)
    const next = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 }[event.key]
    if (next === undefined) return
    event.preventDefault()
    select(kinds.at(next % kinds.length)!)
    document.getElementById(`tab-${selected}`)!.focus()
  }
  const renderTab = (kind: string) =>
    html`<button type="button" role="tab" id="tab-${kind}" aria-selected=${kind === selected} tabindex=${kind === selected ? 0 : -1}
      @click=${() => select(kind)}>${t(titles[kind]!)}${kind === 'vote' && voteNotice !== '' ? html` <span class="badge">${voteNotice}</span>` : ''}</button>`
  const renderSwitch = () =>
    render(
      html`<div role="tablist" aria-label=${t('Live demos')} @keydown=${onTabKey}>${kinds.map(renderTab)}</div>
        <select class="field" aria-label=${t('Live demos')} @change=${({ target }: Event) => select((target as HTMLSelectElement).value)}>
          ${kinds.map(kind => html`<option value=${kind} .selected=${kind === selected}>${t(titles[kind]!)}</option>`)}
        </select>
        ${voteNotice === '' || selected === 'vote' ? nothing : html`<button type="button" class="button primary" @click=${() => select('vote')}>${voteNotice}</button>`}`,
      document.getElementById('swarm-switch')!,
    )

  const updateTitle = () => {
    title ||= document.title
    document.title = [voteNotice, tabName, title].filter(Boolean).join(' · ')
  }

  // The vote's panel, or this whole tab, may be hidden when another peer starts a vote.
  container.addEventListener('swarm-ballot-request', event => {
    const { chair } = (event as CustomEvent<EventsOf<typeof voteActivity>['ballot-request']>).detail
    voteNotice = chair === null ? '' : t('{chair} started a vote', { chair })
    updateTitle()
    renderSwitch()
  })
  addEventListener('hashchange', followHash)
  followHash()

  const uiTranslator = await loadTranslator(language, 'ui')
  const followSwarm = async () => {
    const { value: swarm, release } = await acquireSwarm(siteSwarm, uiTranslator)
    swarm.subscribe(() => {
      const { members } = swarm.view
      for (const member of members) member.widgets.forEach(start)
      // Captions name the peers in other tabs, so the tab strip has to say which is which.
      const name = members.some(({ place }) => place === 'tab')
        ? members.find(({ place }) => place === 'you')?.name
        : ''
      if ((name ?? '') === tabName) return
      tabName = name ?? ''
      updateTitle()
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

function createPanel(kind: string): HTMLElement {
  const panel = document.createElement('div')
  panel.id = `panel-${kind}`
  panel.setAttribute('role', 'tabpanel')
  panel.setAttribute('aria-labelledby', `tab-${kind}`)
  const widget = panel.appendChild(document.createElement(`swarm-${kind}`))
  widget.setAttribute('loading', 'eager') // Other tabs need this page's peers in a hidden panel too.
  widget.toggleAttribute('autoplay', kind === 'gossip')
  loadElement(widget.localName).catch(reportError)
  return panel
}
