// A lab bundles a protocol with its properties, scenarios and mutants, so that it can run on any cluster. Every
// protocol folder defines one.

import type { Wallet } from '../algorithms/blockchain/wallet.ts'
import type { Property } from '../engine/checkers/properties/property.ts'
import type { ProtocolFactory } from '../engine/core/define-protocol.ts'
import type { PeerId } from '../engine/core/ids.ts'
import type { AnyProtocol, Protocol, ProtocolSchema } from '../engine/core/protocol.ts'
import type { Schema } from '../engine/core/schema.ts'
import type { Text } from '../engine/core/text.ts'
import type { Adversaries, AdversarySetting } from '../engine/faults/adversary.ts'
import type { ByzantineAction } from '../engine/faults/byzantine-action.ts'
import type { Fault } from '../engine/faults/fault.ts'
import { defaultFaultSchedule, type FaultSchedule } from '../engine/faults/fault-schedule.ts'
import type { ExplorationBounds } from '../engine/simulator/exploration/bounds.ts'
import type { ClusterView } from '../engine/trace/cluster-interface.ts'
import type { Workload } from '../engine/trace/workload.ts'
import type { Language } from '../locales/languages.ts'
import type { Catalog } from '../locales/translator.ts'
import type { DisplayNames } from './display-names.ts'
import type { AnyExercises } from './exercise.ts'
import type { Challenge } from './interactive/challenge.ts'
import type { MainAction } from './main-action.ts'
import type { NodeView } from './node-view.ts'
import type { OwnCode } from './own-code.ts'
import type { PaperReproduction } from './paper-reproduction.ts'
import type { ProtocolDiagram } from './protocol-diagram.ts'
import type { RequestForms } from './request-forms.ts'
import type { Scenario } from './scenario.ts'

/** A variant of the protocol with one deliberate bug. It proves that a property can catch that bug. */
export interface Mutant<Options = any, Decisions = any> {
  readonly name: string
  /** A few words for the menu. Defaults to the name, split into words. */
  readonly title?: string
  /** One sentence that describes the bug. */
  readonly description: string
  /** The ID of the property that must catch the bug. */
  readonly breaks: string
  /** Other properties that the bug may also violate. If this is set, it must violate no others. */
  readonly mayBreak?: readonly string[]
  /** The scenario that reveals the bug, if random faults do not. */
  readonly scenario?: string
  /** The run that demonstrates the bug to a reader. Defaults to `scenario`. */
  readonly demonstration?: MutantDemonstration
  readonly options?: Partial<Options>
  /** Buggy decision functions that replace the correct ones. */
  readonly decisions?: Partial<Decisions>
  /** Changes what a restarted node reads from its disk, as if the protocol had failed to save part of its state. */
  afterRestart?(saved: any, self: PeerId): unknown
}

export interface MutantDemonstration {
  readonly scenario: string
  /** Defaults to `defaultSeed`. */
  readonly seed?: number
  readonly hasRandomFaults?: true
}

/** The faults that carry out each attack on a node. An empty list means that the attack is unavailable. */
export interface Attacks {
  readonly makeTraitor: readonly Fault[]
  /** A Sybil attack: malicious nodes join with IDs close to the data that the node stores. */
  readonly surround: readonly Fault[]
}

export interface LabParameter<Options = any> {
  /** One of the protocol's options, or `nodes` for the size of the cluster. */
  readonly name: (keyof Options & string) | 'nodes'
  /** As short as the paper's symbol or term: "W", "Fanout". */
  readonly label: Text
  /** For a number or a range, the values to step through. Include unsafe ones, so that readers can see what breaks. */
  readonly values?: readonly (number | readonly [low: number, high: number])[]
  /** Another setting that this number must not exceed, as a quorum cannot exceed the number of replicas. */
  readonly atMost?: (keyof Options & string) | 'nodes'
  /** For a number that counts nodes with some role: the smallest cluster for each value. The cluster resizes with it. */
  nodesNeeded?(value: number): number
  /** Hides the parameter under options with which it would have no effect. */
  appliesTo?(options: Options): boolean
}

