// Computers of a test as Linux network namespaces: connected to one switch, or behind a home router of their own. The
// relay and a STUN server are on the switch. Needs root.

import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { chmod, mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { type Browser, chromium } from '@playwright/test'
import { chromiumFlags, findChromium, findHeadlessShell } from '../../support/find-chromium.ts'

const prefix = `ts${process.pid % 100_000}`
const switchSpace = `${prefix}-switch`
export const relayAddress = '10.77.0.1'
/** From a range that RFC 5737 reserves for examples. */
export const internetServerAddress = '203.0.113.10'
const relayPort = 4040
/** The browsers resolve this name to the relay, and treat pages from any `.localhost` name as secure contexts. */
const secureHost = 'relay.localhost'

export const canCreateNetworkNamespaces = (): boolean => {
  try {
    execFileSync('ip', ['netns', 'add', `${prefix}-probe`], { stdio: 'ignore' })
    execFileSync('ip', ['netns', 'del', `${prefix}-probe`], { stdio: 'ignore' })
    return true
  } catch {
    return false // not root, or the command is missing
  }
}

/** Home routers are rules for `nft`, of the package nftables. */
export const canCreateNat = (): boolean => canCreateNetworkNamespaces() && spawnSync('nft', ['--version']).status === 0

export interface NetworkedBrowser {
  readonly browser: Browser
  unplug(): void
  /** Drops everything but TCP, like some school firewalls. */
  blockUdp(): void
  plugIn(): void
}

export interface Host {
  readonly address: string
  /** What precedes a command that runs on this computer. */
  readonly commandPrefix: readonly string[]
}

/** A computer that is plugged straight into the switch. */
export interface Laptop extends NetworkedBrowser, Host {
  /** Drops every packet to or from this computer. Unlike with `unplug`, its operating system notices nothing. */
  startBlackout(): void
  endBlackout(): void
  /** Isolated computers reach the relay but not each other, as on a guest Wi-Fi network. */
  isolate(): void
  changeAddress(): void
  /** Drops a random share of the incoming packets. Needs nftables. */
  losePackets(percent: number): void
}

export interface NetworkSwitch {
  /** What precedes a command that runs on the switch, where all computers reach it. */
  readonly commandPrefix: readonly string[]
  /** A temporary folder that is deleted with the network. */
  readonly folder: string
  /** Runs a TypeScript file on the switch until the network closes. Resolves with the first output that it prints. */
  startServer(script: string, ...args: string[]): Promise<{ readonly child: ChildProcess; readonly output: string }>
  /** `delayMs` applies in each direction, and needs the packages vde-switch and vde-wirefilter. */
  laptop(number: number, delayMs?: number): Promise<Laptop>
  /** A browser behind a router that drops unsolicited packets. */
  laptopAtHome(number: number): Promise<NetworkedBrowser>
  /** Makes the switch a router with these nftables rules. Returns a server beyond its `wan` interface. */
  connectToInternet(rules: string): InternetServer
  close(): Promise<void>
}

export interface InternetServer extends Host {
  /** Runs a program until the network closes. */
  start(...command: string[]): ChildProcess
  /** Kills the server's processes whose name matches, including those that its programs have forked. */
  kill(name: RegExp): void
}

export interface TestNetwork extends NetworkSwitch {
  readonly origin: string
  /** Serves the same pages as `origin`, with APIs such as `crypto.subtle`. */
  readonly secureOrigin: string
  /** URL of the STUN server, for computers behind a router. */
  readonly stunServer: string
  /** Kills the relay's process, and resolves when a new one is listening with the same identity. */
  restartRelay(): Promise<void>
}

export async function createTestNetwork(
  pages: string,
  browserFlags: readonly string[] = [],
  serverDelayMs = 0,
): Promise<TestNetwork> {
  const network = await createNetworkSwitch(browserFlags, serverDelayMs)
  const script = join(import.meta.dirname, 'relay-process.ts')
  const startRelay = () => network.startServer(script, pages, join(network.folder, 'relay.key'), `${relayPort}`)
  let relay = await startRelay()
  return {
    ...network,
    origin: `http://${relayAddress}:${relayPort}`,
    secureOrigin: `http://${secureHost}:${relayPort}`,
    stunServer: `stun:${relayAddress}:${relayPort}`,
    async restartRelay() {
      relay.child.kill('SIGKILL')
      await once(relay.child, 'exit')
      relay = await startRelay()
    },
  }
}

/** Cleanup steps. They are synchronous so that they can also run when the process exits early. */
type Undo = (() => void)[]

/**
 * Without a relay. `browserFlags` override the default ones. With `serverDelayMs`, `relayAddress` and the servers move from the
 * switch to a computer whose cable has that delay in each direction.
 */
export async function createNetworkSwitch(
  browserFlags: readonly string[] = [],
  serverDelayMs = 0,
): Promise<NetworkSwitch> {
  const undo: Undo = []
  const cleanUp = () => {
    for (const step of undo.splice(0).reverse()) step()
  }
  process.once('exit', cleanUp)
  const browsers: Browser[] = []
  const folder = await mkdtemp(join(tmpdir(), 'tabswarm-school-'))
  undo.push(() => rmSync(folder, { recursive: true }))
  makeSpace(switchSpace, undo)
  // By default, a bridge takes the lowest MAC address among its ports, so a new computer could cut off the others.
  ip('-n', switchSpace, 'link', 'add', 'br0', 'address', '02:00:00:00:00:01', 'type', 'bridge')
  ip('-n', switchSpace, 'link', 'set', 'br0', 'up')
  const addComputer = async (number: number, delayMs: number) => {
    const space = `${prefix}-l${number}`
    const plug = { space, device: 'eth0' }
    const port = switchPort(number)
    makeSpace(space, undo)
    if (delayMs === 0) cable(plug, port)
    else await slowCable([plug, port], delayMs, folder, undo)
    joinSwitch(plug, number)
    return { space, plug, port }
  }
  let serverSpace = switchSpace
  if (serverDelayMs === 0) ip('-n', switchSpace, 'address', 'add', `${relayAddress}/24`, 'dev', 'br0')
  else serverSpace = (await addComputer(0, serverDelayMs)).space
  const openLaptop = async (space: string, gateway: string): Promise<NetworkedBrowser> => {
    const plug = (state: 'up' | 'down') => {
      ip('-n', space, 'link', 'set', 'eth0', state)
      if (state === 'up') ip('-n', space, 'route', 'replace', 'default', 'via', gateway)
    }
    plug('up')
    await untilPluggedIn(space)
    const executablePath = join(folder, `chromium-${space}`)
    await writeFile(
      executablePath,
      `#!/bin/sh\nexec ip netns exec ${space} ${findHeadlessShell() ?? findChromium()} "$@"\n`,
    )
    await chmod(executablePath, 0o755)
    const args = [...chromiumFlags, `--host-resolver-rules=MAP ${secureHost} ${relayAddress}`, ...browserFlags]
    const browser = await chromium.launch({ executablePath, args })
    browsers.push(browser)
    return {
      browser,
      unplug: () => plug('down'),
      blockUdp: () => ip('-n', space, 'rule', 'add', 'ipproto', 'udp', 'blackhole'),
      plugIn: () => plug('up'),
    }
  }
  return {
    commandPrefix: ['ip', 'netns', 'exec', serverSpace],
    folder,
    startServer(script, ...args) {
      const child = spawnIn(serverSpace, [process.execPath, '--import', 'tsx', script, ...args], undo)
      return new Promise((resolve, reject) => {
        child.stdout.once('data', output => resolve({ child, output: `${output}` }))
        child.once('exit', code => reject(new Error(`${script} exited with ${code}`)))
      })
    },
    async laptop(number, delayMs = 0) {
      const { space, plug, port } = await addComputer(number, delayMs)
      const laptop = await openLaptop(space, relayAddress)
      const setPort = (...setting: string[]) => ip('-n', port.space, 'link', 'set', port.device, ...setting)
      let isIsolated = false
      const attach = () => {
        setPort('master', 'br0')
        if (isIsolated) setPort('type', 'bridge_slave', 'isolated', 'on')
      }
      return {
        ...laptop,
        address: addressOf(number),
        commandPrefix: ['ip', 'netns', 'exec', space],
        startBlackout: () => setPort('nomaster'),
        endBlackout: attach,
        isolate() {
          isIsolated = true
          attach()
        },
        changeAddress() {
          ip('-n', space, 'address', 'flush', 'dev', plug.device)
          setAddress(plug, `${addressOf(number + 100)}/24`)
          laptop.plugIn() // The default route was deleted with the old address.
        },
        losePackets: percent => addRules(space, randomLoss(percent)),
      }
    },
    async laptopAtHome(number) {
      const [router, space] = [`${prefix}-r${number}`, `${prefix}-h${number}`]
      makeSpace(router, undo)
      makeSpace(space, undo)
      cable({ space: router, device: 'wan' }, switchPort(number))
      joinSwitch({ space: router, device: 'wan' }, number)
      ip('-n', router, 'link', 'set', 'wan', 'up')
      ip('-n', router, 'route', 'add', 'default', 'via', relayAddress)
      cable({ space, device: 'eth0' }, { space: router, device: 'lan' })
      setAddress({ space, device: 'eth0' }, '192.168.7.2/24')
      ip('-n', router, 'address', 'add', '192.168.7.1/24', 'dev', 'lan')
      ip('-n', router, 'link', 'set', 'lan', 'up')
      execFileSync('ip', ['netns', 'exec', router, 'sysctl', '-qw', 'net.ipv4.ip_forward=1'])
      addRules(router, homeRouter)
      return await openLaptop(space, '192.168.7.1')
    },
    connectToInternet: rules => connectToInternet(rules, undo),
    async close() {
      await Promise.all(browsers.map(browser => browser.close()))
      process.off('exit', cleanUp)
      cleanUp()
    },
  }
}

/** The server has no route to the switch's private addresses, so the rules must translate them. */
function connectToInternet(rules: string, undo: Undo): InternetServer {
  const space = `${prefix}-server`
  const server = { space, device: 'eth0' }
  const router = { space: switchSpace, device: 'wan' }
  makeSpace(space, undo)
  cable(server, router)
  setAddress(server, `${internetServerAddress}/24`)
  setAddress(router, '203.0.113.1/24')
  for (const plug of [server, router]) ip('-n', plug.space, 'link', 'set', plug.device, 'up')
  execFileSync('ip', ['netns', 'exec', switchSpace, 'sysctl', '-qw', 'net.ipv4.ip_forward=1'])
  addRules(switchSpace, rules)
  const kill = (name: RegExp) => killIn(space, name)
  undo.push(() => kill(/./))
  return {
    address: internetServerAddress,
    commandPrefix: ['ip', 'netns', 'exec', space],
    start: (...command) => spawnIn(space, command, undo),
    kill,
  }
}

function killIn(space: string, name: RegExp): void {
  for (const id of execFileSync('ip', ['netns', 'pids', space], { encoding: 'utf8' }).match(/\d+/g) ?? []) {
    try {
      if (name.test(readFileSync(`/proc/${id}/comm`, 'utf8'))) process.kill(Number(id), 'SIGKILL')
    } catch {
      // It has ended together with its parent.
    }
  }
}

/** Source NAT for outgoing packets; unsolicited incoming packets are dropped. */
const homeRouter = `table ip home {
  chain out { type nat hook postrouting priority 100; oifname "wan" masquerade; }
  chain in { type filter hook input priority 0; iifname "wan" ct state new drop; }
}`

const randomLoss = (percent: number) => `table ip loss {
  chain in { type filter hook input priority 0; iifname "eth0" numgen random mod 100 < ${percent} drop; }
}`

function addRules(space: string, rules: string): void {
  execFileSync('ip', ['netns', 'exec', space, 'nft', '-f', '-'], { input: rules })
}

interface Plug {
  readonly space: string
  readonly device: string
}

const switchPort = (number: number): Plug => ({ space: switchSpace, device: `port${number}` })
const addressOf = (number: number): string => `10.77.0.${number + 1}`

function cable(near: Plug, far: Plug): void {
  ip('link', 'add', near.device, 'netns', near.space, 'type', 'veth', 'peer', 'name', far.device, 'netns', far.space)
}

/** Delays packets in user space, because not every kernel has netem. */
async function slowCable(ends: readonly [Plug, Plug], delayMs: number, folder: string, undo: Undo): Promise<void> {
  const sockets = ends.map(({ space, device }) => {
    const socket = join(folder, `${space}-${device}`)
    ip('-n', space, 'tuntap', 'add', device, 'mode', 'tap')
    ip('-n', space, 'link', 'set', device, 'addrgenmode', 'none', 'up')
    spawnIn(space, ['vde_switch', '--hub', '--sock', socket, '--tap', device], undo)
    return socket
  })
  await until('vde_switch to start', () => sockets.every(socket => existsSync(join(socket, 'ctl'))))
  spawnIn(switchSpace, ['wirefilter', '--vde-plug', sockets.join(':'), '--delay', `${delayMs}`], undo)
}

function setAddress({ space, device }: Plug, address: string): void {
  ip('-n', space, 'address', 'add', address, 'dev', device)
  // Without an IPv6 address: duplicate address detection takes two seconds and ends with another network change.
  ip('-n', space, 'link', 'set', device, 'addrgenmode', 'none')
}

function joinSwitch(plug: Plug, number: number): void {
  setAddress(plug, `${addressOf(number)}/24`)
  ip('-n', switchSpace, 'link', 'set', switchPort(number).device, 'master', 'br0', 'up')
}

function makeSpace(space: string, undo: Undo): void {
  ip('netns', 'add', space)
  undo.push(() => ip('netns', 'del', space))
  ip('-n', space, 'link', 'set', 'lo', 'up')
}

/**
 * The kernel reports the link up to a second later, and a browser that notices a network change aborts loading its
 * page.
 */
const untilPluggedIn = (space: string): Promise<void> =>
  until(`the link in ${space} to come up`, () =>
    execFileSync('ip', ['-n', space, 'link', 'show', 'eth0']).includes('state UP'),
  )

async function until(what: string, isDone: () => boolean): Promise<void> {
  for (const deadline = Date.now() + 10_000; !isDone(); await delay(20))
    if (Date.now() > deadline) throw new Error(`Timed out waiting for ${what}`)
}

function ip(...messages: string[]): void {
  execFileSync('ip', messages, { stdio: ['ignore', 'ignore', 'inherit'] })
}

/** Keeps stdin open, because the VDE programs exit when it closes. */
function spawnIn(space: string, command: readonly string[], undo: Undo) {
  const child = spawn('ip', ['netns', 'exec', space, ...command], { stdio: ['pipe', 'pipe', 'inherit'] })
  undo.push(() => child.kill('SIGKILL'))
  return child
}
