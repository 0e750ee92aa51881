// Scenarios of proof of work: a coin that is spent twice, many miners, a partition, and miners who leave.

import {
  healthyNetwork,
  linkKey,
  memberIds,
  type NetworkConditions,
  type PeerId,
  type Scenario,
  type Workload,
} from '../../protocol.ts'
import type { ProofOfWorkOptions } from './options.ts'
import type { ProofOfWork } from './schemas.ts'

// Lines of scripts: five laptops, which find blocks and pay when the script says so.

const [n1, n2, n3, n4, n5] = memberIds(5) as [PeerId, PeerId, PeerId, PeerId, PeerId]
const mineAt = (atMs: number, node: PeerId) => ({ atMs, node, request: { type: 'mine' } }) as const
const payAt = (atMs: number, node: PeerId, payer: string, payee: string) =>
  ({ atMs, node, request: { type: 'pay', payer, payee, amount: 1, fee: 0 } }) as const

// Scenarios in which somebody cheats: with a branch in secret, or with another amount in an old block.

type ProofOfWorkScenario = Scenario<ProofOfWork, ProofOfWorkOptions>

const howLongToWait: ProofOfWorkScenario = {
  name: 'how-long-to-wait',
  description:
    'Ben has two of five computers, and builds a longer branch in secret. How many blocks does Ana wait for?',
  nodeCount: 5,
  durationMs: 46_000,
  options: { hashesPerSecond: 0, confirmations: 3 },
  script: [
    mineAt(500, n1),
    payAt(1_000, n1, n1, 'Ben'),
    mineAt(1_500, n1),
    {
      atMs: 2_500,
      fault: {
        type: 'partition',
        groups: [
          [n1, n2],
          [n3, n4, n5],
        ],
      },
    },
    payAt(3_000, n1, 'Ben', 'Cleo'),
    payAt(3_000, n4, 'Ben', 'Ana'),
    { atMs: 3_500, node: n4, request: { type: 'awaitPayment', payee: 'Ana' } },
    mineAt(10_000, n4),
    mineAt(20_000, n5),
    mineAt(32_000, n3),
    mineAt(12_000, n1),
    mineAt(25_000, n2),
    mineAt(34_000, n1),
    mineAt(37_000, n2),
    { atMs: 40_000, fault: { type: 'heal' } },
    mineAt(42_000, n2),
  ],
  keyMoments: [
    {
      name: 'in-secret',
      title: 'In secret',
      caption:
        'Ben has two of five computers. He pays {Ana} for a bicycle. In secret, his own computers write that {Cleo} got the coin.',
      when: { node: n1, emits: 'foundBlock', fields: { height: 3 } },
    },
    {
      name: 'bicycle-sold',
      title: 'Bicycle sold',
      caption: '{Ana} has waited for three blocks, and hands over the bicycle.',
      when: { emits: 'confirmed' },
    },
    {
      name: 'secret-branch',
      title: 'Payment undone',
      caption:
        'Ben’s branch is longer, and now he shows it. {Ana}’s payment is gone. It happens to 63 of 100 who wait for three blocks.',
      when: { emits: 'paymentUndone' },
      count: 3,
      isOpening: true,
    },
  ],
}

/** In the first payment of the first or second block that a message contains. */
const changedAmount = (index: number) =>
  ({
    type: 'claim',
    message: 'getBlocksReply',
    to: null,
    field: `response.${index}.payments.0.outputs.0.amount`,
    value: 9,
  }) as const

const oneDigit: ProofOfWorkScenario = {
  name: 'one-digit',
  description: 'A laptop changes an amount in an old block. That makes all later blocks worthless, too.',
  nodeCount: 5,
  durationMs: 13_000,
  options: { hashesPerSecond: 0, blockIntervalMs: 2_000 },
  script: [
    { atMs: 0, fault: { type: 'partition', groups: [[n1], [n2, n3, n4, n5]] } },
    mineAt(500, n3),
    payAt(1_000, n3, n3, 'Ben'),
    mineAt(1_500, n2),
    mineAt(2_500, n4),
    { atMs: 3_000, fault: { type: 'byzantine', node: n5, actions: [0, 1].map(changedAmount) } },
    {
      atMs: 3_500,
      fault: {
        type: 'partition',
        groups: [
          [n1, n5],
          [n2, n3, n4],
        ],
      },
    },
    mineAt(5_000, n5),
    { atMs: 8_000, fault: { type: 'heal' } },
    mineAt(9_000, n2),
    mineAt(11_000, n1),
  ],
  keyMoments: [
    {
      name: 'one-digit',
      title: 'One digit',
      caption:
        '{n1} was away and asks {n5}, who has turned a 1 into a 9. Now that block has another hash, and nothing after it counts: {n1} takes none of them.',
      when: { node: n1, emits: 'rejectedBlock' },
      isOpening: true,
    },
    {
      name: 'as-it-was',
      title: 'As it was',
      caption: '{n1} has got the blocks from the others, as they were, and finds the next one.',
      when: { node: n1, emits: 'foundBlock' },
    },
  ],
}