export interface PropertyFix<Options = any> {
  /** The ID of the violated property. */
  readonly property: string
  /** Completes "Fix it: …", as in "set W = 2 and R = 2". */
  readonly label: Text
  readonly options?: Partial<Options>
  readonly nodeCount?: number
}

/** A different problem that a lab also covers. Its title, setup, paper and `usedBy` replace all four of the lab's own. */
export interface LabVariant<Options = any> extends Pick<Lab, 'paper' | 'usedBy'> {
  readonly name: string
  readonly title: string
  readonly setup: string
  appliesTo(options: Options, scenario: string): boolean
}

export interface Lab<V extends ProtocolSchema = any, Node = any, Options = any, Decisions = any> {
  readonly name: string
  readonly title: string
  /** One sentence for the catalog. */
  readonly description: string
  /** Two sentences below the title: what the system is, and what is about to be tested. Defaults to the description. */
  readonly setup?: string
  /** The two or three settings that matter most. They appear above the diagram, and changing one reruns the scenario. */
  readonly parameters?: readonly LabParameter<Options>[]
  /** For a property that fails because of a setting, the settings that make it hold. */
  readonly fixes?: readonly PropertyFix<Options>[]
  /** The paper or book that the lab follows: `{ title: 'Dynamo (2007)', url: 'https://…' }`. */
  readonly paper?: { readonly title: string; readonly url: string }
  /** Well-known systems that use this technique. */
  readonly usedBy?: readonly string[]
  /** The first variant that applies to a run introduces it. If none applies, the lab does. */
  readonly variants?: readonly LabVariant<Options>[]
  /** The IDs of the glossary entries to mark wherever they appear in this lab's setup and captions. */
  readonly terms?: readonly string[]
  protocol(options?: Partial<Options>, decisions?: Partial<Decisions>): Protocol<V, Node>
  readonly defaultOptions: Options
  /** The protocol's pure decision functions, which mutants can replace. */
  readonly decisions?: Decisions
  /** The schema of each option that a user can set. */
  readonly optionSchemas: { readonly [K in keyof Options]: Schema<Options[K]> }
  readonly scenarios: readonly Scenario<V, Options>[]
  /**
   * The scenario that experiments run by default. Tests add random faults to it and vary its options, so it should be
   * small and its clients should make every kind of request.
   */
  readonly baseScenario: string
  /** Lazily loads the published results that this implementation reproduces. */
  papers?(): Promise<{ readonly papers: readonly PaperReproduction[] }>
  /** An ICU message for each event type. Its placeholders are the event's fields and `node`, the node that emitted it. */
  readonly eventTexts?: { readonly [type: string]: string }
  /** How to draw the cluster. The default diagram shows the nodes, their roles and the messages between them. */
  readonly diagram?: ProtocolDiagram<V, Node>
  /** Nodes mine blocks. This enables the mining views, and the miner role in a class. */
  readonly hasMiners?: true
  /** The diagram's text, including display names that other views share. */
  readonly names?: DisplayNames
  /** Names for the state inspector, event log and forms. In those views they take precedence over `names`. */
  readonly displayNames?: DisplayNames
  /** Catalogs for your own lab, keyed by the English text: `{ es: { 'Token ring': 'Anillo con testigo' } }`. */
  readonly translations?: { readonly [L in Language]?: Catalog }
  /** Lazily loads a custom view of a node's state. */
  nodeView?(): Promise<{ readonly view: NodeView }>
  /** List the main ones first: the lab shows five, and folds the rest away unless they are violated. */
  readonly properties: readonly Property<V, Node, Options>[]
  /** Groups properties by topic to organize a long list of mutants. Name each group with `propertyGroup.NAME`. */
  readonly propertyGroups?: { readonly [name: string]: readonly Property<V, Node, Options>[] }
  readonly mutants: readonly Mutant<Options, Decisions>[]
  /** One to three buttons below the diagram, in both simulated and live runs. The first is the one to try first. */
  readonly mainActions?: readonly MainAction<Node, Options>[]
  /** The protocol runs once and is then finished, so the lab offers "Run again". */
  readonly isOneShot?: true
  /** The requests that a reader can send. Defaults to all of the protocol's requests. */
  readonly requestForms?: RequestForms
  /** Adds a button that joins a node to the cluster, up to `membersMax` members. `label` is a key of `names`. */
  readonly addNode?: { readonly label: string; readonly membersMax: number }
  /** The attacks that a reader can mount on a node. `node` is undefined while it is down. */
  attacksOn?(peer: PeerId, node: Node | undefined): Attacks
  /** The Byzantine behaviors that a reader can choose from. */
  adversaries?(setting: AdversarySetting<Options>): Adversaries
  /** Other protocols that solve the same problem, and a scenario that they all share. */
  readonly alternatives?: { readonly protocols: readonly string[]; readonly scenario: string }
  /** Adds the "Play the node" button, and lazily loads its exercises. */
  exercises?(): Promise<{ readonly default: AnyExercises }>
  /** Goals for the reader to reach through manual actions or options. */
  readonly challenges?: readonly Challenge[]
  /**
   * The worst random faults that the protocol tolerates. The default, `defaultFaultSchedule`, has no Byzantine nodes.
   */
  readonly faultSchedule?: FaultSchedule
  /** How a live run differs from a simulation. */
  readonly onRealPeers?: RealPeersSettings<Options>
  /**
   * The scenarios that randomized tests choose from, for variants that need different clients. Defaults to the base
   * scenario.
   */
  readonly variedScenarios?: readonly string[]
  /** The cluster sizes that randomized tests choose from. Defaults to the scenario's size. */
  readonly variedNodeCounts?: readonly number[]
  /** The option values that randomized tests choose from, in order to reach rare code paths. */
  readonly variedOptions?: { readonly [K in keyof Options]?: readonly Options[K][] }
  /** Randomized tests skip the properties that these give up, and `tabswarm simulate` expects them to be violated. */
  readonly tradeoffs?: readonly Tradeoff<Options>[]
  /** The default bounds for model checking. */
  readonly explorationBounds?: Partial<ExplorationBounds<V, Node>>
}

