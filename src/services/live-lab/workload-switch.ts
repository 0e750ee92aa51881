// Any participant can turn a live lab's workload on or off for everybody. The latest change wins.

import { bool, record, uint } from '../../engine/core/schema.ts'
import type { Room } from '../../network/room/room.ts'

const setting = record({ isOn: bool, version: uint })

export class WorkloadSwitch {
  readonly #records

  constructor(room: Room, lab: string) {
    this.#records = room.records(`workload ${lab}`, setting)
  }

  get isOn(): boolean {
    return this.#latest.isOn
  }

  set(isOn: boolean): void {
    this.#records.publish({ isOn, version: this.#latest.version + 1 })
  }

  /** Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void {
    return this.#records.subscribe(listener)
  }

  /** Between simultaneous changes, "off" wins. */
  get #latest() {
    const settings = [...this.#records.all.values()]
    settings.sort((left, right) => right.version - left.version || Number(left.isOn) - Number(right.isOn))
    return settings[0] ?? { isOn: true, version: 0 }
  }
}
