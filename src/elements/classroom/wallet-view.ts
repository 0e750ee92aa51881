// Renders the wallet for a class's live run, if the lab has one.

import { html, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import type { ClassCluster } from '../../services/classroom/class-cluster.ts'
import { loadElement } from '../element-loaders.ts'

export function renderRunWallet(run: ClassCluster | null, t: Translator): TemplateResult | typeof nothing {
  const wallet = run?.lab.onRealPeers?.wallet
  if (run === null || wallet === undefined) return nothing
  void loadElement('swarm-miners')
  const { cluster } = run
  const names = new Map(
    cluster.nodes
      .filter(node => node.isReachable)
      .map(({ id: node, peer }) => [node, run.nameOf(peer) || t('Instructor')]),
  )
  return html`<swarm-miners .cluster=${cluster} .wallet=${wallet} .names=${names} .mayMine=${run.mayMine}></swarm-miners>`
}