/** A choice of options that deliberately gives up some properties. */
export interface Tradeoff<Options = any> {
  appliesTo(options: Options): boolean
  /** The IDs of the properties. */
  readonly givesUp: readonly string[]
  /** A sentence that explains why they can be violated. */
  readonly reason: string
}

export interface RealPeersSettings<Options = any> {
  /** These replace the scenario's options, usually to allow for real delays. */
  readonly options?: Partial<Options>
  /** Every participant gets a node, even a latecomer, and the scenario's number of nodes does not apply. */
  readonly hasNodePerParticipant?: boolean
  /** The fewest nodes that a run starts with. Defaults to the scenario's number, or one with `hasNodePerParticipant`. */
  readonly initialNodes?: number
  /**
   * For a protocol that supports joining. As long as the run has bots, a new browser tab restarts it instead of joining
   * it, so that the bots do not all stay on the first tab.
   */
  readonly spreadsBots?: true
  /**
   * For a one-shot protocol: how it ended, or null while it is still running. A live run has no end of its own, so this
   * is when its liveness properties are checked. The text becomes the caption.
   */
  outcome?(cluster: ClusterView<any>): Text | null
  /** Light background traffic for scenarios that have no clients of their own. Participants can turn it off. */
  readonly workload?: Workload
  /** How many nodes must be reachable for the run to make progress. Defaults to a majority, or one with `hasNodePerParticipant`. */
  quorum?(nodeCount: number, options: Options): number
  /** A scenario's traitors lie in a live run too. This adapts a lie that relies on the script, which does not run there. */
  adaptLie?(action: ByzantineAction): ByzantineAction
  /** A sentence about a student's own node, which a class shows above the actions. */
  describeNode?(node: any, id: PeerId): Text | null
  /**
   * Timing assumptions that real peers may break, written as safety properties. Once one is violated, a later violation
   * is attributed to it instead of to the protocol.
   */
  readonly assumptions?: readonly Property<any, any, Options>[]
  /** Lets participants mine and make payments. */
  readonly wallet?: Wallet
  /** A delay to add to every message. Between the tabs of one browser, messages would otherwise never overtake each other. */
  latencyMs?(options: Options): readonly [low: number, high: number]
  /** In a class, each student's node runs the code that they have loaded. @internal */
  readonly ownCode?: OwnCode
}

