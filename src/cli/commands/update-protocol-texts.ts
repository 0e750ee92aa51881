// `tabswarm texts`: regenerates the lists in a protocol's README.

import { readFileSync, writeFileSync } from 'node:fs'
import type { Lab } from '../../lab/define-lab.ts'
import { BadArgument } from '../arguments.ts'
import type { Command } from '../command-definition.ts'
import { loadLab, moduleExtension, protocolsFolderUrl } from '../protocol-loader.ts'

export const updateProtocolTexts: Command = {
  name: 'texts',
  description: "Updates the lists of properties and mutants in a protocol's README.",
  positionalsUsage: 'PROTOCOL',
  options: {},

  async run(args, io) {
    const name = args.onlyPositional('PROTOCOL')
    const lab = await loadLab(name)
    if (moduleExtension !== '.ts')
      throw new BadArgument('PROTOCOL', 'texts works in a checkout, not in an installed package')
    const file = new URL(`${name}/README.md`, protocolsFolderUrl)
    const before = readFileSync(file, 'utf8')
    const after = withGeneratedSections(before, lab)
    const changed = after === before ? [] : ['README.md']
    if (changed.length > 0) writeFileSync(file, after)
    io.writeOutput(args.has('json') ? JSON.stringify({ name, changed }) : changed.join('\n') || 'nothing to update')
    return 0
  },
}

/** The README with the lists of properties and mutants as they are in the code. */
export function withGeneratedSections(readme: string, { properties, mutants }: Lab): string {
  const propertyLines = properties.map(({ id, type, description, source }) => {
    const sentence = source === undefined ? description : `${description.slice(0, -1)} (${source}).`
    return `- **${id}** *(${type})* ${sentence}`
  })
  const mutantLines = mutants.map(
    ({ name, description, breaks, mayBreak = [] }) =>
      `- \`${name}\` breaks ${breaks}${mayBreak.length === 0 ? '' : `, and may break ${mayBreak.join(', ')}`}. ${description}`,
  )
  return withSection(withSection(readme, 'Properties', propertyLines), 'Mutants', mutantLines)
}

/** Replaces all that stands under a heading, up to the next one. */
function withSection(readme: string, heading: string, lines: readonly string[]): string {
  const [before, after] = readme.split(`## ${heading}\n`)
  if (after === undefined) return `${readme.trimEnd()}\n\n## ${heading}\n${lines.join('\n')}\n`
  const nextHeading = after.indexOf('\n## ')
  const rest = nextHeading < 0 ? '' : after.slice(nextHeading)
  return `${before}## ${heading}\n${lines.join('\n')}\n${rest}`
}