const selfishMiner: ProofOfWorkScenario = {
  name: 'selfish-miner',
  description: 'A miner keeps its blocks secret while it is ahead, and so earns more than its share.',
  nodeCount: 5,
  durationMs: 17_000,
  options: { hashesPerSecond: 0 },
  script: [
    mineAt(1_000, n2),
    { atMs: 2_000, node: n1, request: { type: 'mineSelfishly', isSelfish: true } },
    mineAt(4_000, n1),
    mineAt(7_000, n1),
    mineAt(12_000, n4),
  ],
  keyMoments: [
    {
      name: 'says-nothing',
      title: 'Says nothing',
      caption: '{n1} finds two blocks and keeps them secret. The others still look for the first of them.',
      when: { node: n1, emits: 'foundBlock' },
      count: 2,
    },
    {
      name: 'work-for-nothing',
      title: 'Work for nothing',
      caption:
        '{n4} finds one, and {n1} shows its two at once. All move over. With 40 % of the power, a selfish miner gets 48 % of the blocks.',
      when: { emits: 'reorganised' },
      count: 4,
      isOpening: true,
    },
  ],
}

// Half of the miners leave: blocks are slow until they have become easier.

const miners = memberIds(6)

const halfLeaves: Scenario<ProofOfWork, ProofOfWorkOptions> = {
  name: 'half-leaves',
  description: 'Half of a class closes its laptops. What happens to the blocks?',
  nodeCount: miners.length,
  durationMs: 44_000,
  /** All together find about two blocks in a second. */
  options: { blockIntervalMs: 500, hashesPerSecond: 8, initialWork: 24, adjustmentBlocks: 16 },
  script: miners.slice(3).map(node => ({ atMs: 8_000, fault: { type: 'crash', node, disk: 'synced' } })),
  keyMoments: [
    {
      name: 'whole-class',
      title: 'The whole class',
      caption: 'Six laptops search. Together they find about two blocks in a second.',
      when: { emits: 'foundBlock', fields: { height: 10 } },
    },
    {
      name: 'half-leaves',
      title: 'Half leaves',
      caption: 'Three laptops are closed. The next blocks are as hard as before, so each takes about twice as long.',
      when: { fault: 'crash' },
      count: 3,
    },
    {
      name: 'easier-again',
      title: 'Easier again',
      caption:
        'The last blocks took too long, so the next ones are easier. Now three laptops find about two in a second.',
      when: { emits: 'foundBlock', fields: { height: 36 } },
      isOpening: true,
    },
  ],
}

// The scenario of a full mempool: whoever offers too little has to wait outside.

const payWithFee = (atMs: number, node: PeerId, payee: string, fee: number) =>
  ({ atMs, node, request: { type: 'pay', payer: node, payee, amount: 10, fee } }) as const

const fees: Scenario<ProofOfWork, ProofOfWorkOptions> = {
  name: 'fees',
  description: 'Only two payments can wait for the next block. Those that offer the highest fees stay.',
  nodeCount: 3,
  durationMs: 9_000,
  options: { hashesPerSecond: 0, waitingPaymentsMax: 2 },
  script: [
    // An external miner found the first block. This is the lowest valid nonce for its header.
    { atMs: 500, node: n1, request: { type: 'submitNonce', time: 30, nonce: 1258 } },
    mineAt(1_000, n2),
    mineAt(1_500, n3),
    payWithFee(3_000, n1, 'Ben', 2),
    payWithFee(3_500, n2, 'Ana', 1),
    payWithFee(5_000, n3, 'Cleo', 5),
    mineAt(7_000, n1),
  ],
  keyMoments: [
    {
      name: 'two-wait',
      title: 'Two wait',
      caption:
        'There is room for two payments. {n1} pays Ben and offers a fee of 2 coins, and {n2} pays Ana and offers 1.',
      when: { node: n2, emits: 'paid' },
    },
    {
      name: 'higher-fee',
      title: 'Who pays more',
      caption: '{n3} pays Cleo and offers 5. The payment with the lowest fee has to go, and that is the one to Ana.',
      when: { node: n2, receives: 'payments' },
    },
    {
      name: 'fees-earned',
      title: 'Seven coins more',
      caption: '{n1} has found the block and earns both fees. Ana is not paid: {n2} has to offer more.',
      when: { receives: 'blocks' },
      count: 2,
      isOpening: true,
    },
  ],
}

// The scenario of a light client: a phone that has only the headers of blocks, and is lied to.

/** n5 answers the phone first. */
const links = new Map([n2, n3, n4].map(node => [linkKey(node, n1), { lowMs: 200, highMs: 200 }]))

