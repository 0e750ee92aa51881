// Copies URL parameters to the attributes of a lab, which validates them.

import { splitFragment, withLinkFields } from '../../src/network/room/link.ts'
import { replacePageUrl, showLiveRunInUrl, upgradePageUrl } from '../shared/page-url.ts'

/** Those that a class takes over from a lab. */
export const runAttributes = ['protocol', 'scenario', 'seed', 'nodes', 'mutant', 'options', 'beside'] as const

/** `lab` is an alias of `protocol`. A link cannot set `relays`, or its author could make the page contact any server. */
export function setLabFromUrl(lab: HTMLElement): void {
  upgradePageUrl()
  showLiveRunInUrl(lab)
  const { searchParams } = new URL(location.href)
  const { fields } = splitFragment(location.href)
  for (const name of [...runAttributes, 'moment']) {
    const value = searchParams.get(name)
    if (value !== null) lab.setAttribute(name, value)
  }
  const protocol = fields.get('lab') ?? searchParams.get('protocol') ?? searchParams.get('lab') ?? 'raft'
  // This page has only one lab, so any room link is meant for it.
  if (fields.has('room') && !fields.has('lab'))
    replacePageUrl(withLinkFields(location.href, new URLSearchParams([...fields, ['lab', protocol]])))
  const runOn = searchParams.get('run-on')
  const isLinked = fields.has('room') || fields.has('swarm-lab') // Such a link decides where the lab runs.
  if (runOn === 'off' || (!isLinked && (runOn === 'tabs' || runOn === 'devices'))) lab.setAttribute('run-on', runOn)
  // `storm` is in older links.
  lab.toggleAttribute('random-faults', searchParams.has('random-faults') || searchParams.has('storm'))
  lab.setAttribute('protocol', protocol)
}
