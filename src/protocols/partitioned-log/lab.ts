// The partitioned log lab, with its main actions and display names.

import { defineLab, msg, type PeerId, quickRestartFaultSchedule } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { mutants } from './mutants.ts'
import { hasOneBroker, isReplicated, type PartitionedLogOptions } from './options.ts'
import { properties } from './properties.ts'
import { type Broker, type PartitionedLogNode, partitionedLog } from './protocol.ts'
import { addresses, scenarios } from './scenarios.ts'

const hasConsumerGroup = (options: PartitionedLogOptions) => hasOneBroker(options) && options.readBy === 'group'

/** A deposed leader may not know it yet, so the highest epoch wins. */
const leader = (node: PartitionedLogNode, id: PeerId) =>
  node.role === 'replica' && node.saved.state.leader === id && node.saved.state.epoch

export default defineLab({
  title: 'Partitioned log (Kafka)',
  description:
    'See how partitions, offsets and in-sync replicas determine whether records are reordered, duplicated or lost.',
  setup:
    'Producers append records to a log that is split into partitions, and each record gets an offset within its partition. The first scenarios show how a consumer group reads the log, and the later ones show how a partition is replicated.',
  parameters: [
    { name: 'partitionedBy', label: msg('Partitioner'), appliesTo: hasConsumerGroup },
    { name: 'delivery', label: msg('Delivery'), appliesTo: hasConsumerGroup },
    { name: 'acks', label: msg('acks'), appliesTo: isReplicated },
    { name: 'inSyncMin', label: msg('Min. ISR'), values: [1, 2, 3], appliesTo: isReplicated },
    { name: 'election', label: msg('Election'), appliesTo: isReplicated },
  ],
  fixes: [
    { property: 'partition-order', label: msg('partition by key'), options: { partitionedBy: 'name' } },
    { property: 'durability', label: msg('set acks=all'), options: { acks: 'all' } },
    { property: 'durability', label: msg('disable unclean elections'), options: { election: 'clean' } },
    { property: 'high-watermark', label: msg('disable unclean elections'), options: { election: 'clean' } },
  ],
  paper: { title: 'Kafka (2011)', url: 'https://notes.stephenholiday.com/Kafka.pdf' },
  usedBy: ['Apache Kafka', 'Redpanda', 'Amazon Kinesis'],
  terms: [
    'log-partition',
    'consumer',
    'offset',
    'consumer-group',
    'in-sync-replica',
    'at-least-once',
    'at-most-once',
    'leader',
    'follower',
    'epoch',
  ],
  protocol: partitionedLog,
  scenarios,
  baseScenario: 'post-office',
  eventTexts: {
    processed: '{node} processes the record at offset {offset} of partition {partition}.',
    wrote: '{consumer} sets {name}’s address to {address}.',
    rebalanced: 'The broker rebalances the partitions over a consumer group of {consumerCount}.',
    acknowledged: '{node} acknowledges {name}’s record.',
    rejected: '{node} rejects {name}’s record because too few replicas are in sync.',
    discarded: '{node} is not the leader, so it discards {name}’s record.',
    becameLeader: '{node} becomes the leader for epoch {epoch}.',
    leftInSync: 'The controller removes {peer} from the ISR.',
    joinedInSync: 'The controller adds {peer} to the ISR.',
    truncated: '{node} truncates its log where it diverges from the leader’s.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions: [
    {
      label: msg('Produce a record'),
      appliesTo: hasOneBroker,
      target: ({ role }) => role === 'broker',
      request: 'post',
      values({ node, user }) {
        const count = (node as Broker).saved.partitions.flatMap(({ entries }) => entries).length
        return { name: user, address: addresses[count % addresses.length], effort: 1 }
      },
      describeResponse: ({ partition, offset }) => ({
        sentence: msg('The record is in partition {partition}, at offset {offset}.', { partition, offset }),
      }),
    },
    {
      label: msg('Crash a consumer'),
      appliesTo: hasOneBroker,
      target: ({ role }) => role === 'consumer',
      fault: 'crash',
      isToggle: true,
    },
    {
      label: msg('Produce a record'),
      appliesTo: isReplicated,
      target: leader,
      request: 'append',
      values: ({ user }) => ({ name: user }),
      describeResponse: ({ offset }) => ({
        sentence:
          offset === null
            ? msg('The record was sent. With acks=0, nothing acknowledges it.')
            : msg('The leader acknowledged the record at offset {offset}.', { offset }),
      }),
    },
    { label: msg('Crash the leader'), appliesTo: isReplicated, target: leader, fault: 'crash', isToggle: true },
  ],
  onRealPeers: { options: { pollMs: 500, sessionMs: 3_000, timeoutMs: 2_000, replicaTimeoutMs: 4_000 } },
  faultSchedule: quickRestartFaultSchedule,
  variedOptions: {
    delivery: ['atLeastOnce', 'exactlyOnce', 'atMostOnce'],
    readBy: ['group', 'group', 'group', 'everybody'],
    partitionCount: [2, 3, 5],
    assignor: ['sticky', 'range', 'roundRobin'],
    acks: ['all', 'all', 'all', 'leader', 'none'],
    inSyncMin: [1, 2, 2, 3],
    election: ['clean', 'clean', 'clean', 'unclean'],
  },
  variedScenarios: ['post-office', 'busy-replicas'],
  tradeoffs: [
    {
      appliesTo: ({ election }) => election === 'unclean',
      givesUp: ['durability', 'high-watermark'],
      reason: 'An unclean election can choose a leader that lacks committed records.',
    },
    {
      appliesTo: ({ acks }) => acks !== 'all',
      givesUp: ['durability'],
      reason: 'Without acks=all, a record is acknowledged before every in-sync replica has it.',
    },
  ],
  explorationBounds: { requests: [{ type: 'post', name: 'Mia', address: 'Rome', effort: 1 }] },
  displayNames: {
    // Calls and timers
    poll: 'Poll',
    pollReply: 'Poll reply',
    write: 'WriteResult',
    writeReply: 'WriteResult reply',
    commit: 'OffsetCommit',
    commitReply: 'OffsetCommit reply',
    checkConsumers: 'session check',
    done: 'processed',
    // Requests and events
    post: 'produce a record',
    name: 'key (name)',
    address: 'value (address)',
    effort: 'processing cost',
    partition: 'partition',
    offset: 'offset',
    places: 'positions',
    processed: 'record processed',
    wrote: 'result written',
    rebalanced: 'group rebalanced',
    consumer: 'consumer',
    consumerCount: 'consumers',
    generation: 'generation',
    // Node state
    saved: 'on disk',
    consumers: 'consumers',
    assignment: 'partition assignment',
    topic: 'topic',
    partitions: 'partitions',
    entries: 'records',
    records: 'records',
    addressBook: 'address table',
    committedOffset: 'committed offset',
    current: 'current record',
    'reason.the partition is full': 'the partition is full',
    // Replication
    heartbeat: 'Heartbeat',
    heartbeatReply: 'Heartbeat reply',
    fetch: 'Fetch',
    fetchReply: 'Fetch reply',
    checkLeader: 'leader check',
    append: 'produce to the replicated partition',
    read: 'read the replicated partition',
    acknowledged: 'record acknowledged',
    rejected: 'record rejected',
    discarded: 'record discarded',
    becameLeader: 'new leader',
    leftInSync: 'left the ISR',
    joinedInSync: 'joined the ISR',
    truncated: 'log truncated',
    replica: 'replica',
    peer: 'replica',
    state: 'partition state',
    lastEpoch: 'epoch of the last record',
    proposal: 'proposed ISR',
    divergence: 'divergence point',
    highWatermark: 'high watermark',
    endOffsets: 'followers’ log end offsets',
    caughtUpMs: 'last caught up at (ms)',
    heardMs: 'last heartbeat (ms)',
    startedMs: 'started at (ms)',
    waiting: 'waiting producers',
    'reason.another replica leads': 'this replica is not the leader',
    'reason.too few replicas are in sync': 'too few replicas are in sync',
    // Options
    brokers: 'cluster layout',
    'brokers.single': 'one broker with consumers',
    'brokers.replicated': 'one replicated partition',
    acks: 'acknowledgments (acks)',
    'acks.none': '0 (none)',
    'acks.leader': '1 (leader)',
    'acks.all': 'all (ISR)',
    inSyncMin: 'minimum in-sync replicas',
    election: 'leader election',
    'election.clean': 'clean',
    'election.unclean': 'unclean',
    replicaTimeoutMs: 'replica timeout (ms)',
    partitionCount: 'partitions',
    partitionedBy: 'partitioner',
    'partitionedBy.name': 'by key',
    'partitionedBy.turn': 'round robin',
    readBy: 'each record is read by',
    'readBy.group': 'one consumer in the group',
    'readBy.everybody': 'every consumer',
    delivery: 'delivery semantics',
    'delivery.atMostOnce': 'at-most-once',
    'delivery.atLeastOnce': 'at-least-once',
    'delivery.exactlyOnce': 'exactly-once',
    assignor: 'partition assignor',
    'assignor.range': 'range',
    'assignor.roundRobin': 'round robin',
    'assignor.sticky': 'sticky',
    workMs: 'processing time per record (ms)',
    pollMs: 'poll interval (ms)',
    commitMs: 'offset commit interval (ms)',
    sessionMs: 'session timeout (ms)',
  },
})