const lightClient: Scenario<ProofOfWork, ProofOfWorkOptions> = {
  name: 'light-client',
  description:
    'A phone stores only the headers of blocks. It checks a payment all the same, and nobody can deceive it.',
  nodeCount: 5,
  durationMs: 14_000,
  options: { hashesPerSecond: 0, lightClients: 1, confirmations: 2 },
  network: { everywhere: { ...healthyNetwork.everywhere, lowMs: 20, highMs: 20 }, links },
  script: [
    mineAt(1_000, n2),
    mineAt(2_000, n3),
    payAt(3_000, n3, n3, 'Ben'),
    payAt(3_000, n2, n2, 'Ana'),
    payAt(3_200, n3, n3, 'Cleo'),
    {
      atMs: 3_500,
      fault: {
        type: 'byzantine',
        node: n5,
        actions: [
          {
            type: 'claim',
            message: 'getProofsReply',
            to: null,
            field: 'response.0.payment.outputs.0.amount',
            value: 9,
          },
        ],
      },
    },
    { atMs: 4_000, node: n1, request: { type: 'awaitPayment', payee: 'Ana' } },
    mineAt(5_000, n4),
    mineAt(8_000, n2),
    mineAt(12_000, n3),
  ],
  keyMoments: [
    {
      name: 'only-headers',
      title: 'Only headers',
      caption:
        '{n1} is Ana’s phone. It knows the hash of every block and the work behind it, but none of the payments.',
      when: { node: n1, receives: 'headers' },
      count: 2,
    },
    {
      name: 'forged-proof',
      title: 'A forged payment',
      caption:
        '{n5} says that Ana got 9 coins. But with that payment, the hashes do not lead to the header that {n1} has.',
      when: { node: n1, emits: 'rejectedProof' },
    },
    {
      name: 'proven',
      title: 'Proven',
      caption:
        'Another laptop sends the payment as it was, and two hashes. They lead to the header, and two blocks confirm it: {n1} tells Ana.',
      when: { node: n1, emits: 'confirmed' },
      isOpening: true,
    },
  ],
}

/** 20 ms within a group, 100 ms between them. */
function twoGroups(...groups: readonly (readonly PeerId[])[]): Partial<NetworkConditions> {
  const far = { lowMs: 100, highMs: 100 }
  const links = groups.flatMap((group, index) =>
    group.flatMap(from =>
      groups.flatMap((others, other) => (other === index ? [] : others.map(to => linkKey(from, to)))),
    ),
  )
  return {
    everywhere: { ...healthyNetwork.everywhere, lowMs: 20, highMs: 20 },
    links: new Map(links.map(link => [link, far])),
  }
}

/** Miners pay for what they buy, and sellers wait for their money. Late payments might not get into a block before the end. */
const buyersAndSellers: Workload<ProofOfWork, { payer: PeerId; fee: number }> = {
  clientCount: 2,
  thinkTimeMs: [200, 1_000],
  attemptTimeoutMs: 1_000,
  initialMemory: () => ({ payer: n1, fee: 1 }),
  nextOperation(memory, random, { members, nowMs, endMs }) {
    if (endMs - nowMs < 3_000) return null
    memory.payer = random.pick(members)
    memory.fee = random.between(1, 3)
    return { f: random.pick(['pay', 'pay', 'awaitPayment']), value: random.pick(['Ana', 'Ben', 'Cleo']) }
  },
  requestFor: ({ payer, fee }, { f, value }) =>
    f === 'pay'
      ? { type: 'pay', payer, payee: value as string, amount: 3, fee }
      : { type: 'awaitPayment', payee: value as string },
  /** Some pay through the laptop of another, which could change what it passes on. */
  chooseNode: ({ payer }, members, _attempt, random) => (random.chance(0.7) ? payer : random.pick(members)),
}

