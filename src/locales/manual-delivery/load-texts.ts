// Loads the texts of <swarm-manual-delivery> in a language. English is part of the bundle, and the fallback.

import { en } from './en.ts'
import type { ManualDeliveryTexts } from './texts.ts'

export const loadManualDeliveryTexts = async (language: string): Promise<ManualDeliveryTexts> => {
  if (language === 'es') return (await import('./es.ts')).es
  if (language === 'pt') return (await import('./pt.ts')).pt
  return en
}
