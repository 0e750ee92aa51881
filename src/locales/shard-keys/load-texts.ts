// Loads the texts of <swarm-shard-keys> in a language. English is part of the bundle, and the fallback.

import { en } from './en.ts'
import type { ShardKeyTexts } from './texts.ts'

export const loadShardKeyTexts = async (language: string): Promise<ShardKeyTexts> => {
  if (language === 'es') return (await import('./es.ts')).es
  if (language === 'pt') return (await import('./pt.ts')).pt
  return en
}
