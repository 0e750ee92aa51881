// Explains how a tab can reach other peers: by browser tabs, relay, manual invitation, and direct connection.

import type { ConnectionMethod, RoomTexts } from '../../locales/room/texts.ts'
import type { ConnectionFailureSummary } from './connection-failures.ts'

export type RelayState = 'none' | 'sought' | 'joined'

export interface ConnectivityStep {
  readonly step: ConnectionMethod
  readonly isReached: boolean
  readonly explanation: string
}

export interface ConnectivityStatus {
  readonly relay: RelayState
  /** The page uses public servers of third parties. */
  readonly meetsAnywhere: boolean
  readonly hasAcceptedInvitation: boolean
  /** Route of each connected peer. */
  readonly routes: readonly string[]
  readonly failures: ConnectionFailureSummary
}

export function connectivitySteps(
  { relay, meetsAnywhere, hasAcceptedInvitation, routes, failures }: ConnectivityStatus,
  texts: RoomTexts,
): ConnectivityStep[] {
  const directCount = routes.filter(route => route === 'direct').length
  const relayWords = meetsAnywhere
    ? { none: texts.noRelay, sought: publicServersText(false, texts), joined: publicServersText(true, texts) }
    : { none: texts.noRelay, sought: texts.relayNotResponding, joined: texts.relayConnected }
  const { unreachedCount, cause } = failures
  const reason = cause === null ? '' : ` ${texts.connectionError[cause]}`
  const unreached = unreachedCount === 0 ? '' : ` ${unreachedDevicesText(failures, texts)}`
  return [
    { step: 'tabs', isReached: true, explanation: texts.tabsHint },
    { step: 'relay', isReached: relay === 'joined', explanation: relayWords[relay] },
    {
      step: 'invitation',
      isReached: hasAcceptedInvitation,
      explanation: hasAcceptedInvitation ? texts.manuallyConnected : texts.manualHint,
    },
    directCount > 0
      ? { step: 'direct', isReached: true, explanation: `${texts.directPeers(directCount)}${unreached}` }
      : { step: 'direct', isReached: false, explanation: `${texts.directPending}${unreached || reason}` },
  ]
}

/** Servers that refuse or do not respond see the IP address, too. */
export const publicServersText = (areResponding: boolean, texts: RoomTexts): string =>
  areResponding ? texts.publicServersConnected : `${texts.publicServersConnected} ${texts.publicServersNotResponding}`

/** Empty if all devices that were found are in the room. */
export const unreachedDevicesText = ({ unreachedCount, cause }: ConnectionFailureSummary, texts: RoomTexts): string =>
  unreachedCount === 0 || cause === null
    ? ''
    : `${texts.unreachedDevices(unreachedCount)} ${texts.connectionError[cause]}`

/** Routes through further relays are named `relay2` and so on. */
export function stepOfPeerConnection(route: string): ConnectionMethod | 'others' {
  if (route === 'member' || route === 'others') return 'others'
  return route === 'direct' || route === 'tabs' || route === 'invitation' ? route : 'relay'
}
