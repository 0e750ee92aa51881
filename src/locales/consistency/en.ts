// English texts of <swarm-consistency> and <swarm-transactions>.

import type { ConsistencyTexts } from './texts.ts'

export const en: ConsistencyTexts = {
  title: 'What may a reader see?',
  introduction:
    'Three people write and read two numbers, x and y, which begin with 0. Each bar lasts from the question to the answer. The stronger a promise, the fewer of such stories it allows.',
  operations: 'Operations over time',
  keys: 'Time runs from left to right. Drag a bar, or move it with the arrow keys; with Shift they change its length. A click on a read changes what it returns.',
  write: values => `write ${values}`,
  read: values => `read ${values}`,
  allowed: 'allows this',
  forbidden: 'forbids this',
  allowedCount: (allowed, all) => `${allowed} of ${all} models allow this.`,
  whyForbidden: {
    linearizable: 'Ana’s write had ended before Ben asked, and he still reads 0.',
    sequential: 'For Ana the 2 came after the 1, and for Ben the 1 after the 2. No single order fits both.',
    causal: 'Ben writes 2 and then reads 1, so in his order the 1 is newer. Then the 2 cannot come back.',
    readYourWrites: 'Ana has written 1, and reads 0.',
    monotonicReads: 'Ben has seen the 1, and then reads the older 0.',
    monotonicWrites: 'Ana wrote x before y. Ben sees her y, but not her x.',
    writesFollowReads: 'Ben wrote y after he had read x = 1. Cleo sees his y, but not that x.',
  },
  showExample: 'What it forbids',
  showExampleOf: model => `What it forbids: ${model}`,
  comparison: {
    choices: ['First model', 'Second model'],
    show: 'Show the smallest difference',
    result: (allowing, forbidding) =>
      `“${allowing}” allows this, and “${forbidding}” forbids it. No story with fewer operations tells them apart.`,
  },
  models: {
    linearizable: {
      title: 'Linearizable',
      says: 'As if there were one copy: whoever asks later sees what was written before.',
    },
    sequential: { title: 'Sequential', says: 'One order for all, but it may lag behind the clock.' },
    causal: {
      title: 'Causal',
      says: 'Each person sees one order, in which a cause comes before its effect. The rest may differ between people.',
    },
    readYourWrites: { title: 'Read your writes', says: 'You see what you have written.' },
    monotonicReads: { title: 'Monotonic reads', says: 'What you have seen does not disappear.' },
    monotonicWrites: { title: 'Monotonic writes', says: 'Others see what you write in your order.' },
    writesFollowReads: { title: 'Writes follow reads', says: 'Whoever sees your reply can see what you replied to.' },
  },
  eventual: {
    title: 'Eventual',
    says: 'If nobody writes any more, all agree some day. That may be after the end of any story.',
  },
  transactions: {
    title: 'Serializable or linearizable?',
    introduction:
      'Each bar is a transaction on two numbers, x and y, which begin with 0. Linearizable looks at one number at a time, and at the clock. Serializable looks at both numbers together, and at no clock.',
    regionsTitle: 'The marked field says what this is. Choose another one to see its smallest example.',
    regions: {
      neither: 'neither',
      linearizable: 'only linearizable',
      serializable: 'only serializable',
      both: 'both, but not strictly',
      strictlySerializable: 'strictly serializable',
    },
    models: {
      linearizable: { title: 'Linearizable', says: 'Each number has an order that agrees with the clock.' },
      serializable: { title: 'Serializable', says: 'Both numbers have one common order, whatever the clock says.' },
      strictlySerializable: {
        title: 'Strictly serializable',
        says: 'Both numbers have one common order, and it agrees with the clock.',
      },
    },
    isSeen: (first, second, value) => `${second} sees ${value}, so ${first} comes first.`,
    doesNotSee: (first, second, value) => `${first} does not see ${value}, so ${second} comes later.`,
    hadEnded: (first, second) => `${first} had ended when ${second} began.`,
  },
}
