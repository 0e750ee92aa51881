// Rules against text that only makes sense on the author's machine: registry hosts and local paths.

import type { SourceFile, TidyRule } from './source-tree.ts'

/** Matches any host named `registry`, but not a variable of that name. */
const registryHosts = /\bregistry\.(?!ts\b)(?:[\w-]+[.:/]|(?:com|dev|internal|io|lan|local|net|org)\b)/
const registries = new RegExp(
  `${registryHosts.source}|\\bnpm(?:js|mirror)\\b|\\bdeb\\.debian\\b|\\bpypi\\.|\\bcrates\\.io\\b|\\bproxy\\.golang\\b`,
  'gi',
)
const machinePaths = /(?<![\w.\-/])\/(?:work|root|home)(?:\/|(?![\w/-]))/g

export const noRegistryHosts: TidyRule = {
  sentence: 'no file names the host of a package registry',
  violations: files => matchesIn(files, registries),
}

export const noMachinePaths: TidyRule = {
  sentence: 'no file contains a local path of a machine',
  violations: files => matchesIn(files, machinePaths),
}

export const lockWithoutAddresses: TidyRule = {
  sentence: 'the package lock contains no download addresses',
  violations: files => matchesIn(files.filter(isLock), /"resolved":/g),
}

const isLock = ({ path }: SourceFile): boolean => /(^|\/)package-lock\.json$/.test(path)

function matchesIn(files: readonly SourceFile[], pattern: RegExp): string[] {
  return files.flatMap(({ path, text }) =>
    text
      .split('\n')
      .flatMap((line, index) => (line.match(pattern) ?? []).map(found => `${path}:${index + 1} contains ${found}`)),
  )
}
