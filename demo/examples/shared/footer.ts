// Completes the page's footer with a link to a new room and a language switch.

import { element } from './dialogs.ts'
import { language, languageNames } from './language.ts'
import { text } from './messages.ts'

export const newRoomLink = () => element('a', { href: location.pathname + location.search }, text.newRoom)

export function showFooter(): void {
  const languages = Object.entries(languageNames).map(([lang, name]) => {
    const onclick = () => location.assign(`?lang=${lang}${location.hash}`)
    return element('button', { lang, onclick, className: 'link', ariaCurrent: `${lang === language}` }, name)
  })
  const footer = document.querySelector('footer')!
  for (const link of footer.querySelectorAll('a')) link.search = location.search
  footer.append(newRoomLink(), element('span', { className: 'row' }, ...languages))
}
