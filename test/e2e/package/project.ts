// Creates projects outside the repository and installs the packed package into them, as a user would.

import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { type Browser, chromium, type Page } from 'playwright'
import sirv from 'sirv'
import { chromiumFlags, findChromium } from '../../support/find-chromium.ts'

const execute = promisify(execFile)

/** Without what npm and Vitest tell their own processes: it would change what a build contains. */
export const environment: NodeJS.ProcessEnv = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(npm_(?!config_(cache|registry)$)|NODE_ENV$|VITEST)/.test(name)),
)

export interface ProjectOptions {
  readonly tarball: string
  /** Further packages, with their versions. */
  readonly packages?: readonly string[]
  readonly files?: Readonly<Record<string, string>>
}

export class Project {
  readonly folder = mkdtempSync(join(tmpdir(), 'tabswarm-project-'))

  static async create({ tarball, packages = [], files = {} }: ProjectOptions): Promise<Project> {
    const project = new Project()
    project.write({ 'package.json': '{ "private": true, "type": "module" }', ...files })
    await project.install(tarball, ...packages)
    return project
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
      const { stdout, stderr } = await execute(command, args, { cwd: folder, env: environment, maxBuffer: 2 ** 26 })
      return stdout + stderr
    } catch (error) {
      const { stdout, stderr } = error as { readonly stdout: string; readonly stderr: string }
      throw new Error(`${command} ${args.join(' ')}\n${stdout}${stderr}`)
    }
  }

  remove(): void {
    rmSync(this.folder, { recursive: true })
  }
}

let browser: Browser | null = null

/** Serves a folder, and shows one of its pages until `use` is done. An error on the page is an error here. */
export async function withPage(folder: string, path: string, use: (page: Page) => Promise<void>): Promise<void> {
  const server = createServer(sirv(folder, { dev: true }))
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const executablePath = findChromium()
  browser ??= await chromium.launch({
    args: [...chromiumFlags, '--use-fake-device-for-media-stream', '--use-fake-ui-for-media-stream'],
    ...(executablePath === null ? {} : { executablePath }),
  })
  const page = await browser.newPage()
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
