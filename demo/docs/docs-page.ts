// Adds copy buttons to a documentation page, and keeps its sidebar and outline in step with the reader.

import { applyPageLanguage, language, loadPageTranslator } from '../shared/page-language.ts'

const placeholderSite = 'https://example.org/tabswarm/'
const copiedNoticeMs = 2_000
/** A section is current once its heading has passed this fraction of the viewport's height. */
const readingLine = 0.25

applyPageLanguage()

const sidebar = document.getElementById('docs-sidebar')!
function revealCurrentPage(): void {
  const link = sidebar.querySelector<HTMLElement>('[aria-current]')
  if (link !== null) sidebar.scrollTop = link.offsetTop - sidebar.clientHeight / 2
}
revealCurrentPage()
sidebar.addEventListener('toggle', revealCurrentPage)

const outline = document.getElementById('docs-outline')
const outlineLinks = [...(outline?.querySelectorAll('a') ?? [])]
function markCurrentSection(): void {
  const current = outlineLinks.findLast(link => {
    const heading = document.getElementById(link.getAttribute('href')!.slice(1))!
    return heading.getBoundingClientRect().top < innerHeight * readingLine
  })
  for (const link of outlineLinks) link.ariaCurrent = link === current ? 'location' : null
}
markCurrentSection()
addEventListener('scroll', markCurrentSection, { passive: true })
for (const link of outlineLinks) link.addEventListener('click', () => outline!.togglePopover(false))

// The site can be served from anywhere, so only the browser knows its address.
for (const string of document.querySelectorAll('[data-this-site] .hljs-string'))
  string.textContent = string.textContent.replace(placeholderSite, () => new URL('../../../', location.href).href)

void loadPageTranslator().then(t => {
  for (const code of document.querySelectorAll('.code-block > pre')) {
    const button = Object.assign(document.createElement('button'), { type: 'button', lang: language })
    button.textContent = t('Copy')
    button.ariaLive = 'polite'
    button.addEventListener('click', async () => {
      button.textContent = (await copy(code)) ? t('Copied') : t('Selected')
      setTimeout(() => (button.textContent = t('Copy')), copiedNoticeMs)
    })
    code.after(button)
  }
})

/** A page that is served over plain HTTP has no clipboard, so there the code is selected for the reader to copy. */
async function copy(code: Element): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(code.textContent)
    return true
  } catch {
    getSelection()!.selectAllChildren(code)
    return false
  }
}
