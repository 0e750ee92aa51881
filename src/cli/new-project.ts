// A project for a protocol outside of the repository: it shows the protocol in a page, and tests it.

import { execSync } from 'node:child_process'
import { join } from 'node:path'
import { readPackageManifest } from './package-manifest.ts'
import { readTemplate, sourceFolder, type TemplateFiles } from './template-files.ts'

export function projectFiles(protocolTemplate: TemplateFiles): TemplateFiles {
  const sources = Object.entries(protocolTemplate).filter(([file]) => file.endsWith('.ts'))
  const files = {
    ...readTemplate('project-template'),
    ...Object.fromEntries(sources.map(([file, text]) => [`src/${file}`, text])),
  }
  const texts = Object.entries(files).map(([path, text]) => [path, path.endsWith('.ts') ? importPackage(text) : text])
  return { ...Object.fromEntries(texts), 'package.json': projectManifest(), '.gitignore': 'node_modules\ndist\n' }
}

/** Until the package is on the registry, a project depends on a copy of the installed package in its own folder. */
export function copyPackageIfUnpublished(projectFolder: string): void {
  if (!readPackageManifest().private) return
  const env = { ...process.env, npm_config_pack_destination: projectFolder }
  execSync('npm pack --ignore-scripts --loglevel=error', { cwd: join(sourceFolder, '../..'), env })
}

/** Rewrites the templates' relative imports to the package's entry points. */
const importPackage = (code: string): string =>
  code
    .replaceAll(/'(\.\.\/)+protocol-templates\/messages\//g, "'./")
    .replaceAll(/'(?:\.\.\/)+(protocol|algorithms|elements)\b[^']*'/g, "'tabswarm/$1'")
    .replace("'../../server/vite.ts'", "'tabswarm/vite'")

/** With the versions of the tools with which this version of the package was tested. */
function projectManifest(): string {
  const { version, devDependencies, private: isUnpublished } = readPackageManifest()
  const { '@typescript/native': compiler, vite, vitest } = devDependencies
  const tools = { typescript: compiler!.replace('npm:typescript@', '^'), vite: `^${vite}`, vitest: `^${vitest}` }
  const manifest = {
    name: 'template',
    private: true,
    type: 'module',
    scripts: { start: 'vite', build: 'tsc && vite build', test: 'vitest run' },
    dependencies: { tabswarm: isUnpublished ? `file:tabswarm-${version}.tgz` : `^${version}` },
    devDependencies: tools,
  }
  return `${JSON.stringify(manifest, null, 2)}\n`
}
