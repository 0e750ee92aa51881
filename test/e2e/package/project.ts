// Creates projects outside the repository and installs the packed package into them, as a user would.

import { type ExecFileException, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { type Browser, chromium, type Page } from 'playwright'
import sirv from 'sirv'
import { onTestFinished } from 'vitest'
import { chromiumFlags, findChromium } from '../../support/find-chromium.ts'
import { insecureHost } from '../network/test-page-server.ts'

const execute = promisify(execFile)

/** Shorter than a test's timeout, so that a command that hangs is named and its output is shown. */
const commandTimeoutMs = 240_000

export const environment: NodeJS.ProcessEnv = {
  // The variables that npm and Vitest set for their own processes would change what a build contains.
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(npm_(?!config_(cache|registry)$)|NODE_ENV$|VITEST)/.test(name)),
  ),
  // By default, npm waits five minutes before it retries a stalled request.
  npm_config_fetch_timeout: '45000',
}

export interface ProjectOptions {
  readonly tarball: string
  /** Further packages, with their versions. */
  readonly packages?: readonly string[]
  readonly files?: Readonly<Record<string, string>>
}

const manifest = '{ "private": true, "type": "module" }'

export class Project {
  readonly folder = mkdtempSync(join(tmpdir(), 'tabswarm-project-'))

  static async create({ tarball, packages = [], files = {} }: ProjectOptions): Promise<Project> {
    const project = new Project()
    project.write({ 'package.json': manifest, ...files })
    await project.install(tarball, ...packages)
    return project
  }

  /**
   * Unpacks the tarball, and links its declared dependencies and the named packages from the repository. Unlike
   * `create`, this needs no registry and uses the versions in our lockfile.
   */
  static async createOffline(tarball: string, packageNames: readonly string[]): Promise<Project> {
    const project = new Project()
    project.write({ 'package.json': manifest })
    const unpacked = join(project.folder, 'node_modules/tabswarm')
    mkdirSync(unpacked, { recursive: true })
    await project.run('tar', ['-xzf', tarball, '--strip-components=1'], unpacked)
    const { dependencies, peerDependencies, peerDependenciesMeta } = JSON.parse(
      readFileSync(join(unpacked, 'package.json'), 'utf8'),
    )
    const requiredPeers = Object.keys(peerDependencies).filter(name => !peerDependenciesMeta[name]?.optional)
    for (const name of new Set([...Object.keys(dependencies), ...requiredPeers, ...packageNames])) project.link(name)
    return project
  }

  /** Links a package from the repository, which may have installed it under an alias. */
  link(name: string, alias = name): void {
    const link = join(this.folder, 'node_modules', name)
    if (existsSync(link)) return
    mkdirSync(dirname(link), { recursive: true })
    symlinkSync(join(import.meta.dirname, '../../../node_modules', alias), link, 'junction')
  }

  /** Starts a Node program that runs until the test ends. Returns a function that reads its output so far. */
  start(...args: readonly string[]): () => string {
    const child = spawn(process.execPath, args, { cwd: this.folder, env: { ...environment, NO_COLOR: '1' } })
    const closed = once(child, 'close')
    let output = ''
    for (const stream of [child.stdout, child.stderr]) stream.on('data', chunk => (output += chunk))
    onTestFinished(async () => {
      child.kill()
      await closed
    })
    return () => output
  }

  write(files: Readonly<Record<string, string>>): void {
    for (const [path, text] of Object.entries(files)) {
      const file = join(this.folder, path)
      mkdirSync(dirname(file), { recursive: true })
      writeFileSync(file, text)
    }
  }

  /** Returns what npm says: a warning is a defect. */
  async install(...packages: readonly string[]): Promise<string> {
    return await this.run('npm', ['install', '--prefer-offline', '--no-audit', '--no-fund', ...packages])
  }

  /** Throws an error with the output if the command fails. */
  async run(command: string, args: readonly string[], folder = this.folder): Promise<string> {
    try {
      const { stdout, stderr } = await execute(command, args, {
        cwd: folder,
        env: environment,
        maxBuffer: 2 ** 26,
        timeout: commandTimeoutMs,
        killSignal: 'SIGKILL',
      })
      return stdout + stderr
    } catch (error) {
      const { stdout, stderr, killed } = error as ExecFileException
      throw new Error(`${command} ${args.join(' ')} ${killed ? 'timed out' : 'failed'}\n${stdout}${stderr}`)
    }
  }

  remove(): void {
    rmSync(this.folder, { recursive: true })
  }
}

let browser: Browser | null = null

/** Each page has its own browser context, like a separate device. */
export async function newPage(): Promise<Page> {
  const executablePath = findChromium()
  browser ??= await chromium.launch({
    args: [
      ...chromiumFlags,
      '--use-fake-device-for-media-stream',
      '--use-fake-ui-for-media-stream',
      `--host-resolver-rules=MAP ${insecureHost} 127.0.0.1`,
    ],
    ...(executablePath === null ? {} : { executablePath }),
  })
  return await browser.newPage()
}

/** Serves a folder, and shows one of its pages until `use` is done. An error on the page is an error here. */
export async function withPage(folder: string, path: string, use: (page: Page) => Promise<void>): Promise<void> {
  const server = createServer(sirv(folder, { dev: true }))
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const page = await newPage()
  const errors: string[] = []
  page.on('pageerror', ({ message }) => errors.push(message))
  try {
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${path}`)
    await use(page)
    if (errors.length > 0) throw new Error(errors.join('\n'))
  } finally {
    await page.close()
    server.closeAllConnections()
    await new Promise(resolve => server.close(resolve))
  }
}

export async function closeBrowser(): Promise<void> {
  await browser?.close()
  browser = null
}
