// The context that every part's renderer receives along with its data.

import { nothing, type TemplateResult } from 'lit'
import type { Translator } from '../locales/translator.ts'
import { english } from '../locales/translator.ts'
import type { IconName } from './model/marks.ts'
import type { NodeNames } from './model/node-names.ts'
import type { PlacedIcon } from './model/parts.ts'

/** Text that depends on what the diagram shows. The caller translates it. */
export interface DiagramLabels {
  /** The label of the button that heals a partition. Without it, there is no button. */
  readonly reconnect?: string | undefined
  /** Replaces "Nodes" for screen readers. */
  readonly nodes?: string
  /** Replaces "Messages" for screen readers. */
  readonly messages?: string
  /** Who runs each node, by node ID. */
  readonly owners?: ReadonlyMap<string, string>
  /** Shown in place of these nodes' IDs, wherever they appear. */
  readonly names?: NodeNames
  /** The ID of the reader's own node, which is highlighted along with its label. */
  readonly ownNode?: string | undefined
}

export interface RenderOptions {
  /** The ID of a node to highlight wherever it appears. */
  readonly selected?: string | null
  /** Renders a noninteractive diagram with nothing to focus, for use in a card or link. */
  readonly isStatic?: boolean
  readonly t?: Translator
  readonly labels?: DiagramLabels
}

export interface RenderContext extends Required<RenderOptions> {
  /** The nodes whose owner has been drawn so far. */
  readonly labeledNodes: Set<string>
  readonly renderIcon: (name: IconName, rotation?: number) => TemplateResult | typeof nothing
  readonly renderPlacedIcon: (icon: PlacedIcon) => TemplateResult | typeof nothing
}

/** These load with the lazy parts. */
type IconRenderers = Pick<RenderContext, 'renderIcon' | 'renderPlacedIcon'>

const renderNothing = (): typeof nothing => nothing

/** Static diagrams have no reconnect button. */
export const reconnectText = ({ isStatic, labels }: RenderContext): string | undefined =>
  isStatic ? undefined : labels.reconnect

export const contextOf = (
  { selected = null, isStatic = false, t = english, labels = {} }: RenderOptions,
  { renderIcon, renderPlacedIcon }: IconRenderers = { renderIcon: renderNothing, renderPlacedIcon: renderNothing },
): RenderContext => ({ selected, isStatic, t, labels, labeledNodes: new Set(), renderIcon, renderPlacedIcon })
