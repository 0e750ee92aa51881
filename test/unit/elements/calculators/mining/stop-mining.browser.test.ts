// The wallet always offers a way to stop this page's miner.

import { afterEach, expect, it, vi } from 'vitest'
import { SwarmMiners } from '../../../../../src/elements/lab/live-cluster/swarm-miners.ts'
import { memberIds, peerId } from '../../../../../src/engine/core/ids.ts'
import { pageMiner } from '../../../../../src/services/mining/page-miner.ts'

customElements.define('swarm-miners', SwarmMiners)
afterEach(() => {
  document.body.replaceChildren()
  vi.restoreAllMocks()
})

/** The page hosts two nodes. */
async function buttonsIfUp(runningNodes: readonly string[]): Promise<string[]> {
  const [self, members] = [peerId('ann'), memberIds(2)]
  const cluster = {
    self,
    members,
    node: (node: string) => (runningNodes.includes(node) ? {} : undefined),
  }
  const wallet = document.body.appendChild(
    Object.assign(new SwarmMiners(), { cluster, wallet: { accountsIn: () => [] } }),
  )
  await wallet.updateComplete
  return [...wallet.renderRoot.querySelectorAll('button')].map(button => button.textContent)
}

it("the wallet switches to a running node if the page's first node has crashed", async () => {
  expect(await buttonsIfUp(['n2'])).toEqual(['Stop mining', 'Pay'])
})

it("a miner can be stopped even if the cluster shows none of the page's nodes as running", async () => {
  expect(await buttonsIfUp([])).toEqual([])
  vi.spyOn(pageMiner, 'hasSearches', 'get').mockReturnValue(true)
  expect(await buttonsIfUp([])).toEqual(['Stop mining'])
})
