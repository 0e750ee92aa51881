// Connects a page to the tabs that follow it, and says in the header whether this tab follows or leads.

import { html, nothing, render } from 'lit'
import { siteUrl } from '../../src/elements/shared/site-url.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { Following } from './following.ts'
import { loadPageTranslator } from './page-language.ts'

/** Takes this tab and its followers into a live lab. */
type EnterLab = () => void

/** `wayIntoLab` returns null while the page has none to offer. It is asked again whenever the page calls `lead`. */
export function startFollowing(wayIntoLab: () => EnterLab | null): Following {
  const notice = Object.assign(document.createElement('div'), { className: 'following' })
  document.querySelector('.site .search-button')?.before(notice)
  const translator = loadPageTranslator()
  const redraw = () => void translator.then(t => render(renderNotice(following, wayIntoLab(), t), notice))
  const following = new Following(siteUrl('') ?? new URL('/', location.href), redraw)
  return following
}

function renderNotice(following: Following, enterLab: EnterLab | null, t: Translator): unknown {
  const { isFollowing, canFollow, tabCount } = following
  // One button for both states, so that it keeps the focus.
  if (isFollowing || canFollow)
    return html`<button type="button" class="follows" @click=${() => (isFollowing ? following.takeControl() : following.follow())}
      title=${t('A tab that follows goes to the same demos and live labs as the leading tab.')}>
      ${isFollowing ? html`${t('Following')}<span aria-hidden="true">✕</span><span class="unseen">${t('Stop')}</span>` : t('Follow again')}</button>`
  if (tabCount === 1 || enterLab === null) return nothing
  const enterTogether = () => {
    following.gather()
    enterLab()
  }
  return html`<button type="button" class="leads" @click=${enterTogether}>${t('Run the lab on {count} tabs', { count: tabCount })}</button>`
}

/**
 * Reports the link to the lab's live run, or null when the lab leaves it. A link is held back until the lab has joined, because a
 * follower that arrived first would start the run with its own settings.
 */
export function watchLiveRun(lab: HTMLElement, listener: (link: string | null) => void): void {
  let link: string | null = null
  let hasJoined = false
  lab.addEventListener('swarm-link', ({ detail }) => {
    link = detail.link
    if (link === null) hasJoined = false
    if (link === null || hasJoined) listener(link)
  })
  lab.addEventListener('swarm-live', () => {
    hasJoined = true
    listener(link)
  })
}

/** A link to a lab opens a simulation, which would leave the followers behind. This makes the links in `root` open a live run. */
export function takeFollowersToLabs(root: HTMLElement, hasFollowers: () => boolean): void {
  root.addEventListener('click', event => {
    const [link] = event.composedPath()
    const isPlainClick = !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey)
    if (!hasFollowers() || !isPlainClick || !(link instanceof HTMLAnchorElement)) return
    if (link.pathname !== siteUrl('demo/lab.html')?.pathname) return
    event.preventDefault()
    enterLiveLab(new URL(link.href))
  })
}

export function enterLiveLab(url: URL): void {
  url.searchParams.set('run-on', 'tabs')
  location.assign(url)
}
