// These tests check which commands the installer runs, on machines that are described by plain data.

import { expect, test } from 'vitest'
import type { BrowserInstallHost } from './install-chromium.ts'
import { installTestTools } from './install-test-tools.ts'

const programsByPackage: Record<string, string> = {
  iproute2: 'ip',
  nftables: 'nft',
  coturn: 'turnserver',
  nginx: 'nginx',
  caddy: 'caddy',
  'openssh-client': 'ssh ssh-keygen',
  'openssh-server': 'sshd',
  openssl: 'openssl',
  jekyll: 'jekyll',
  'jekyll-theme-minima': '',
  'firefox-esr': 'firefox-esr',
  'webkit2gtk-driver': 'WebKitWebDriver',
  xvfb: 'Xvfb',
}

const programsOf = (name: string): string[] => programsByPackage[name]?.match(/\S+/g) ?? []
const everything = ['apt-get', ...Object.keys(programsByPackage).flatMap(programsOf)]

function install({ present = ['apt-get'], isRoot = true, failing = /^$/ }) {
  const programs = new Set(present)
  const commands: string[] = []
  const machine: BrowserInstallHost = {
    environment: { PATH: '/bin' },
    playwrightsOwn: '',
    isRoot,
    isExecutable: path => programs.has(path.replace('/bin/', '')),
    run({ words }) {
      commands.push(words.join(' '))
      if (failing.test(words.join(' '))) return false
      for (const program of words.flatMap(programsOf)) programs.add(program)
      return true
    },
  }
  return { missing: installTestTools(machine), commands }
}

test('installs only the missing tools', () => {
  expect(install({ present: everything })).toEqual({ missing: [], commands: [] })
  expect(install({ present: everything.filter(name => name !== 'Xvfb') })).toEqual({
    missing: [],
    commands: ['apt-get update', 'apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb'],
  })
})

test.each([{ isRoot: false }, { present: [] }])('runs nothing without root or without apt: %j', machine => {
  expect(install(machine)).toEqual({ missing: Object.keys(programsByPackage), commands: [] })
})

test('a failed command does not keep the other tools from being installed', () => {
  expect(install({ failing: /update|firefox/ }).missing).toEqual(['firefox-esr'])
})

test('leaves an SSH server that is already installed alone', () => {
  const { commands } = install({ present: ['apt-get', 'sshd'] })
  expect(commands.filter(command => command.includes('ssh'))).toEqual([
    'apt-get install --yes --no-install-recommends openssh-client',
  ])
})

test.each([
  ['coturn', 'coturn'],
  ['nginx', 'nginx'],
  ['caddy', 'caddy'],
  ['openssh-server', 'ssh'],
])('installs %s only after its service has been disabled', (name, service) => {
  expect(install({}).missing).toEqual([])
  expect(install({ failing: new RegExp(`${service}.service`) }).missing).toEqual([name])
})
