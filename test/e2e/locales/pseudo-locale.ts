// Adds a pseudo-language to a copy of the repository by following the steps in src/locales/README.md, and builds that copy.

import { execFile } from 'node:child_process'
import { cp, readdir, readFile, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { type CompiledMessage, compileMessageOrThrow } from '@lingui/message-utils/compileMessage'
import PO from 'pofile'

export const pseudoLanguage = 'qps'

const root = join(import.meta.dirname, '../../..')
const ascii = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'
const accented = 'áḃçďéḟĝĥíĵķĺḿñóṕɋŕšţúṽŵẋýžÁḂÇĎÉḞĜĤÍĴĶĹḾÑÓṔɊŔŠŢÚṼŴẊÝŽ'

/** Replaces every ASCII letter, so any ASCII word left on a page has bypassed translation. */
export const pseudo = (text: string): string => text.replace(/[a-z]/gi, letter => accented[ascii.indexOf(letter)]!)

/** Returns the folder of the built site. */
export async function buildPseudoLocalizedSite(folder: string): Promise<string> {
  const run = (command: string, ...args: string[]) => promisify(execFile)(command, args, { cwd: folder })
  for (const name of ['src', 'demo', 'index.html', 'package.json', 'tsconfig.json', 'vite.config.ts', 'LICENSE'])
    await cp(join(root, name), join(folder, name), { recursive: true })
  await symlink(join(root, 'node_modules'), join(folder, 'node_modules'))

  // 1. One line of configuration.
  await rewrite(join(folder, 'src/locales/languages.ts'), code =>
    code.replace('} as const', `  ${pseudoLanguage}: '${pseudo('Pseudo')}',\n} as const`),
  )

  // 2. The catalogs.
  await run('npm', 'run', 'locales')
  await rewriteAll(join(folder, 'src/locales', pseudoLanguage), '.po', translateCatalog)

  // 3. The course and the assignments' handouts.
  for (const section of ['demo/course', 'demo/assignments']) {
    const translation = join(folder, section, pseudoLanguage)
    await cp(join(folder, section, 'en'), translation, { recursive: true })
    await rewriteAll(translation, '.md', translateMarkdown)
  }

  await run('npx', 'vite', 'build', '--outDir', 'site', '--logLevel', 'error')
  return join(folder, 'site')
}

const rewrite = async (file: string, change: (text: string) => string) =>
  writeFile(file, change(await readFile(file, 'utf8')))

async function rewriteAll(folder: string, extension: string, change: (text: string) => string): Promise<void> {
  for (const file of await readdir(folder, { recursive: true }))
    if (file.endsWith(extension)) await rewrite(join(folder, file), change)
}

function translateCatalog(text: string): string {
  const po = PO.parse(text)
  for (const entry of po.items) entry.msgstr = [printMessage(compileMessageOrThrow(entry.msgid))]
  return po.toString()
}

/** Prints a parsed ICU message with its literal text translated. Literal braces mark node IDs in captions, which stay as they are. */
const printMessage = (tokens: CompiledMessage): string =>
  tokens
    .map(token => {
      if (typeof token === 'string')
        return token.replace(/(\{\w+\}|[{}]+)|[^{}]+/g, (text, braces) =>
          braces ? `'${text}'` : pseudo(text).replaceAll("'", '’'),
        )
      const [name, type, cases] = token
      if (!(cases instanceof Object)) return `{${token.join(', ')}}`
      const printed = Object.entries(cases).flatMap(([key, body]) =>
        Array.isArray(body) ? `${key.replace(/^\d+$/, '=$&')} {${printMessage(body)}}` : [],
      )
      return `{${name}, ${type}, ${printed.join(' ')}}`
    })
    .join('')

/** Leaves the settings of lesson steps, tags, link targets, entities and checked answers alone. */
const translateMarkdown = (text: string): string =>
  text.replace(
    /(```step\n[^`]*|<\/?[a-z][^>]*>|\]\([^)]*\)|&\w+;|\[x\])|[a-z]+/gi,
    (match, syntax) => syntax ?? pseudo(match),
  )
