// The package.json of this package, in a checkout and installed.

import { readFileSync } from 'node:fs'
import { sourceFolder } from './template-files.ts'

export interface PackageManifest {
  readonly version: string
  /** Set until the package is published. */
  readonly private?: boolean
  readonly devDependencies: Readonly<Record<string, string>>
}

export const readPackageManifest = (): PackageManifest =>
  JSON.parse(readFileSync(`${sourceFolder}../../package.json`, 'utf8'))
