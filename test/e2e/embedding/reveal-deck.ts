// Builds a reveal.js deck from the guide's recipe.

import { symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { embeddingSnippet } from '../package/snippets.ts'
import { type Published, publish, type Takeaways, writeFiles } from './author.ts'

/** The slides follow the recipe's title slide. */
export async function publishDeck(takeaways: Takeaways, folder: string, slides: readonly string[]): Promise<Published> {
  const recipe = embeddingSnippet('reveal.js', 'publishing-tools')
  await writeFiles(folder, { 'index.html': recipe.replace(/<section><swarm-.*<\/section>/s, () => slides.join('\n')) })
  await symlink(join(takeaways.folder, 'tabswarm'), join(folder, 'tabswarm'))
  await symlink(join(import.meta.dirname, '../../../node_modules/reveal.js/dist'), join(folder, 'dist'))
  return await publish(folder)
}
