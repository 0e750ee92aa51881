// Opens a polling port to a relay. This module and Engine.IO load only after a WebSocket has failed.

import { Fetch, Socket } from 'engine.io-client'
import { startTimeout } from '../../base/async/unthrottled-timers.ts'
import { firstMessageParameter, type Port } from './message-port.ts'
import { goodbyeParameter, PollingPort } from './polling.ts'

/** On a dead path, the last request would otherwise hold one of the browser's connections for a minute. */
const closeTimeoutMs = 5000
const goodbyeLingerMs = 1000

export async function openPollingPort(address: string, signal: AbortSignal): Promise<Port> {
  signal.throwIfAborted()
  const url = new URL(address)
  const socket = new Socket(url.origin, {
    path: url.pathname,
    addTrailingSlash: false,
    query: Object.fromEntries(url.searchParams),
    transportImplementations: [CancelableFetch],
    upgrade: false,
  })
  const cancel = () => void socket.transport.close()
  const port = new PollingPort(socket)
  port.onClosing = () => socket.once('close', startTimeout(closeTimeoutMs, cancel))
  signal.addEventListener('abort', cancel)
  try {
    await new Promise<void>((resolve, reject) => {
      socket.once('open', resolve)
      socket.once('close', () => reject(new Error(`${address}: the request failed`)))
    })
  } finally {
    signal.removeEventListener('abort', cancel)
  }
  delete socket.transport.query[firstMessageParameter] // Only the first request needs it.
  if (typeof addEventListener === 'function') sayGoodbyeOnPageHide(socket, url)
  return port
}

/** This stands in for the close code with which a browser ends the WebSockets of a closing page. */
function sayGoodbyeOnPageHide(socket: Socket, url: URL): void {
  url.searchParams.set(goodbyeParameter, socket.id)
  const sayGoodbye = () => void navigator.sendBeacon(url)
  const listening = new AbortController()
  addEventListener('pagehide', sayGoodbye, { signal: listening.signal })
  // In a page that is unloading, the socket can close before this listener's turn.
  socket.once('close', () => setTimeout(() => listening.abort(), goodbyeLingerMs))
}

/**
 * Engine.IO's own transport leaves its requests pending when it closes, and browsers allow only six per host over HTTP/1.1.
 * It also misses a response that breaks off.
 */
class CancelableFetch extends Fetch {
  #requests = new AbortController()

  override doPoll(): void {
    this.#request({ method: 'GET' }, text => this.onData(text))
  }

  override doWrite(body: string, onWritten: () => void): void {
    this.#request({ method: 'POST', body }, onWritten)
  }

  override doClose(): void {
    this.#requests.abort()
    this.#requests = new AbortController()
    super.doClose()
  }

  #request(init: RequestInit, onText: (text: string) => void): void {
    // A signal per request, because Node's `fetch` leaves a listener on its signal until garbage collection.
    const request = new AbortController()
    const { signal } = this.#requests
    const cancel = () => request.abort()
    signal.addEventListener('abort', cancel)
    fetch(this.uri(), { ...init, signal: request.signal })
      .then(async response => {
        const text = await response.text()
        if (!response.ok) throw new Error(`HTTP status ${response.status}`)
        onText(text)
      })
      .catch(error => this.onError('request failed', error))
      .finally(() => signal.removeEventListener('abort', cancel))
  }
}
