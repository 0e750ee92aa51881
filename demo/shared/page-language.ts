// Language of a page: from the URL (`?lang=es`), or from the browser.

import { matchLanguage } from '../../src/locales/languages.ts'
import { loadTranslator } from '../../src/locales/load-translator.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { english } from '../../src/locales/translator.ts'

const requestedLanguage = new URL(location.href).searchParams.get('lang')

export const language = matchLanguage(requestedLanguage ?? navigator.language)

/** Falls back to English if the catalog cannot be loaded. */
export const loadPageTranslator = (): Promise<Translator> =>
  loadTranslator(language, 'site').catch(error => {
    reportError(error)
    return english
  })

/** Sets `lang` on the page, which all elements follow, and translates elements with a `data-translate` attribute. */
export function applyPageLanguage(): void {
  document.documentElement.lang = language
  document.querySelector('.site .language-code')?.replaceChildren(language)
  for (const link of document.querySelectorAll<HTMLAnchorElement>('#site-languages a')) {
    if (link.lang === language) link.setAttribute('aria-current', 'true')
    link.addEventListener('click', () => void (link.href = currentUrlIn(link.lang)))
  }
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href^="."]')) {
    if (requestedLanguage === null) break
    const url = new URL(link.href)
    url.searchParams.set('lang', language)
    link.href = url.href
  }
  void translatePage()
}

/** The page as it is now, with the lab that it shows. */
function currentUrlIn(lang: string): string {
  const url = new URL(location.href)
  url.searchParams.set('lang', lang)
  return url.href
}

/** The English text in the HTML is the message, so the page is readable without scripts. */
async function translatePage(): Promise<void> {
  const t = await loadPageTranslator()
  for (const element of document.querySelectorAll<HTMLElement>('[data-translate]')) {
    const attribute = element.dataset.translate
    if (attribute) element.setAttribute(attribute, t(element.getAttribute(attribute)!))
    else element.textContent = t(element.textContent.trim().replace(/\s+/g, ' '))
    delete element.dataset.translate // A second pass must not mistake the translation for English.
  }
}
