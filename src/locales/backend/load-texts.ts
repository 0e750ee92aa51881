// Loads the texts of <swarm-live-cluster> in a language. English is part of the bundle, and the fallback.

import { en } from './en.ts'
import type { BackendTexts } from './texts.ts'

export const loadBackendTexts = async (language: string): Promise<BackendTexts> => {
  if (language === 'es') return (await import('./es.ts')).es
  if (language === 'pt') return (await import('./pt.ts')).pt
  return en
}
