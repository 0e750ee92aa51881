// Shows the search dialog: a combobox whose options are links to the matching pages.

import { html, nothing, render } from 'lit'
import { loadTranslator } from '../../src/locales/load-translator.ts'
import './search.css'
import { type SearchGroup, type SearchHit, searchSite } from './search-site.ts'

const t = await loadTranslator(document.documentElement.lang, 'site')
const sectionTitles = {
  docs: t('Docs'),
  labs: t('Labs'),
  course: t('Course'),
  assignments: t('Assignments'),
  reference: t('API reference'),
}

const dialog = document.body.appendChild(document.createElement('dialog'))
dialog.className = 'search'
dialog.ariaLabel = t('Search')
// A click on the backdrop targets the dialog itself. A link to the current page would otherwise leave it open.
dialog.addEventListener('click', ({ target }) => {
  if (target === dialog || (target as Element).closest('a, button')) dialog.close()
})

let query = ''
let groups: readonly SearchGroup[] = []
let status = ''
let selected = 0
/** Settles when the results of the latest query are shown. */
let searching = Promise.resolve()

const allHits = () => groups.flatMap(({ hits }) => hits)
const selectedLink = () => dialog.querySelector<HTMLElement>('[aria-selected="true"]')

export function showSearch(typed: string): void {
  update()
  if (!dialog.open) dialog.showModal()
  const input = dialog.querySelector('input')!
  input.select()
  if (typed === '') return
  input.value = typed
  searching = search(typed.trim())
}

async function search(text: string): Promise<void> {
  query = text
  status = t('Searching…')
  update()
  const found = text === '' ? [] : await searchSite(text).catch(error => void console.error(error))
  if (text !== query) return
  groups = found ?? []
  selected = 0
  status = found
    ? t('{count, plural, =0 {No results} one {# result} other {# results}}', { count: allHits().length })
    : t('Search could not be loaded. It needs a connection to this site and permission to run WebAssembly.')
  update()
  dialog.querySelector('[role="listbox"]')!.scrollTop = 0
}

function onKeyDown(event: KeyboardEvent): void {
  if (event.isComposing) return
  if (event.key === 'Enter') void searching.then(() => dialog.open && selectedLink()?.click())
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  const count = allHits().length
  if (step === undefined || count === 0) return
  event.preventDefault()
  selected = (selected + step + count) % count
  update()
  selectedLink()!.scrollIntoView({ block: 'nearest' })
}

function update(): void {
  const hits = allHits()
  const renderHit = (hit: SearchHit) =>
    html`<a role="option" id="search-hit-${hits.indexOf(hit)}" href=${hit.url} tabindex="-1" aria-selected=${hit === hits[selected]}>
      <strong>${hit.title}</strong>
      <span>${hit.excerpt.map((text, at) => (at % 2 === 1 ? html`<mark>${text}</mark>` : text))}</span>
    </a>`
  const renderGroup = ({ section, hits }: SearchGroup) =>
    html`<div role="group" aria-labelledby="search-${section}">
      <div id="search-${section}" class="section" role="presentation">${sectionTitles[section]}</div>
      <div lang=${section === 'docs' || section === 'reference' ? 'en' : nothing}>${hits.map(renderHit)}</div>
    </div>`
  render(
    html`<div class="query">
        <input
          role="combobox"
          aria-label=${t('Search')}
          aria-controls="search-hits"
          aria-autocomplete="list"
          aria-expanded=${hits.length > 0}
          aria-activedescendant=${hits.length > 0 ? `search-hit-${selected}` : nothing}
          placeholder=${t('Search docs, labs and the course')}
          autocomplete="off"
          autocapitalize="off"
          spellcheck="false"
          enterkeyhint="go"
          @input=${({ target }: Event) => (searching = search((target as HTMLInputElement).value.trim()))}
          @keydown=${onKeyDown}
        />
        <button type="button">${t('Close')}</button>
      </div>
      <div id="search-hits" role="listbox" aria-label=${t('Results')} ?hidden=${hits.length === 0}>${groups.map(renderGroup)}</div>
      <p role="status">${query && status}</p>`,
    dialog,
  )
}
