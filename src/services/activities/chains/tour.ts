// The part of a tour that both blockchain activities share.

import type { Notice } from '../notices.ts'
import { Tour } from '../tour.ts'
import type { ChainModel } from './chain-model.ts'
import type { ChainSession } from './session.ts'

export const paidCoins = 10

export abstract class ChainTour<Session extends ChainSession<any, any, any, any>> extends Tour<Session> {
  /** Explains why the page's blocks and coins are gone after its chain has met an older one. */
  protected override notices(): Notice[] {
    const { hasYielded, manifest } = (this.session.actor as ChainModel).cluster
    const text = this.t(
      'Two chains that started separately have met. This page’s chain was younger, so its peers gave it up and joined the older one.',
    )
    return [...(hasYielded ? [{ key: manifest.id, text }] : []), ...super.notices()]
  }
}
