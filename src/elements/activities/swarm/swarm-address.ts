// Decides which room a page's swarm uses and how far it reaches. The tabs of a browser agree on both through
// localStorage, and other devices learn them from an invitation link.

import { enumOf, type Infer, record, textOf } from '../../../engine/core/schema.ts'
import { randomId } from '../../../network/identity/random-id.ts'
import { sharedPageUrl } from '../../../network/room/shared-page-url.ts'
import { siteOfPage } from '../../../network/room/site.ts'
import { RoomSettingError } from '../../room/join-error.ts'
import { pageHasRelay } from './invite-panel.ts'
import { load, save } from './web-storage.ts'

const savedAddress = record({ room: textOf(256), reach: enumOf('browser', 'relay', 'public') })

/** `browser` contacts no server, `relay` the one that serves the page, and `public` Nostr relays and STUN servers. */
type Reach = Infer<typeof savedAddress>['reach']

const linkedRoomPattern = /^[0-9a-f]{32}$/
/** Without storage, tabs can only find each other under a fixed name. It is never used beyond this browser. */
const fallbackRoom = 'this browser'

const secretRoomName = (): string => randomId() + randomId()

export class SwarmAddress {
  /** `own` is the visitor's own swarm, `link` one that they were invited to, and `attribute` one that the page names. */
  readonly source: 'own' | 'link' | 'attribute'
  readonly hasStorage = save('localStorage', 'tabswarm storage check', true)
  /** Prefixes everything that is stored about this swarm. */
  readonly key: string
  room: string
  reach: Reach
  readonly #linkWantsPublicServers: boolean

  constructor(roomAttribute: string) {
    const { searchParams } = new URL(location.href)
    const linkedRoom = searchParams.get('swarm')
    this.source = roomAttribute !== '' ? 'attribute' : linkedRoom !== null ? 'link' : 'own'
    if (this.source === 'link' && !linkedRoomPattern.test(linkedRoom!))
      throw new RoomSettingError(t => t('this invitation link is damaged. Ask for a new one.'))
    const namedRoom = roomAttribute || linkedRoom
    this.key = `tabswarm swarm ${siteOfPage()} ${namedRoom ?? ''}`
    this.room = namedRoom ?? (this.hasStorage ? secretRoomName() : fallbackRoom)
    this.reach = namedRoom !== null && pageHasRelay() ? 'relay' : 'browser'
    if (!this.reload()) this.#save()
    this.#linkWantsPublicServers = namedRoom !== null && searchParams.get('meet') === 'anywhere'
  }

  /** The link asks for public servers, and the visitor has not agreed yet. */
  get needsConsent(): boolean {
    return this.#linkWantsPublicServers && this.reach !== 'public'
  }

  /** Other devices open this link to join. */
  get link(): string {
    const url = sharedPageUrl()
    url.search = location.search
    url.hash = location.hash
    if (this.source !== 'attribute') url.searchParams.set('swarm', this.room)
    if (this.reach === 'public') url.searchParams.set('meet', 'anywhere')
    return url.href
  }

  /** Adopts what another tab has saved, and returns whether there was anything. */
  reload(): boolean {
    const saved = load(this.#area, this.key, savedAddress)
    if (saved !== null) Object.assign(this, saved)
    return saved !== null
  }

  setReach(reach: Reach): void {
    if (reach !== 'browser' && this.source === 'own' && this.room === fallbackRoom) this.room = secretRoomName()
    this.reach = reach
    this.#save()
  }

  /** A guest's consent to public servers lasts only as long as its tab. */
  get #area() {
    return this.source === 'own' ? 'localStorage' : 'sessionStorage'
  }

  #save(): void {
    save(this.#area, this.key, { room: this.room, reach: this.reach })
  }
}
