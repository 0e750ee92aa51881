// `npm run release [FOLDER]`: builds the npm tarball, the static site and the elements download. It publishes nothing.

import { execSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join, relative, resolve } from 'node:path'
import { zipSync } from 'fflate'
import sirv from 'sirv'
import { packFolder } from '../../src/elements/embed/pack.ts'

const root = join(import.meta.dirname, '../..')
const site = join(root, 'dist/pages')
const folder = resolve(process.argv[2] ?? join(root, 'dist/release'))
const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))

/** Packing also builds the site. */
function packTarball(name: string): Uint8Array {
  execSync('npm pack --loglevel=warn --pack-destination dist', { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] })
  const tarball = readFileSync(join(root, 'dist', name))
  rmSync(join(root, 'dist', name))
  return tarball
}

function zipSite(): Uint8Array {
  const files = readdirSync(site, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .map(path => [relative(site, path).replaceAll('\\', '/'), readFileSync(path)])
  return zipSync({ 'tabswarm-site': Object.fromEntries(files) })
}

/** This is the folder that the Embed dialog offers, except that it links to no site. */
async function zipElements(): Promise<Uint8Array> {
  const server = createServer(sirv(site)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  try {
    const root = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
    const zip = await packFolder({ root, site: null, signal: AbortSignal.timeout(300_000), onProgress() {} })
    return new Uint8Array(await zip.arrayBuffer())
  } finally {
    server.close()
  }
}

const tarballName = `tabswarm-${version}.tgz`
const files = Object.entries({
  [tarballName]: packTarball(tarballName),
  [`tabswarm-site-${version}.zip`]: zipSite(),
  [`tabswarm-elements-${version}.zip`]: await zipElements(),
})
mkdirSync(folder, { recursive: true })
for (const [name, bytes] of files) {
  writeFileSync(join(folder, name), bytes)
  console.log(`${join(folder, name)} (${(bytes.length / 1e6).toFixed(1)} MB)`)
}
const checksums = files.map(([name, bytes]) => `${createHash('sha256').update(bytes).digest('hex')}  ${name}\n`)
writeFileSync(join(folder, 'SHA256SUMS'), checksums.join(''))
