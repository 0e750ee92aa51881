// How others find a class, and how this tab remembers that it leads one.

import { sharedPageUrl } from '../room/shared-page-url.ts'

const storageKey = 'tabswarm class'
const classParameter = 'class'

export const classCodeInUrl = (): string => new URL(location.href).searchParams.get(classParameter) ?? ''

export function classLink(classCode: string): string {
  const url = sharedPageUrl()
  const language = new URL(location.href).searchParams.get('lang')
  url.search = url.hash = ''
  if (language !== null) url.searchParams.set('lang', language)
  url.searchParams.set(classParameter, classCode)
  return url.href
}

/** Until the tab is closed: after a reload it leads the class again. */
export function rememberedRecoveryCode(): string | null {
  try {
    return sessionStorage.getItem(storageKey)
  } catch {
    return null // storage may be disabled, for example in a frame
  }
}

export function rememberRecoveryCode(recoveryCode: string | null): void {
  try {
    if (recoveryCode === null) sessionStorage.removeItem(storageKey)
    else sessionStorage.setItem(storageKey, recoveryCode)
  } catch {
    // storage may be disabled
  }
}
