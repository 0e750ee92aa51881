// Collects the peers and relays that a room's adapters currently see running another wire version.

import { wireVersion } from './greeting.ts'

/** A peer or relay that is present, but cannot work with this peer because it runs another version of Tabswarm. */
export interface Incompatibility {
  readonly kind: 'peer' | 'relay'
  /** The peer's ID, or the relay's URL. */
  readonly id: string
  /** The side with the older version. */
  readonly mustUpdate: 'self' | 'other'
  /** The other side's wire version. */
  readonly version: number
}

export type IncompatibleParty = Omit<Incompatibility, 'mustUpdate'>

export class VersionTracker {
  /** This peer's wire version. Only tests choose another. */
  readonly own: number
  onChange: () => void = () => {}
  readonly #bySource = new Map<object, readonly IncompatibleParty[]>()

  constructor(own = wireVersion) {
    this.own = own
  }

  /** Replaces the source's previous report. A source must bound its list, and report an empty one when it closes. */
  report(source: object, parties: readonly IncompatibleParty[]): void {
    if (parties.length > 0) this.#bySource.set(source, parties)
    else if (!this.#bySource.delete(source)) return
    this.onChange()
  }

  /** Lists a party once, even if several sources see it. */
  incompatibilities(): Incompatibility[] {
    const parties = [...this.#bySource.values()].flat().filter(({ version }) => version !== this.own)
    const distinct = new Map(parties.map(party => [`${party.kind} ${party.id}`, party]))
    return [...distinct.values()].map(party => ({ ...party, mustUpdate: party.version > this.own ? 'self' : 'other' }))
  }
}
