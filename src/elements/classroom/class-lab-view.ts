// Renders the lab element on a class's page.

import { html, nothing, type TemplateResult } from 'lit'
import { loadElement } from '../element-loaders.ts'
import { shareLinkPrefix } from '../lab/url-hash-controller.ts'

/** The lab's initial attributes. Empty ones are omitted. */
export type FirstLab = { readonly protocol: string } & Partial<
  Readonly<Record<'scenario' | 'seed' | 'nodes' | 'mutant' | 'options' | 'beside', string>>
>

export interface ClassLabOptions {
  /** The instructor's lab is broadcast to the class, so it must not open links from the URL by itself. */
  readonly isInstructor: boolean
  /**
   * If false, the lab only follows the instructor: it has no panels and ignores input, but screen readers can still
   * read it.
   */
  readonly isFree: boolean
  readonly isHidden: boolean
  /** Leaves out the lab's panels. Its player and keyboard shortcuts still work. */
  readonly isProjected: boolean
  /** Called when the lab switches to another run. */
  readonly changed: () => void
}

export function renderClassLab(
  firstLab: FirstLab,
  { isInstructor, isFree, isHidden, isProjected, changed }: ClassLabOptions,
): TemplateResult {
  const { protocol, scenario, seed, nodes, mutant, options, beside } = firstLab
  return html`<swarm-lab class=${isHidden ? 'joining' : nothing} loading="eager" run-on="off" protocol=${protocol} scenario=${scenario || nothing}
    seed=${seed || nothing} nodes=${nodes || nothing} mutant=${mutant || nothing} options=${options || nothing} beside=${beside || nothing}
    ?compact=${!isFree || isProjected} .isFollowing=${!isFree} keys=${isFree ? nothing : 'off'} links=${isInstructor ? 'off' : nothing}
    @swarm-run=${changed}></swarm-lab>`
}

/**
 * A share link created in a class points to the classroom page, so it must also work for visitors who are not in a
 * class.
 */
export function renderSharedRun(): TemplateResult | typeof nothing {
  if (!location.hash.startsWith(shareLinkPrefix)) return nothing
  void loadElement('swarm-lab')
  return html`<swarm-lab></swarm-lab>`
}