export const worstFaultScheduleOf = (lab: Lab): FaultSchedule => lab.faultSchedule ?? defaultFaultSchedule

/** Maps the ID of each property that these options give up to the reason. */
export const propertiesGivenUpBy = ({ tradeoffs = [] }: Lab, options: object): ReadonlyMap<string, string> =>
  new Map(
    tradeoffs
      .filter(({ appliesTo }) => appliesTo(options))
      .flatMap(({ givesUp, reason }) => givesUp.map(id => [id, reason] as const)),
  )

export const withoutProperties = (lab: Lab, ids: ReadonlyMap<string, unknown>): Lab =>
  ids.size === 0 ? lab : { ...lab, properties: lab.properties.filter(({ id }) => !ids.has(id)) }

/** The seed that labs open with. */
export const defaultSeed = 1

export const openingScenarioOf = ({ scenarios }: Lab): Scenario =>
  scenarios.find(({ isOpening }) => isOpening) ?? scenarios[0]!

/** Throws `NotInLab` if the base scenario does not exist. */
export const baseScenarioOf = ({ scenarios, baseScenario }: Lab): Scenario =>
  findByName(scenarios, 'scenario', baseScenario)

/** How long after the last random fault or user action liveness properties are checked. */
export const recoveryTimeMs = 5_000

/** A scenario's duration, extended if necessary to allow recovery from random faults. */
export const plannedDurationMs = ({ durationMs }: Scenario, faultSchedule: FaultSchedule | null): number =>
  faultSchedule === null ? durationMs : Math.max(durationMs, faultSchedule.untilMs + recoveryTimeMs)

export const demonstrationOf = (
  { baseScenario }: Lab,
  { demonstration, scenario = baseScenario }: Mutant,
): MutantDemonstration => demonstration ?? { scenario }

/** Creates a lab's protocol, or a mutant of it. */
export function protocolOf(lab: Pick<Lab, 'protocol'>, options: object, mutant?: Mutant): AnyProtocol {
  const protocol: AnyProtocol = lab.protocol(options, mutant?.decisions)
  const afterRestart = mutant?.afterRestart
  if (afterRestart === undefined) return protocol
  return {
    ...protocol,
    start: (ctx, saved) => protocol.start(ctx, saved === undefined ? saved : afterRestart(saved, ctx.self)),
  }
}

/** Thrown when a lab has no scenario or mutant with the requested name. */
export class NotInLab extends Error {
  override readonly name = 'NotInLab'
}

/** Throws `NotInLab` if no item has this name. */
export function findByName<T extends { readonly name: string }>(items: readonly T[], field: string, name: string): T {
  const found = items.find(item => item.name === name)
  if (found !== undefined) return found
  throw new NotInLab(`${field}: expected one of ${items.map(item => item.name).join(', ')}, got '${name}'`)
}

/** The argument of `defineLab`. The lab takes its name, options and decision functions from the protocol. */
export interface LabDefinition<V extends ProtocolSchema, Node, Options, Decisions>
  extends Omit<
    Lab<V, Node, Options, Decisions>,
    'name' | 'protocol' | 'defaultOptions' | 'optionSchemas' | 'decisions' | 'mutants'
  > {
  readonly mutants?: readonly Mutant<Options, Decisions>[]
}

/** Combines a protocol with its properties, scenarios and mutants. */
export function defineLab<V extends ProtocolSchema, Node, Options, Decisions>(
  lab: { readonly protocol: ProtocolFactory<V, Node, Options, Decisions, any> } & NoInfer<
    LabDefinition<V, Node, Options, Decisions>
  >,
): Lab<V, Node, Options, Decisions> {
  const { protocolName: name, defaultOptions, optionSchemas, decisions } = lab.protocol
  return { mutants: [], ...lab, name, defaultOptions, optionSchemas, decisions }
}
