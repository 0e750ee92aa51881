// The lab element in the page of a class.

import { html, nothing, type TemplateResult } from 'lit'
import { loadElement } from '../element-loaders.ts'
import { shareLinkPrefix } from '../lab/url-hash-controller.ts'

/** The attributes with which the element begins; empty ones are left out. */
export type FirstLab = { readonly protocol: string } & Partial<
  Readonly<Record<'scenario' | 'seed' | 'nodes' | 'mutant' | 'options' | 'beside', string>>
>

export interface ClassLabOptions {
  /** What the lab of the lecturer shows is published, so it does not open links by itself. */
  readonly isLecturer: boolean
  /** A lab that only follows has no panels, and does not react to a touch. It can be read with a screen reader. */
  readonly isFree: boolean
  readonly isHidden: boolean
  /** It shows another run. */
  readonly changed: () => void
}

export function renderClassLab(
  firstLab: FirstLab,
  { isLecturer, isFree, isHidden, changed }: ClassLabOptions,
): TemplateResult {
  const { protocol, scenario, seed, nodes, mutant, options, beside } = firstLab
  return html`<swarm-lab class=${isHidden ? 'joining' : nothing} loading="eager" run-on="off" protocol=${protocol} scenario=${scenario || nothing}
    seed=${seed || nothing} nodes=${nodes || nothing} mutant=${mutant || nothing} options=${options || nothing} beside=${beside || nothing}
    ?compact=${!isFree} .isFollowing=${!isFree} keys=${isFree ? nothing : 'off'} links=${isLecturer ? 'off' : nothing}
    @swarm-run=${changed}></swarm-lab>`
}

/** A share link that was made in a class leads to its page, also for somebody who is in no class. */
export function renderSharedRun(): TemplateResult | typeof nothing {
  if (!location.hash.startsWith(shareLinkPrefix)) return nothing
  void loadElement('swarm-lab')
  return html`<swarm-lab></swarm-lab>`
}
