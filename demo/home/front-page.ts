// Starts the home page: the live swarm and the gallery of labs.

import '../../src/elements/autoloader.ts'
import { applyPageLanguage, loadPageTranslator } from '../shared/page-language.ts'
import { showWidgetTabs } from './widget-tabs.ts'

// Invitation links name a room and belong to the rooms page.
if (new URL(location.href).searchParams.has('room')) location.replace(`./demo/room.html${location.search}`)

applyPageLanguage()
// The widget shows why a swarm could not start, so the error only needs to be logged here.
showWidgetTabs(document.getElementById('swarm')!, await loadPageTranslator()).catch(console.error)
const { showLabCards } = await import('./lab-gallery.ts')
showLabCards(document.getElementById('cards')!)
