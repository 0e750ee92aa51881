// A lab: a protocol with its properties, scenarios and mutants, ready to be run on any cluster. Each protocol folder has one.

import type { Wallet } from '../algorithms/blockchain/wallet.ts'
import type { Property } from '../engine/checkers/properties/property.ts'
import type { ProtocolFactory } from '../engine/core/define-protocol.ts'
import type { PeerId } from '../engine/core/ids.ts'
import type { AnyProtocol, Protocol, ProtocolSchema } from '../engine/core/protocol.ts'
import type { Schema } from '../engine/core/schema.ts'
import type { Adversaries, AdversarySetting } from '../engine/faults/adversary.ts'
import type { Fault } from '../engine/faults/fault.ts'
import { defaultFaultSchedule, type FaultSchedule } from '../engine/faults/fault-schedule.ts'
import type { ExplorationBounds } from '../engine/simulator/exploration/bounds.ts'
import type { Workload } from '../engine/trace/workload.ts'
import type { Language } from '../locales/languages.ts'
import type { Catalog } from '../locales/translator.ts'
import type { DisplayNames } from './display-names.ts'
import type { Challenge } from './interactive/challenge.ts'
import type { MainAction } from './main-action.ts'
import type { NodeView } from './node-view.ts'
import type { PaperReproduction } from './paper-reproduction.ts'
import type { ProtocolDiagram } from './protocol-diagram.ts'
import type { RequestForms } from './request-forms.ts'
import type { Scenario } from './scenario.ts'

/** Mutant: the protocol with one deliberate bug, and the property that must detect it. It proves that the property can fail. */
export interface Mutant<Options = any, Decisions = any> {
  readonly name: string
  /** One sentence that describes the bug. */
  readonly description: string
  /** The id of the property that it breaks. */
  readonly breaks: string
  /** Other properties that it may break as a side effect. If given, it must break no others. */
  readonly mayBreak?: readonly string[]
  /** The scenario that reveals the bug, if random faults do not. */
  readonly scenario?: string
  /** The run that shows the bug to a reader; by default `scenario`. */
  readonly demonstration?: MutantDemonstration
  readonly options?: Partial<Options>
  /** The wrong decision functions, which replace the correct ones. */
  readonly decisions?: Partial<Decisions>
}

export interface MutantDemonstration {
  readonly scenario: string
  /** By default the one with which labs open. */
  readonly seed?: number
  readonly hasRandomFaults?: true
}

/** The faults of each attack on a node. Without any the attack is not possible now. */
export interface Attacks {
  readonly makeTraitor: readonly Fault[]
  /** False nodes join next to what the node has. */
  readonly surround: readonly Fault[]
}