export const scenarios: readonly Scenario<ProofOfWork, ProofOfWorkOptions>[] = [
  {
    name: 'spent-twice',
    description:
      'Ben spends his only coin twice. Two laptops find a block at almost the same moment, one for each payment.',
    nodeCount: 5,
    durationMs: 27_000,
    options: { hashesPerSecond: 0 },
    network: twoGroups([n1, n2, n3], [n4, n5]),
    script: [
      mineAt(1_000, n3),
      payAt(2_000, n3, n3, 'Ben'),
      mineAt(4_000, n3),
      payAt(9_800, n1, 'Ben', 'Ana'),
      payAt(9_800, n5, 'Ben', 'Cleo'),
      mineAt(12_000, n2),
      mineAt(12_040, n5),
      mineAt(17_600, n4),
      mineAt(25_000, n1),
    ],
    keyMoments: [
      {
        name: 'one-coin',
        title: 'One coin',
        caption: 'Five laptops write one account book. Ben has one coin, and everybody knows.',
        when: { receives: 'blocks' },
        count: 8,
        isAboutAll: true,
      },
      {
        name: 'spent-twice',
        title: 'Spent twice',
        caption:
          'Ben spends it twice: on {Ana}’s bicycle and on {Cleo}’s guitar. Each laptop believes what it hears first, and looks for the next block.',
        when: { receives: 'payments' },
        count: 8,
        isAboutAll: true,
      },
      {
        name: 'two-blocks',
        title: 'Two blocks',
        caption:
          'Two find a block at almost the same moment. {Ana} and {Cleo} both see that they are paid. The bicycle is gone, and so is the guitar.',
        when: { receives: 'blocks' },
        count: 8,
        isAboutAll: true,
      },
      {
        name: 'one-is-longer',
        title: 'One is longer',
        caption:
          '{n4} is lucky, and the longer branch counts. Everybody moves over. {Ana} was paid, and now she never was.',
        when: { emits: 'reorganised' },
        count: 3,
        isOpening: true,
      },
      {
        name: 'too-late',
        title: 'Too late',
        caption: '{Ana}’s payment waits for a new block in vain. Its coin is spent.',
        when: { receives: 'blocks' },
        count: 4,
        isAboutAll: true,
      },
    ],
  },
  howLongToWait,
  {
    name: 'two-histories',
    description:
      'The network is divided, and both parts write on. Then the branch with more work counts, not the longer one.',
    nodeCount: 5,
    durationMs: 30_000,
    options: { hashesPerSecond: 0, blockIntervalMs: 2_000, adjustmentBlocks: 4 },
    script: [
      mineAt(200, n3),
      {
        atMs: 300,
        fault: {
          type: 'partition',
          groups: [
            [n1, n2],
            [n3, n4, n5],
          ],
        },
      },
      mineAt(700, n1),
      mineAt(1_200, n2),
      mineAt(1_700, n1),
      payAt(3_000, n3, n3, 'Ana'),
      mineAt(4_000, n4),
      mineAt(12_000, n5),
      mineAt(13_000, n3),
      mineAt(14_000, n4),
      { atMs: 16_000, fault: { type: 'heal' } },
      mineAt(24_000, n3),
      mineAt(25_000, n1),
      mineAt(26_000, n2),
      mineAt(27_000, n5),
    ],
    keyMoments: [
      {
        name: 'hard-block',
        title: 'Fast, then harder',
        caption:
          '{n1} and {n2} are cut off from the others. They are lucky and find blocks in no time, so the next one is made four times as hard.',
        when: { node: n1, emits: 'foundBlock', fields: { height: 4 } },
      },
      {
        name: 'two-histories',
        title: 'Two histories',
        caption:
          'The others are slow, so their blocks get easier. Now there are two account books, and neither side knows of the other.',
        when: { emits: 'foundBlock', fields: { height: 5 } },
      },
      {
        name: 'work-counts',
        title: 'Work counts',
        caption:
          'The cable is plugged in again. Four blocks beat five, because there is more work in them. All move over.',
        when: { emits: 'reorganised' },
        count: 3,
        isOpening: true,
      },
      {
        name: 'paid-again',
        title: 'Paid again',
        caption:
          'The payment to Ana was in a block that no longer counts. It has waited again, and is in the next one.',
        when: { emits: 'foundBlock' },
      },
    ],
  },
  oneDigit,
  halfLeaves,
  lightClient,
  fees,
  selfishMiner,
  {
    name: 'slow-clock',
    description: 'One clock is a minute slow. Nobody can write a block into the past with it.',
    nodeCount: 3,
    durationMs: 12_000,
    options: { hashesPerSecond: 0, blockIntervalMs: 2_000 },
    script: [
      { atMs: 100, fault: { type: 'skew', node: n3, byMs: -60_000 } },
      mineAt(1_000, n1),
      mineAt(3_000, n2),
      mineAt(5_000, n1),
      mineAt(7_000, n3),
      mineAt(9_000, n2),
    ],
    keyMoments: [
      {
        name: 'slow-clock',
        title: 'A slow clock',
        caption:
          'The clock of {n3} is a minute slow. A block must be later than most of the last eleven, so {n3} writes the earliest time that counts.',
        when: { node: n3, emits: 'foundBlock' },
        isOpening: true,
      },
    ],
  },
  {
    name: 'five-miners',
    description: 'Five miners of equal power find blocks by chance, and pay with what they earn.',
    nodeCount: 5,
    durationMs: 6_000,
    options: {
      blockIntervalMs: 400,
      hashesPerSecond: 8,
      initialWork: 16,
      adjustmentBlocks: 5,
      halvingBlocks: 10,
      storedBlocksMax: 20,
      confirmations: 2,
    },
    workload: buyersAndSellers,
  },
]
