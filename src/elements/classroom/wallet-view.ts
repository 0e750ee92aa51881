// Mining and paying in a run of the class, for a lab about money.

import { html, nothing, type TemplateResult } from 'lit'
import type { Translator } from '../../locales/translator.ts'
import type { Room } from '../../network/room/room.ts'
import type { Lesson } from '../../services/classroom/lesson.ts'
import { loadElement } from '../element-loaders.ts'
import type { ClassCluster } from './class-cluster.ts'

export function renderRunWallet(
  run: ClassCluster | null,
  room: Room,
  { lecturers }: Lesson,
  t: Translator,
): TemplateResult | typeof nothing {
  const wallet = run?.lab.onRealPeers?.wallet
  if (run === null || wallet === undefined) return nothing
  void loadElement('swarm-wallet')
  const { cluster } = run
  const names = new Map(
    cluster.nodes
      .filter(node => node.isReachable)
      .map(({ id: node, peer }) => [
        node,
        lecturers.includes(peer) ? t('Lecturer') : (peer === room.self ? room : room.peers.get(peer))?.name || node,
      ]),
  )
  return html`<swarm-wallet .cluster=${cluster} .wallet=${wallet} .names=${names} .mayMine=${run.mayMine}></swarm-wallet>`
}
