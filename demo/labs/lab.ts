// Script of the lab page: one lab, configured by the URL: `lab.html?protocol=raft&scenario=split-vote&seed=7`.

import '../../src/elements/autoloader.ts'
import { startFollowing, takeFollowersToLabs, watchLiveRun } from '../shared/following-notice.ts'
import { applyPageLanguage } from '../shared/page-language.ts'
import { runAttributes, setLabFromUrl } from './lab-url-parameters.ts'

applyPageLanguage()
const lab = document.querySelector<HTMLElement>('swarm-lab')!
setLabFromUrl(lab)

// Tabs that follow this one join its live run. They stay where they are while it simulates.
const following = startFollowing(() => (lab.hasAttribute('run-on') ? null : () => lab.setAttribute('run-on', 'tabs')))
watchLiveRun(lab, link => {
  if (link === null) following.takeControl()
  following.lead(link)
})
takeFollowersToLabs(lab, () => lab.hasAttribute('run-on') && following.followerCount > 0)

// The link to the classes starts one with the run that the lab shows.
const classLink = document.querySelector<HTMLAnchorElement>('.site [data-page="classroom"]')!
function updateClassLink(): void {
  const url = new URL(classLink.href)
  for (const name of runAttributes) {
    const value = lab.getAttribute(name)
    if (value === null) url.searchParams.delete(name)
    else url.searchParams.set(name, value)
  }
  classLink.href = url.href
}
updateClassLink()
new MutationObserver(updateClassLink).observe(lab, { attributeFilter: [...runAttributes] })

// This page is its lab: the keyboard shortcuts work without a click, such as F for the full screen.
document.body.addEventListener('keydown', event => {
  const { key, shiftKey, ctrlKey, altKey, metaKey, target } = event
  if (target !== document.body) return
  const isUnused = lab.dispatchEvent(
    new KeyboardEvent('keydown', { key, shiftKey, ctrlKey, altKey, metaKey, cancelable: true }),
  )
  if (!isUnused) event.preventDefault()
})
