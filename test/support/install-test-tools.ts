// Installs the system packages that the compatibility, NAT, campus, nginx and Jekyll tests need. A test whose tool is still
// missing afterwards reports itself as skipped, so a failure here is never fatal.

import { type BrowserSearchHost, findProgram, thisHost } from './find-chromium.ts'
import { aptGet, type BrowserInstallHost, type InstallCommand, thisChangeableMachine } from './install-chromium.ts'

/**
 * Debian starts a server on every interface when it is installed, and again at each boot. The tests start their own on
 * loopback, so we disable the service first: with a mask for systemd, and with stop links for SysV init. Ubuntu
 * starts sshd through a socket unit, so that is masked too.
 */
const disableService = (name: string): InstallCommand => ({
  words: [
    'sh',
    '-ec',
    `mkdir -p /etc/systemd/system; ` +
      `for unit in ${name}.service ${name}.socket; do ln -sf /dev/null /etc/systemd/system/$unit; done; ` +
      `for level in 2 3 4 5; do mkdir -p /etc/rc$level.d; ln -sf ../init.d/${name} /etc/rc$level.d/K01${name}; done`,
  ],
  limitMs: 30_000,
})

interface Tool {
  readonly programs: readonly string[]
  readonly packages: readonly string[]
  readonly service?: string
}

/** The only one that the CI tier needs. */
export const firefox: Tool = { programs: ['firefox-esr'], packages: ['firefox-esr'] }

/** Each tool is installed separately, because one package that a distribution lacks would fail the whole command. */
const testTools: readonly Tool[] = [
  { programs: ['ip', 'nft'], packages: ['iproute2', 'nftables'] },
  { programs: ['turnserver'], packages: ['coturn'], service: 'coturn' },
  { programs: ['nginx'], packages: ['nginx'], service: 'nginx' },
  { programs: ['caddy'], packages: ['caddy'], service: 'caddy' },
  // The client is a separate tool, so that a missing client never disables a server that the user already runs.
  { programs: ['ssh', 'ssh-keygen'], packages: ['openssh-client'] },
  { programs: ['sshd'], packages: ['openssh-server'], service: 'ssh' },
  { programs: ['openssl'], packages: ['openssl'] },
  { programs: ['jekyll'], packages: ['jekyll', 'jekyll-theme-minima'] },
  firefox,
  { programs: ['WebKitWebDriver', 'Xvfb'], packages: ['webkit2gtk-driver', 'xvfb'] },
]

/** Debian installs nginx and sshd in /usr/sbin, which is often not on the PATH. */
export const findTool = (name: string, machine: BrowserSearchHost = thisHost): string | null =>
  findProgram(name, machine) ?? findProgram(name, { ...machine, environment: { PATH: '/usr/sbin' } })

/** Returns the packages that are still missing. These tools are optional, so unlike Chromium they never justify sudo. */
export function installTestTools(machine: BrowserInstallHost = thisChangeableMachine, tools = testTools): string[] {
  const missing = () => tools.filter(({ programs }) => programs.some(name => findTool(name, machine) === null))
  if (missing().length > 0 && machine.isRoot && findProgram('apt-get', machine) !== null) {
    machine.run(aptGet.update) // This fails if any one source is unreachable, but the others may have what we need.
    for (const { packages, service } of missing()) {
      if (service !== undefined && !machine.run(disableService(service))) continue
      machine.run(aptGet.install(...packages))
    }
  }
  return missing().flatMap(({ packages }) => packages)
}