export interface Lab<V extends ProtocolSchema = any, Node = any, Options = any, Decisions = any> {
  readonly name: string
  readonly title: string
  /** One sentence for the gallery. */
  readonly description: string
  protocol(options?: Partial<Options>, decisions?: Partial<Decisions>): Protocol<V, Node>
  readonly defaultOptions: Options
  /** The decision functions of the protocol, which are pure. A mutant replaces one of them. */
  readonly decisions?: Decisions
  /** The schema of each option that a user may set, by name. */
  readonly optionSchemas: { readonly [K in keyof Options]: Schema<Options[K]> }
  readonly scenarios: readonly Scenario<V, Options>[]
  /**
   * The name of the scenario that experiments run unless they name another. Tests add random faults, crashes and other
   * options to it, so it is small, and its clients make all kinds of requests.
   */
  readonly baseScenario: string
  /** Published tables that this implementation reproduces; loaded on demand. */
  papers?(): Promise<{ readonly papers: readonly PaperReproduction[] }>
  /** An ICU message for each event type. Its placeholders are the event's fields and `node`, the node that emitted it. */
  readonly eventTexts?: { readonly [type: string]: string }
  /** How the cluster is drawn; by default the nodes with their roles, and the messages between them. */
  readonly diagram?: ProtocolDiagram<V, Node>
  /** Nodes search for blocks: the lab has the views of mining, and a class the role of a miner. */
  readonly hasMiners?: true
  /** Phrases of the diagram, and display names that all views share with it. */
  readonly names?: DisplayNames
  /** Names for the state inspector, event log and forms. In those views they take precedence over `names`. */
  readonly displayNames?: DisplayNames
  /** Catalogs for your own lab, keyed by the English text: `{ es: { 'Token ring': 'Anillo con testigo' } }`. */
  readonly translations?: { readonly [L in Language]?: Catalog }
  /** The view of a node's state; loaded on demand. */
  nodeView?(): Promise<{ readonly view: NodeView }>
  readonly properties: readonly Property<V, Node, Options>[]
  /** The properties by topic, for a long list of mutants. The formatter has a display name for `propertyGroup.NAME`. */
  readonly propertyGroups?: { readonly [name: string]: readonly Property<V, Node, Options>[] }
  readonly mutants: readonly Mutant<Options, Decisions>[]
  /** One to three buttons below the diagram, in both simulated and live runs. The first is the one to try first. */
  readonly mainActions?: readonly MainAction<Node>[]
  /** The protocol runs once and is then finished, so the lab offers "Run again". */
  readonly isOneShot?: true
  /** What a reader can ask a node; by default all requests of the protocol. */
  readonly requestForms?: RequestForms
  /** The form for requests is in view from the start: to ask something is how a reader tries this protocol. */
  readonly hasVisibleRequestForm?: true
  /** A button at the diagram lets a node join, up to so many members. `label` is one of `names`. */
  readonly addNode?: { readonly label: string; readonly membersMax: number }
  /** Attacks that a reader can mount. A node that is down has no state. */
  attacksOn?(peer: PeerId, node: Node | undefined): Attacks
  /** The kinds of traitors among which a reader can choose. */
  adversaries?(setting: AdversarySetting<Options>): Adversaries
  /** Other protocols for the same problem, and a scenario that they have as well. */
  readonly alternatives?: { readonly protocols: readonly string[]; readonly scenario: string }
  /** Goals that a user reaches by manual actions or options. */
  readonly challenges?: readonly Challenge[]
  /** The worst random faults that the protocol tolerates. By default `defaultFaultSchedule`, without Byzantine nodes. */
  readonly faultSchedule?: FaultSchedule
  /** How a live run differs from a simulation. */
  readonly onRealPeers?: RealPeersSettings<Options>
  /**
   * Scenarios to which tests add random faults, one for every seed: for variants that need other clients. By default only the
   * base scenario.
   */
  readonly variedScenarios?: readonly string[]
  /** Cluster sizes for random faults, of which tests draw one for every seed; by default that of the scenario. */
  readonly variedNodeCounts?: readonly number[]
  /** Values of options with which random faults reach rare paths. Tests draw one of each for every seed. */
  readonly variedOptions?: { readonly [K in keyof Options]?: readonly Options[K][] }
  /** The ids of the properties that these options give up on purpose. Tests with `variedOptions` check all others. */
  propertiesGivenUpBy?(options: Options): readonly string[]
  /** Default bounds of the state-space exploration. */
  readonly explorationBounds?: Partial<ExplorationBounds<V, Node>>
}

interface RealPeersSettings<Options = any> {
  /** These replace the scenario's options, usually to allow for real delays. */
  readonly options?: Partial<Options>
  /** Every participant gets a node, even a latecomer, and the scenario's number of nodes does not apply. */
  readonly hasNodePerParticipant?: boolean
  /** The fewest nodes that a run starts with. Defaults to the scenario's number, or one with `hasNodePerParticipant`. */
  readonly initialNodes?: number
  /** Light background traffic for scenarios that have no clients of their own. Participants can turn it off. */
  readonly workload?: Workload
  /** How many nodes must be reachable for the run to make progress. Defaults to a majority, or one with `hasNodePerParticipant`. */
  quorum?(nodeCount: number): number
  /**
   * Timing assumptions that real peers may break, written as safety properties. Once one is broken, a later violation
   * is attributed to it instead of to the protocol.
   */
  readonly assumptions?: readonly Property<any, any, Options>[]
  /** For mining and paying. */
  readonly wallet?: Wallet
}

export const worstFaultScheduleOf = (lab: Lab): FaultSchedule => lab.faultSchedule ?? defaultFaultSchedule

/** The seed with which labs open. */
export const defaultSeed = 1

/** The scenario that a reader sees first. */
export const openingScenarioOf = ({ scenarios }: Lab): Scenario =>
  scenarios.find(({ isOpening }) => isOpening) ?? scenarios[0]!

/** Throws `NotInLab`. */
export const baseScenarioOf = ({ scenarios, baseScenario }: Lab): Scenario =>
  findByName(scenarios, 'scenario', baseScenario)

/** liveness properties are checked this long after the last random fault or action of the reader. */
export const recoveryTimeMs = 5_000

/** The duration of a scenario, with the time to recover from random faults. */
export const plannedDurationMs = ({ durationMs }: Scenario, faultSchedule: FaultSchedule | null): number =>
  faultSchedule === null ? durationMs : Math.max(durationMs, faultSchedule.untilMs + recoveryTimeMs)

export const demonstrationOf = (
  { baseScenario }: Lab,
  { demonstration, scenario = baseScenario }: Mutant,
): MutantDemonstration => demonstration ?? { scenario }

/** The protocol of a lab, or of one of its mutants. */
export const protocolOf = (lab: Lab, options: object, mutant?: Mutant): AnyProtocol =>
  lab.protocol(options, mutant?.decisions)

/** Error: the lab has no such scenario or mutant. */
export class NotInLab extends Error {
  override readonly name = 'NotInLab'
}

/** Throws `NotInLab`. */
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
