// The instructor's connection check. It reports what this page has observed of the relay and of the devices that have
// joined, and what to do about each problem.

import { html, type TemplateResult } from 'lit'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import { directAudienceMax } from '../../network/transport/network-adapter.ts'

export interface ClassConnections {
  /** The relay, or the public servers that stand in for it. */
  readonly servers: 'none' | 'unknown' | 'joined' | 'failed' | 'full'
  /** Whether the class's link is a loopback address. */
  readonly isLinkLocal: boolean
  /** The route to each student who is not a tab of the instructor's browser. */
  readonly routes: readonly string[]
  /** The number of devices that were discovered but cannot be reached at all. */
  readonly unreachedCount: number
}

interface Finding {
  readonly result: 'passed' | 'pending' | 'problem'
  readonly text: string
}

const serverMessages = {
  none: msg(
    'This page has no relay, so only tabs in this browser can join. Run “npx --offline tabswarm relay” and open the address that it prints.',
  ),
  unknown: msg('Connecting to the relay…'),
  joined: msg('This computer is connected to the relay.'),
  failed: msg('The relay is not responding. Make sure that it is running and that this computer is online.'),
  full: msg('The relay has no room for this tab because the class is full. Ask a student to close their tab.'),
}

export function checkConnections(connections: ClassConnections, t: Translator): readonly Finding[] {
  const { servers } = connections
  const result = servers === 'joined' ? 'passed' : servers === 'unknown' ? 'pending' : 'problem'
  const relay: Finding = { result, text: t(serverMessages[servers]) }
  if (servers !== 'joined') return [relay]
  const hasDevices = connections.routes.length + connections.unreachedCount > 0
  return [relay, checkDevices(connections, t), ...(hasDevices ? [checkDirectRoutes(connections, t)] : [])]
}

function checkDevices({ isLinkLocal, routes, unreachedCount }: ClassConnections, t: Translator): Finding {
  const count = routes.length + unreachedCount
  if (count > 0)
    return {
      result: 'passed',
      text: t(
        '{count, plural, one {1 other device has reached the relay.} other {{count} other devices have reached the relay.}}',
        { count },
      ),
    }
  if (isLinkLocal)
    return {
      result: 'problem',
      text: t('Other devices cannot open this address. Open this page at the network address that the relay printed.'),
    }
  return {
    result: 'pending',
    text: t(
      'Connect this computer and a phone to the students’ Wi-Fi, then scan the QR code. If the page does not load, a firewall or client isolation is blocking it. Allow the relay’s port, use a hotspot, or run the relay on a server.',
    ),
  }
}

function checkDirectRoutes({ routes, unreachedCount }: ClassConnections, t: Translator): Finding {
  if (unreachedCount > 0)
    return {
      result: 'problem',
      text: t(
        '{count, plural, one {1 device cannot connect to this computer.} other {{count} devices cannot connect to this computer.}} Use a hotspot, or run your own relay to carry the traffic.',
        { count: unreachedCount },
      ),
    }
  const count = routes.filter(route => route !== 'direct').length
  if (count === 0) return { result: 'passed', text: t('Every device has a direct connection to this computer.') }
  if (routes.length > directAudienceMax)
    return { result: 'passed', text: t('In a class this large, devices reach this computer through the relay.') }
  return {
    result: 'pending',
    text: t(
      '{count, plural, one {1 device has no direct connection.} other {{count} devices have no direct connection.}} If this lasts, the network blocks traffic between devices (client isolation). The class still works through the relay, but live runs are slower. A hotspot avoids this.',
      { count },
    ),
  }
}

const signs = { passed: '✓', pending: '…', problem: '✗' }

export function renderConnectionCheck(connections: ClassConnections, t: Translator): TemplateResult {
  const findings = checkConnections(connections, t)
  const hasProblem = findings.some(({ result }) => result === 'problem')
  return html`<details class="connection-check verdicts">
    <summary class=${hasProblem ? 'error' : ''}>${hasProblem ? t('Connection check: action needed') : t('Connection check')}</summary>
    <ul>${findings.map(({ result, text }) => html`<li class=${result}><span aria-hidden="true">${signs[result]}</span><span>${text}</span></li>`)}</ul>
  </details>`
}
