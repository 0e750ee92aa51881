// Builds the link and the address through which students join a class.

import { matchLanguage } from '../../locales/languages.ts'
import { sharedPageUrl } from '../../network/room/shared-page-url.ts'
import type { PageRoom } from '../../services/page/page-room.ts'

export function classLink(pageRoom: PageRoom): string {
  const url = entranceUrl()
  const language = new URL(location.href).searchParams.get('lang')
  if (language !== null) url.searchParams.set('lang', matchLanguage(language))
  return pageRoom.linkTo(url)
}

/** The address at which students enter the class code. They have to type it, so it is as short as possible. */
export const typedAddress = ({ servers }: PageRoom): string =>
  `${entranceUrl().href.replace(/^https?:\/\//, '')}${servers === 'public' ? '#meet=anywhere' : ''}`

/** Copies no text from the query or the fragment, because anyone could have written the link that the instructor opened. */
const entranceUrl = (): URL => Object.assign(sharedPageUrl(), { search: '', hash: '' })
