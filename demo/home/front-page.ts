// Starts the home page: the live swarm and the gallery of labs.

import '../../src/elements/autoloader.ts'
import { applyPageLanguage, loadPageTranslator } from '../shared/page-language.ts'
import { showWidgetTabs } from './widget-tabs.ts'

// Invitation links name a room and belong to the rooms page.
const { searchParams } = new URL(location.href)
if (searchParams.has('room') && !searchParams.has('run-on')) location.replace(`./demo/room.html${location.search}`)

applyPageLanguage()
const t = await loadPageTranslator()
// The widget shows why a swarm could not start, so the error only needs to be logged here.
showWidgetTabs(document.getElementById('swarm')!, t).catch(console.error)
const { showLabCards } = await import('./lab-gallery.ts')
showLabCards(document.getElementById('cards')!, document.getElementById('topics')!, t)
// Without its cards, the page was too short for the browser to scroll this far.
if (location.hash === '#labs') document.getElementById('labs')!.scrollIntoView()
