// `tabswarm/protocol`: the API for writing, checking and presenting a protocol, in Node and in browsers. The built-in
// protocols use only this entry and `tabswarm/algorithms`.

export { majority } from './algorithms/quorum.ts'
export {
  type CellStatus,
  type DiagramCell,
  type DiagramMessage,
  type DiagramNode,
  type Hue,
  hues,
  type IconName,
} from './diagrams/model/marks.ts'
export type {
  BlockchainPart,
  CellRow,
  CellsPart,
  ChartPart,
  ColumnPart,
  Diagram,
  GraphPart,
  ImagePart,
  LanesPart,
  LayoutPart,
  MatrixPart,
  MetricPart,
  NetworkPart,
  NodesPart,
  PrefixTreePart,
  ProcessEvent,
  QuorumOverlapPart,
  QuorumPart,
  ReplicaPart,
  RingPart,
  RowPart,
  SpaceTimePart,
  SwarmPart,
  TreePart,
  WeightedVotesPart,
} from './diagrams/model/parts.ts'
export type { Counterexample } from './engine/checkers/consistency/counterexample.ts'
export { linearizable } from './engine/checkers/consistency/linearizable.ts'
export { keyValue as keyValueModel } from './engine/checkers/models/key-value.ts'
export type { Model } from './engine/checkers/models/model.ts'
export {
  nodeWithFailingRequests,
  noRequests,
  noteRequest,
  type OpenRequests,
  observeRequests,
  overdueRequest,
  takeSettled,
} from './engine/checkers/properties/client-requests.ts'
export {
  type CompletedStep,
  completedStep,
  emitted,
  expiredTimer,
  received,
  sent,
  timersSet,
} from './engine/checkers/properties/completed-step.ts'
export { evictOldest } from './engine/checkers/properties/evict-oldest.ts'
export { findMisjudgment } from './engine/checkers/properties/failure-detection.ts'
export { monotonicVersionVector } from './engine/checkers/properties/monotonic-version-vector.ts'
export {
  type Finding,
  type LivenessProperty,
  type ObservedEvent,
  type Property,
  propertiesFor,
  type ReachabilityProperty,
  type SafetyProperty,
} from './engine/checkers/properties/property.ts'
export type { PropertyReport, PropertyVerdict } from './engine/checkers/properties/property-monitor.ts'
export { isFullyConnected, withNoClientWaiting } from './engine/checkers/properties/waiting-clients.ts'
export { type Sliced, verdictOf } from './engine/checkers/time-slicing.ts'
export type { Anomaly, IsolationLevel } from './engine/checkers/transactions/anomaly.ts'
export { isolated } from './engine/checkers/transactions/isolation.ts'
export { unknown as unknownVerdict, type Verdict } from './engine/checkers/verdict.ts'
export { assert, unreachable } from './engine/core/assert.ts'
export { MalformedError } from './engine/core/byte-reader-writer.ts'
export { concatBytes, toHex, utf8Decode, utf8Encode, utf8Length } from './engine/core/bytes.ts'
export { type CallContext, type Caller, changeNamedHandlers } from './engine/core/calls.ts'
export { MemberList, type Peers } from './engine/core/cluster-members.ts'
export {
  accepts,
  decode,
  durableBytesMax,
  encode,
  encodedLength,
  messageBytesMax,
  schemasOf,
  validationError,
} from './engine/core/codec.ts'
export { defineProtocol, type ProtocolDefinition, type ProtocolFactory } from './engine/core/define-protocol.ts'
export { failCheck } from './engine/core/failed-check.ts'
export { groupBy } from './engine/core/group-by.ts'
export { type Digest, memberIds, type PeerId, peerId, type RequestId } from './engine/core/ids.ts'
export { type IntRange, intRangeBetween } from './engine/core/int-range.ts'
export { mapOf, setOf } from './engine/core/map-and-set-schemas.ts'
export type {
  AnyProtocol,
  Context,
  Durable,
  Effect,
  Event,
  Handlers,
  Input,
  Job,
  JobDefinition,
  Message,
  Milliseconds,
  Protocol,
  ProtocolSchema,
  Request,
  Timer,
} from './engine/core/protocol.ts'
export { type ProtocolOptions, protocolOptions } from './engine/core/protocol-options.ts'
export { answered, type Outcome, refused, unknownOutcome } from './engine/core/request-outcome.ts'
export { assignRoles, type HandlersOfRole, handlersByRole, type Roles, rolesInOrder } from './engine/core/roles.ts'
export {
  bool,
  bytes,
  bytesOf,
  countUpTo,
  empty,
  enumOf,
  type Fields,
  type Infer,
  int,
  intBetween,
  isRecord,
  list,
  nullable,
  peer,
  type RecordOf,
  record,
  type Schema,
  text,
  textOf,
  uint,
  uintMax,
  type VariantOf,
  type Variants,
  variantOf,
} from './engine/core/schema.ts'
export { deriveSeed, exponentialTime, type Indexable, type Random, SeededRandom } from './engine/core/seeded-random.ts'
export { digest } from './engine/core/state-digest.ts'
export { deepEqual } from './engine/core/state-value.ts'
export { msg, type Text, type TextValues } from './engine/core/text.ts'
export { type WireValue, wireValue, wireValueBytesMax } from './engine/core/wire-value.ts'
export type { Adversaries, AdversarySetting } from './engine/faults/adversary.ts'
export { type ByzantineAction, byzantineDelayMsMax } from './engine/faults/byzantine-action.ts'
export type { Fault, TimedFault } from './engine/faults/fault.ts'
export {
  churnFaultSchedule,
  defaultFaultSchedule,
  type FaultSchedule,
  quickRestartFaultSchedule,
} from './engine/faults/fault-schedule.ts'
export {
  healthyNetwork,
  type LinkConditions,
  linkKey,
  type NetworkConditions,
  networkLatency,
} from './engine/faults/network-conditions.ts'
export type { ExplorationBounds } from './engine/simulator/exploration/bounds.ts'
export type { SimulatorOptions } from './engine/simulator/options.ts'
export { Simulator } from './engine/simulator/simulator.ts'
export type { Cluster, ClusterView } from './engine/trace/cluster-interface.ts'
export { type ClientOperation, clockMsOf, type StepTraceEvent, type TraceEvent } from './engine/trace/event.ts'
export { historyFromTrace } from './engine/trace/operation-history/from-trace.ts'
export type { HistoryOperation, HistoryValue, OperationHistory } from './engine/trace/operation-history/history.ts'
export { MalformedHistoryError } from './engine/trace/operation-history/malformed-error.ts'
export type { ScriptLine } from './engine/trace/script-line.ts'
export type { Workload, WorkloadRun } from './engine/trace/workload.ts'
export type { ScriptedCluster, ScriptSteps } from './lab/adaptive-script.ts'
export { backgroundWorkload } from './lab/background-workload.ts'
export {
  type Attacks,
  defineLab,
  type Lab,
  type LabDefinition,
  type LabParameter,
  type LabVariant,
  type Mutant,
  type MutantDemonstration,
  type PropertyFix,
  type RealPeersSettings,
  type Tradeoff,
} from './lab/define-lab.ts'
export type { DisplayNames } from './lab/display-names.ts'
export type { Answer, Exercise, Exercises, Question } from './lab/exercise.ts'
export { type Experiment, type ExperimentCounts, type ExperimentReport, runExperiment } from './lab/experiment.ts'
export {
  type CounterexampleSearch,
  findCounterexample,
  type PropertyCounterexample,
} from './lab/find-counterexample.ts'
export type { Challenge, ChallengeGoal, ChallengeRules } from './lab/interactive/challenge.ts'
export { type LastReceived, observeLastReceived, withLastReceived } from './lab/last-received.ts'
export { ringLayout } from './lab/layout/ring-or-sunflower.ts'
export { pointOnUnitCircle } from './lab/layout/unit-circle.ts'
export type { MainAction } from './lab/main-action.ts'
export type { NodeView, NodeViewContext } from './lab/node-view.ts'
export type { PaperReproduction } from './lab/paper-reproduction.ts'
export {
  type ClusterMoment,
  type MessageMoment,
  type MomentDiagram,
  type NodeMoment,
  type ProtocolDiagram,
  rowsByPartition,
} from './lab/protocol-diagram.ts'
export { type AnswerDescription, formsOfRequests, type RequestForm, type RequestForms } from './lab/request-forms.ts'
export type {
  EventPattern,
  KeyMoment,
  MomentFacts,
  Scenario,
  StepPattern,
  TriggeredFault,
  TriggeredRequest,
} from './lab/scenario.ts'
export type { Language } from './locales/languages.ts'
export { type Catalog, english, type Translator } from './locales/translator.ts'
