// One workload for each activity of a class. A workload resolves once every student has seen its result.

import { expect } from 'vitest'
import type { MinerModel } from '../../../../src/services/activities/chains/miner-model.ts'
import type { ValidatorModel } from '../../../../src/services/activities/chains/validator-model.ts'
import type { DhtModel } from '../../../../src/services/activities/dht/dht-model.ts'
import type { DocumentModel } from '../../../../src/services/activities/document/document-model.ts'
import type { GossipModel } from '../../../../src/services/activities/gossip/gossip-model.ts'
import type { JoinedClass } from '../../../../src/services/classroom/joined-class.ts'
import { modelOf, type PlayingClass, settled, until } from '../classroom/playing-class.ts'

interface ActivityWorkload {
  /** The lesson's step. */
  readonly step: string
  readonly isForWholeClass?: true
  run(hall: PlayingClass): Promise<unknown>
}

const perform = ({ activity }: JoinedClass, action: string, parameters: object): Promise<unknown> =>
  activity!.session!.perform(action, parameters as never)

const groupsOf = (hall: PlayingClass): JoinedClass[][] =>
  hall.lesson.activity!.groups.map(group => group.map(id => hall.student(id)))

export const activityWorkloads: Readonly<Record<string, ActivityWorkload>> = {
  'Gossip activity': {
    step: 'activity: gossip; pace: 0',
    isForWholeClass: true,
    async run({ students }) {
      await settled(Promise.all(students.slice(0, 5).map(student => perform(student, 'spread', { text: 'Hello' }))))
      await until(() => students.every(student => modelOf<GossipModel>(student).rumors.length === 5))
    },
  },

  'DHT activity': {
    step: 'activity: dht',
    isForWholeClass: true,
    async run({ students }) {
      const inParallel = (action: string, parametersOf: (index: number) => object) =>
        settled(Promise.all(students.map((student, index) => perform(student, action, parametersOf(index)))))
      await inParallel('store', index => ({ key: `key ${index}`, value: `value ${index}` }))
      for (const round of [1, 2, 3]) {
        const ownerFor = (index: number) => (index + 7 * round) % students.length
        await inParallel('lookUp', index => ({ key: `key ${ownerFor(index)}` }))
        const values = students.map(student => modelOf<DhtModel>(student).report.operation?.value)
        expect(values).toEqual(students.map((_, index) => `value ${ownerFor(index)}`))
      }
    },
  },

  'Document activity': {
    step: 'activity: document',
    async run(hall) {
      await settled(Promise.all(hall.students.map(student => perform(student, 'insert', { text: 'Hello' }))))
      const wordCountOf = (student: JoinedClass) => modelOf<DocumentModel>(student).text.split('Hello').length - 1
      await until(() => groupsOf(hall).every(group => group.every(student => wordCountOf(student) === group.length)))
    },
  },

  'Proof-of-work activity': {
    step: 'activity: proof-of-work',
    async run(hall) {
      const heightOf = (student: JoinedClass) => modelOf<MinerModel>(student).report.blocks[0]?.height
      await until(() => hall.students.every(student => heightOf(student) === 0))
      for (const height of [1, 2, 3]) {
        await settled(Promise.all(groupsOf(hall).map(group => perform(group[height]!, 'mine', {}))))
        await until(() => hall.students.every(student => heightOf(student) === height))
      }
    },
  },

  'Proof-of-stake activity': {
    step: 'activity: proof-of-stake',
    async run({ students }) {
      const models = students.map(modelOf<ValidatorModel>)
      await until(() => models.every(({ balance, report }) => balance > 0 && report.chain!.finalizedSlot >= 3), 60_000)
    },
  },
}
