// Drives WebKitGTK over W3C WebDriver, on a virtual X display. Playwright can only drive its own patched build of WebKit,
// which distributions do not package.

import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { freePort, isListening } from './ports.ts'

/** Selectors are CSS, in which ` >> ` enters a shadow root. Actions wait for their element to appear. */
export interface WebKitPage {
  goto(url: string): Promise<void>
  /** Presses Enter on a link or button. Unlike a click, that cannot miss while the layout is shifting. */
  activate(selector: string): Promise<void>
  /** Replaces the text of a field. */
  type(selector: string, text: string): Promise<void>
  /** Returns the text of every matching element that is rendered. It does not wait, so use it with `expect.poll`. */
  texts(selector: string): Promise<string[]>
  style(selector: string, property: string): Promise<string>
}

const enterKey = '\uE007'

const containerEnvironment = {
  // There is no GPU.
  LIBGL_ALWAYS_SOFTWARE: '1',
  WEBKIT_DISABLE_COMPOSITING_MODE: '1',
  // The bubblewrap sandbox needs namespaces that containers rarely allow, and we only load our own pages.
  WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: '1',
  // GTK would otherwise launch a session bus and its daemons, which outlive the browser.
  DBUS_SESSION_BUS_ADDRESS: 'disabled:',
  NO_AT_BRIDGE: '1',
  GSETTINGS_BACKEND: 'memory',
}

/** Nothing listens on this proxy's port, so a request for any other host fails without leaving the machine. */
const proxy = { proxyType: 'manual', httpProxy: '127.0.0.1:1', sslProxy: '127.0.0.1:1', noProxy: ['127.0.0.1'] }

/** This is a Playwright fixture, so the processes are stopped even if the test times out. */
export async function provideWebKit(use: (page: WebKitPage) => Promise<void>): Promise<void> {
  const home = mkdtempSync(join(tmpdir(), 'tabswarm-webkit-'))
  const children: ChildProcess[] = []
  let log = ''

  /** Each program leads a process group, so that one signal also reaches the browser and its helper processes. */
  function start(program: string, options: string[], environment = {}): ChildProcess {
    const env = { PATH: process.env.PATH, HOME: home, TMPDIR: home, XDG_RUNTIME_DIR: home, ...environment }
    const child = spawn(program, options, { env, detached: true })
    for (const output of [child.stdout, child.stderr]) output.on('data', data => (log += data))
    children.push(child)
    return child
  }

  function stop(): void {
    for (const { pid, spawnfile } of children.toReversed()) {
      try {
        process.kill(-pid!, spawnfile === 'Xvfb' ? 'SIGTERM' : 'SIGKILL') // Xvfb has a socket file to remove.
      } catch {
        // The group has already exited.
      }
    }
  }

  process.once('exit', stop)
  try {
    // Xvfb picks a free display, and prints its number once it is ready.
    const xvfb = start('Xvfb', ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1280x900x24'])
    const [display] = await once(xvfb.stdout!, 'data', { signal: AbortSignal.timeout(60_000) })
    const port = await freePort()
    const environment = { ...containerEnvironment, DISPLAY: `:${Number(`${display}`)}` }
    start('WebKitWebDriver', ['--host=127.0.0.1', `--port=${port}`], environment)
    await expect.poll(() => isListening(port), { timeout: 60_000 }).toBe(true)
    const sessions = `http://127.0.0.1:${port}/session`
    const { sessionId } = await post<{ sessionId: string }>(sessions, { capabilities: { alwaysMatch: { proxy } } })
    await use(pageOf(`${sessions}/${sessionId}`))
  } catch (error) {
    throw new Error(`WebKit did not start. Its output was:\n${log}`, { cause: error })
  } finally {
    const running = children.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null)
    process.off('exit', stop)
    stop()
    await Promise.all(running.map(child => once(child, 'exit')))
    rmSync(home, { recursive: true, force: true, maxRetries: 5 })
  }
}

async function post<Value>(url: string, body: object): Promise<Value> {
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(body) })
  const { value } = await response.json()
  if (!response.ok) throw new Error(`WebDriver: ${value.error}: ${value.message}`)
  return value
}

/** This runs in the page. */
function findRendered(selector: string): Element[] {
  const [first, ...rest] = selector.split(' >> ')
  let elements = [...document.querySelectorAll(first!)]
  for (const part of rest) elements = elements.flatMap(host => [...(host.shadowRoot?.querySelectorAll(part) ?? [])])
  return elements.filter(element => element.getBoundingClientRect().width > 0)
}

function pageOf(session: string): WebKitPage {
  const query = <Value>(selector: string, read: string, ...args: string[]) =>
    post<Value[]>(`${session}/execute/sync`, {
      script: `return (${findRendered})(arguments[0]).map(element => ${read})`,
      args: [selector, ...args],
    })

  /** Retries, because the element may not exist yet, or may be replaced between the lookup and the command. */
  const sendKeys = (selector: string, text: string, { clearsField = false } = {}) =>
    expect(async () => {
      const elements = await query<Record<string, string>>(selector, 'element')
      expect(elements, selector).toHaveLength(1)
      const element = `${session}/element/${Object.values(elements[0]!)[0]}`
      if (clearsField) await post(`${element}/clear`, {})
      await post(`${element}/value`, { text })
    }).toPass({ timeout: 60_000 })

  return {
    goto: url => post(`${session}/url`, { url }),
    activate: selector => sendKeys(selector, enterKey),
    type: (selector, text) => sendKeys(selector, text, { clearsField: true }),
    texts: selector => query(selector, `element.textContent.replace(/\\s+/g, ' ').trim()`),
    style: async (selector, property) =>
      (await query<string>(selector, 'getComputedStyle(element).getPropertyValue(arguments[1])', property)).join(),
  }
}
