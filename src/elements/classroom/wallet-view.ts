// Renders the wallet for a class's live run, if the lab has one.

import { html, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import type { ClassCluster } from '../../services/classroom/class-cluster.ts'
import { loadElement } from '../element-loaders.ts'
import { nodeNamesOf } from '../lab/node-owners.ts'

export function renderRunWallet(
  run: ClassCluster | null,
  t: Translator,
  { isCompact = false } = {},
): TemplateResult | typeof nothing {
  const wallet = run?.lab.onRealPeers?.wallet
  if (run === null || wallet === undefined) return nothing
  void loadElement('swarm-miners')
  const { cluster, mayMine } = run
  return html`<swarm-miners .cluster=${cluster} .wallet=${wallet} .names=${nodeNamesOf(run, cluster.members, t)}
    .mayMine=${mayMine} .isClass=${true} .isCompact=${isCompact}></swarm-miners>`
}
