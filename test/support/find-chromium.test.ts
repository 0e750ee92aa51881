// Uses fake machines to check that setup either finds or installs Chromium, or fails with a helpful message.

import { describe, expect, test } from 'vitest'
import { type BrowserSearchHost, ChromiumError, findChromium, findHeadlessShell } from './find-chromium.ts'
import { type BrowserInstallHost, findOrInstallChromium, type InstallCommand } from './install-chromium.ts'

describe('finding Chromium', () => {
  test('prefers the executable that the developer configured', () => {
    const machine = machineWith(['/opt/mine', '/own/chrome', '/usr/bin/chromium'], { TABSWARM_CHROMIUM: '/opt/mine' })
    expect(findChromium(machine)).toBe('/opt/mine')
  })

  test('does not fall back if the configured executable cannot start', () => {
    const machine = machineWith(['/usr/bin/chromium'], { TABSWARM_CHROMIUM: '/opt/gone' })
    expect(() => findChromium(machine)).toThrow('TABSWARM_CHROMIUM: expected a program, got /opt/gone')
  })

  test("prefers Playwright's own browser", () => {
    expect(findChromium(machineWith(['/usr/bin/chromium', '/own/chrome']))).toBe('/own/chrome')
  })

  test.each(['chromium', 'chromium-browser', 'google-chrome'])('finds %s on the PATH', name => {
    expect(findChromium(machineWith([`/snap/bin/${name}`]))).toBe(`/snap/bin/${name}`)
  })

  test('finds nothing if no browser is installed', () => {
    expect(findChromium(machineWith([]))).toBeNull()
    expect(findHeadlessShell(machineWith([]))).toBeNull()
  })

  test('finds a headless shell, unless the developer named a browser', () => {
    const [mine, shell] = ['/opt/mine', '/snap/bin/chromium-headless-shell'] as const
    expect(findHeadlessShell(machineWith([mine, shell]))).toBe(shell)
    expect(findHeadlessShell(machineWith([mine, shell], { TABSWARM_CHROMIUM: mine }))).toBeNull()
  })
})

describe('a machine', () => {
  test('that has Chromium installs nothing', () => {
    const { machine, ran } = changeable({ present: ['/usr/bin/chromium'] })
    expect(findOrInstallChromium(machine)).toBe('/usr/bin/chromium')
    expect(ran).toEqual([])
  })

  test("without Chromium downloads Playwright's build", () => {
    const { machine, ran } = changeable({ brings: { 'install chromium': '/own/chrome' } })
    expect(findOrInstallChromium(machine)).toBe('/own/chrome')
    expect(ran).toEqual(['node cli.js install chromium'])
  })

  test('without Chromium falls back to the system package if the download fails', () => {
    const { machine, ran } = changeable({ brings: { 'apt-get install': '/usr/bin/chromium' }, fails: ['cli.js'] })
    expect(findOrInstallChromium(machine)).toBe('/usr/bin/chromium')
    const install = 'apt-get install --yes --no-install-recommends'
    expect(ran.slice(1)).toEqual(['apt-get update', `${install} chromium`, `${install} chromium-headless-shell`])
  })

  test('with no headless shell package continues without it', () => {
    const { machine } = changeable({
      brings: { 'recommends chromium': '/usr/bin/chromium' },
      fails: ['cli.js', 'shell'],
    })
    expect(findOrInstallChromium(machine)).toBe('/usr/bin/chromium')
  })

  test('whose sudo needs a password is tried only once', () => {
    const { machine, ran } = changeable({ isRoot: false, fails: ['cli.js', 'sudo'] })
    expect(() => findOrInstallChromium(machine)).toThrow(ChromiumError)
    expect(ran.slice(1)).toEqual(['sudo -n apt-get update'])
  })

  test('that cannot install Chromium reports where it looked, what it tried and what to do', () => {
    const { machine } = changeable({ fails: ['cli.js', 'apt-get'] })
    const message = messageOf(() => findOrInstallChromium(machine))
    expect(message).toContain('TABSWARM_CHROMIUM=/path/to/chromium npm test')
    expect(message).toContain('looked for: /own/chrome, /usr/bin/chromium, and on the PATH chromium,')
    expect(message).toContain('tried: apt-get update')
  })

  test('runs every command with a timeout', () => {
    const limits: number[] = []
    const { machine } = changeable({ onRun: command => limits.push(command.limitMs) })
    expect(() => findOrInstallChromium(machine)).toThrow(ChromiumError)
    expect(limits.length).toBe(4)
    expect(Math.max(...limits)).toBeLessThanOrEqual(300_000)
  })
})

function machineWith(
  present: readonly string[],
  environment: BrowserSearchHost['environment'] = {},
): BrowserSearchHost {
  return {
    environment: { PATH: '/bin:/snap/bin', ...environment },
    playwrightsOwn: '/own/chrome',
    isExecutable: path => present.includes(path),
  }
}

interface Plan {
  readonly present?: readonly string[]
  readonly isRoot?: boolean
  /** Commands that contain the key put a program at the path. */
  readonly brings?: Readonly<Record<string, string>>
  readonly fails?: readonly string[]
  readonly onRun?: (command: InstallCommand) => void
}

function changeable({ present = [], isRoot = true, brings = {}, fails = [], onRun }: Plan) {
  const programs = [...present]
  const ran: string[] = []
  const run = (command: InstallCommand): boolean => {
    const line = command.words.map(word => word.replace(/^.*\//, '')).join(' ')
    ran.push(line)
    onRun?.(command)
    if (fails.some(part => line.includes(part))) return false
    for (const [part, path] of Object.entries(brings)) if (line.includes(part)) programs.push(path)
    return true
  }
  const machine: BrowserInstallHost = { ...machineWith([]), isExecutable: path => programs.includes(path), isRoot, run }
  return { machine, ran }
}

function messageOf(work: () => unknown): string {
  try {
    work()
  } catch (error) {
    return (error as Error).message
  }
  return ''
}
