// Shows which peers vote and whether they can commit, and offers recovery when the majority is gone.

import type { PeerId, ReplicatedState, Room } from 'tabswarm'
import { ask, element } from '../shared/dialogs.ts'
import { text } from './messages.ts'
import type { Command, Seats } from './reducer.ts'

export function showReplicas(room: Room, seats: ReplicatedState<Seats, Command, boolean>): void {
  const availability = document.querySelector('#availability')!
  const list = document.querySelector('#replicas')!
  const recover = document.querySelector<HTMLButtonElement>('#recover')!
  const recovery = document.querySelector<HTMLElement>('#recovery')!
  const archive = document.querySelector<HTMLElement>('#archive')!
  const offline = document.querySelector<HTMLInputElement>('#offline')!
  let recoveryProgress = ''

  const nameOf = (id: PeerId) => (id === room.self ? text.you : room.peers.get(id)?.name || text.unnamed)
  const row = (name: string, role: string) =>
    element('li', {}, element('span', {}, name), ' ', element('span', { className: 'quiet' }, role))

  function render(): void {
    const { reason, canRecover, leader, voters, voterCount, learners, recoveryCount } = seats.status
    const problems: Partial<Record<string, [tone: string, message: string]>> = {
      connecting: ['warning', text.connecting],
      upgrading: ['warning', text.connecting],
      offline: ['warning', text.disconnected],
      'storage-full': ['bad', text.storageFull],
      incompatible: ['bad', text.incompatible],
      'no-majority': ['bad', text.noMajority(voters.length, voterCount)],
    }
    const [tone, message] =
      reason === null
        ? ['good', text.available(voters.length, voterCount)]
        : (problems[reason] ?? ['bad', text.stopped])
    availability.className = `notice ${tone}`
    if (availability.textContent !== message) availability.textContent = message

    list.replaceChildren(
      ...voters.map(id => row(nameOf(id), id === leader ? text.leader : text.voter)),
      ...Array.from({ length: voterCount - voters.length }, () => row(text.unreachable, text.voter)),
      ...learners.map(id => row(nameOf(id), text.learner)),
    )
    recover.hidden = !canRecover
    recovery.textContent = (reason !== null && recoveryProgress) || (recoveryCount > 0 ? text.recovered : '')
    recovery.hidden = recovery.textContent === ''
    if (reason === null) recoveryProgress = ''

    const [lost] = seats.archives
    archive.hidden = lost === undefined
    if (lost)
      archive.querySelector('a')!.href = `data:application/json,${encodeURIComponent(JSON.stringify(lost.state))}`
  }

  // Recovery can lose committed bookings, so a person has to decide, never the app.
  recover.onclick = async () => {
    if (!(await ask(text.recoverTitle, text.recoverWarning, text.recoverAnyway))) return
    recoveryProgress = text.recovering
    render()
    recoveryProgress = await seats.recover().then(
      () => '',
      () => text.recoveryFailed,
    )
    render()
  }
  archive.querySelector('button')!.onclick = () => seats.discardArchive(seats.archives[0]!.id)
  offline.onchange = () => (offline.checked ? room.disconnect() : room.reconnect())

  seats.subscribe(render)
  room.subscribe(render)
}
