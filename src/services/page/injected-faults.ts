// Injected faults as a visitor sees them: each has a label, and can be removed by itself.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Translator } from '../../locales/translator.ts'
import type { ActiveFaults, SubroomFault } from '../../network/app/subroom/active-faults.ts'

/** `SwarmFaults` has this shape. A live lab translates between its nodes and their peers. */
export interface FaultControls {
  readonly active: Pick<ActiveFaults, 'isCut' | 'isOffline' | 'sideOf' | 'impairmentOf'>
  /** The faults in effect that this page can undo, oldest first. */
  readonly injected: readonly SubroomFault[]
  mayInject(fault: SubroomFault): boolean
  /** May throw if too many links have faults. */
  inject(fault: SubroomFault): unknown
  clear(): void
}

export interface ListedFault {
  readonly key: string
  readonly type: 'partition' | 'offline' | 'cut' | 'delay' | 'loss'
  readonly label: string
  /** The faults that remove it. */
  readonly undo: readonly SubroomFault[]
}

/** A longer list of names would not fit a line. */
const sideNamesMax = 3

/** The two directions of a link are listed as one fault. */
export function listFaults(
  injected: readonly SubroomFault[],
  members: readonly PeerId[],
  nameOf: (id: PeerId) => string,
  t: Translator,
): ListedFault[] {
  const listed = new Map<string, ListedFault>()
  const add = (type: ListedFault['type'], subject: readonly (PeerId | null)[], label: string, undo: SubroomFault) => {
    const key = `${type} ${subject.toSorted().join()}`
    const known = listed.get(key)
    listed.set(key, { key, type, label: known?.label ?? label, undo: [...(known?.undo ?? []), undo] })
  }
  const sideText = (side: readonly PeerId[]) =>
    side.length > sideNamesMax
      ? t('{count, plural, one {# peer} other {# peers}}', { count: side.length })
      : side.map(nameOf).join(', ')

  for (const fault of injected) {
    if (fault.type === 'partition') {
      const others = fault.groups.slice(1).map(side => side.filter(id => members.includes(id)))
      const sides = [members.filter(id => !others.flat().includes(id)), ...others].filter(side => side.length > 0)
      const label = t('Partition: {sides}', { sides: sides.map(sideText).join(' | ') })
      if (fault.groups.slice(1).flat().length > 0) add('partition', [], label, { type: 'partition', groups: [members] })
    }
    if (fault.type === 'crash')
      add('offline', [fault.node], t('{name} is offline', { name: nameOf(fault.node) }), {
        type: 'restart',
        node: fault.node,
      })
    if (!('from' in fault)) continue
    const ends = [fault.from, fault.to]
    const [only, second] = ends.filter(end => end !== null)
    const link = ends.map(end => (end === null ? t('all') : nameOf(end))).join(' ↔ ')
    if (fault.type === 'cut' && only !== undefined && second === undefined)
      add('offline', [only], t('{name} is offline', { name: nameOf(only) }), { ...fault, type: 'mend' })
    else if (fault.type === 'cut') add('cut', ends, t('{link} cut', { link }), { ...fault, type: 'mend' })
    if (fault.type === 'delay' && fault.highMs > 0)
      add('delay', ends, t('{link} delayed by {ms} ms', { link, ms: fault.highMs }), { ...fault, lowMs: 0, highMs: 0 })
    if (fault.type === 'loss' && fault.perMille > 0)
      add('loss', ends, t('{link} loses {percent}%', { link, percent: fault.perMille / 10 }), { ...fault, perMille: 0 })
  }
  return [...listed.values()]
}
