// Checks that the installed libp2p packages still contain the code that src/network/transport/libp2p/internals relies on.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { assumptions, usedMembers } from '../network/transport/libp2p/internals/assumptions.ts'

const folder = 'src/network/transport/libp2p/internals'

/** Throws an error that lists every mismatch. */
export function checkLibp2pInternals(nodeModules: string): void {
  const problems = [...missingQuotations(nodeModules), ...unexpectedMembers(nodeModules)]
  if (problems.length === 0) return
  const advice = `Adapt these files to the library, then update ${folder}/assumptions.ts.`
  throw new Error([`The installed libp2p no longer matches ${folder}:`, ...problems, advice].join('\n'))
}

function* missingQuotations(nodeModules: string): Iterable<string> {
  for (const [file, libraryFiles] of Object.entries(assumptions))
    for (const [shortPath, quotations] of Object.entries(libraryFiles)) {
      const path = shortPath.replace(/^((?:@[^/]+\/)?[^/]+)\/(.*)/, '$1/dist/src/$2.js')
      if (!existsSync(join(nodeModules, path))) yield `- ${file} relies on ${path}, which does not exist`
      else {
        const source = withoutWhitespace(readFileSync(join(nodeModules, path), 'utf8'))
        for (const quotation of quotations)
          if (!source.includes(withoutWhitespace(quotation))) yield `- ${file} expects ${path} to contain: ${quotation}`
      }
    }
}

function* unexpectedMembers(nodeModules: string): Iterable<string> {
  for (const { file, packages, object, members } of usedMembers)
    for (const name of packages) {
      const sources = join(nodeModules, name, 'dist/src')
      for (const path of readdirSync(sources, { recursive: true, encoding: 'utf8' })) {
        if (!path.endsWith('.js')) continue
        const code = readFileSync(join(sources, path), 'utf8').replace(/^\s*(\/\/|\/?\*).*/gm, '')
        for (const [, member] of code.matchAll(new RegExp(`\\b${object}\\??\\.(\\w+)`, 'g')))
          if (!members.includes(member!))
            yield `- ${file} lacks ${object}.${member}, which ${name}/dist/src/${path} uses`
      }
    }
}

const withoutWhitespace = (code: string): string => code.replace(/\s/g, '')
