// Starts the home page: the live swarm and the links to the labs.

import '../../src/elements/autoloader.ts'
import { labTopics } from '../../src/lab/catalog.ts'
import { loadTranslator } from '../../src/locales/load-translator.ts'
import { applyPageLanguage, language, loadPageTranslator } from '../shared/page-language.ts'
import { upgradePageUrl } from '../shared/page-url.ts'
import { showWidgetTabs } from './widget-tabs.ts'

// The rooms page used to be here, so old invitations that name a room belong to it.
const { searchParams } = new URL(location.href)
if (searchParams.has('room') && !searchParams.has('run-on')) location.replace(`./demo/room.html${location.search}`)
else upgradePageUrl()

applyPageLanguage()
const t = await loadPageTranslator()
// The widget shows why a swarm could not start, so the error only needs to be logged here.
showWidgetTabs(document.getElementById('swarm')!, t).catch(console.error)
const translateTopic = await loadTranslator(language, 'labs/shared')
for (const { chapter, title } of labTopics) {
  const link = document.createElement('a')
  link.href = `./demo/labs.html${language === 'en' ? '' : `?lang=${language}`}#${chapter}`
  link.textContent = translateTopic(title)
  document.getElementById('topics')!.append(link)
}
