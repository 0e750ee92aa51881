// Explains how a tab can reach other peers: by browser tabs, relay, manual invitation, and direct connection.

import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import type { Incompatibility } from '../../network/base/versions/version-tracker.ts'
import type { ConnectionFailureSummary } from '../../services/page/connection-failures.ts'

type ConnectionMethod = 'tabs' | 'relay' | 'invitation' | 'direct'

export type RelayState = 'none' | 'sought' | 'joined'

export interface ConnectivityStep {
  readonly step: ConnectionMethod
  readonly isReached: boolean
  readonly explanation: string
}

export interface ConnectivityStatus {
  readonly relay: RelayState | 'incompatible'
  /** Whether the page uses public third-party servers. */
  readonly meetsAnywhere: boolean
  readonly hasAcceptedInvitation: boolean
  /** Route of each connected peer. */
  readonly routes: readonly string[]
  readonly failures: ConnectionFailureSummary
}

const connectionErrorMessages = {
  'no-candidates': msg(
    'This browser finds no way to connect directly. Check the network, and whether a firewall or an extension blocks WebRTC.',
  ),
  'turn-rejected': msg(
    "The TURN server rejected the credentials. They may have expired: reload the page, or tell the site's operator.",
  ),
  unreachable: msg(
    'A firewall or router blocks direct connections. Use the same Wi-Fi, a phone as a hotspot, or a page with a relay.',
  ),
  late: msg('No answer came in time. This is repeated. If it keeps failing, use another network.'),
  declined: msg('The other device gave up. This is repeated. If it keeps failing, reload both pages.'),
  forged: msg('The connection data was changed on the way. Use another network.'),
  'other-password': msg('Someone uses another password for this room. Compare your passwords.'),
  'guess-limit': msg(
    'Many devices are joining this room, or somebody is guessing its password, so new devices have to wait. Keep this page open: it can take some minutes.',
  ),
  other: msg('The attempt failed and will be repeated. If it keeps failing, reload both pages.'),
}

export function connectivitySteps(
  { relay, meetsAnywhere, hasAcceptedInvitation, routes, failures }: ConnectivityStatus,
  t: Translator,
): ConnectivityStep[] {
  const directCount = routes.filter(route => route === 'direct').length
  const turnCount = routes.filter(route => route === 'turn').length
  const relayWords = meetsAnywhere
    ? {
        none: t('This page has no relay, so other devices cannot be found automatically.'),
        sought: publicServersText(false, t),
        joined: publicServersText(true, t),
      }
    : {
        none: t('This page has no relay, so other devices cannot be found automatically.'),
        sought: t('The relay does not respond. Connecting will be tried again.'),
        joined: t('The relay connects this tab with other devices.'),
      }
  const { unreachedCount, cause } = failures
  const reason = cause === null ? '' : ` ${t(connectionErrorMessages[cause])}`
  const unreached = unreachedCount === 0 ? '' : ` ${unreachedDevicesText(failures, t)}`
  const turn =
    turnCount === 0
      ? ''
      : t(
          '{count, plural, one {Data is sent to 1 peer through a TURN server.} other {Data is sent to {count} peers through a TURN server.}}',
          { count: turnCount },
        )
  return [
    { step: 'tabs', isReached: true, explanation: t('Tabs of the same browser find each other without a server.') },
    {
      step: 'relay',
      isReached: relay === 'joined',
      explanation: relay === 'incompatible' ? t('The relay and this page run different versions.') : relayWords[relay],
    },
    {
      step: 'invitation',
      isReached: hasAcceptedInvitation,
      explanation: hasAcceptedInvitation
        ? t('An invitation has connected this tab with another device.')
        : t('Devices without a common server can connect by an invitation that you send yourself.'),
    },
    directCount > 0
      ? {
          step: 'direct',
          isReached: true,
          explanation: `${t('{count, plural, one {Data is sent directly to 1 peer.} other {Data is sent directly to {count} peers.}}', { count: directCount })}${turn && ` ${turn}`}${unreached}`,
        }
      : {
          step: 'direct',
          isReached: false,
          explanation: `${turn || t('Tried with every peer. Until it works, one of the connections above is used.')}${unreached || reason}`,
        },
  ]
}

/** The privacy notice is always included, because even a server that refuses or ignores us sees the IP address. */
export const publicServersText = (areResponding: boolean, t: Translator): string =>
  areResponding
    ? t('Public servers help to find people on other networks. They see your IP address, but not what you send.')
    : `${t('Public servers help to find people on other networks. They see your IP address, but not what you send.')} ${t('The public servers do not respond. Connecting will be tried again.')}`

/** Empty if every discovered device is reachable. */
export const unreachedDevicesText = ({ unreachedCount, cause }: ConnectionFailureSummary, t: Translator): string =>
  unreachedCount === 0 || cause === null
    ? ''
    : `${t('{count, plural, one {A device was found but cannot be reached.} other {{count} devices were found but cannot be reached.}}', { count: unreachedCount })} ${t(connectionErrorMessages[cause])}`

/** Empty if every peer and relay runs this page's version. */
export function incompatibilityText(incompatibilities: readonly Incompatibility[], t: Translator): string {
  if (incompatibilities.length === 0) return ''
  if (incompatibilities.some(({ mustUpdate }) => mustUpdate === 'self'))
    return t('A newer version is available, and others already use it. Reload this page to update.')
  if (incompatibilities.some(({ kind }) => kind === 'relay'))
    return t("The relay runs an older version, so it cannot connect this page. Ask the site's operator to update it.")
  return t(
    '{count, plural, one {Another member runs an older version, and must update to take part.} other {{count} members run an older version, and must update to take part.}}',
    { count: incompatibilities.length },
  )
}

/** Routes through further relays are named `relay2` and so on. */
export function stepOfPeerConnection(route: string): ConnectionMethod | 'turn' | 'others' {
  if (route === 'member' || route === 'others') return 'others'
  return route === 'direct' || route === 'turn' || route === 'tabs' || route === 'invitation' ? route : 'relay'
}

export const routeMessages = {
  tabs: msg('same browser'),
  relay: msg('through the relay'),
  invitation: msg('by invitation'),
  direct: msg('direct'),
  turn: msg('through a TURN server'),
  others: msg('through other peers'),
}
