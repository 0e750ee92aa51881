// What the renderers of all parts are told besides their data.

import { nothing, type TemplateResult } from 'lit'
import type { Translator } from '../locales/translator.ts'
import { english } from '../locales/translator.ts'
import type { IconName } from './model/marks.ts'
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
}

export interface RenderOptions {
  /** The node that is marked wherever it appears. */
  readonly selected?: string | null
  /** For a card or a link: shapes alone, nothing to focus. */
  readonly isStatic?: boolean
  readonly t?: Translator
  readonly labels?: DiagramLabels
}

export interface RenderContext extends Required<RenderOptions> {
  readonly renderIcon: (name: IconName, rotation?: number) => TemplateResult | typeof nothing
  readonly renderPlacedIcon: (icon: PlacedIcon) => TemplateResult | typeof nothing
}

/** Loaded with the lazy parts. */
type IconRenderers = Pick<RenderContext, 'renderIcon' | 'renderPlacedIcon'>

const renderNothing = (): typeof nothing => nothing

/** Only where the reader can act. */
export const reconnectText = ({ isStatic, labels }: RenderContext): string | undefined =>
  isStatic ? undefined : labels.reconnect

export const contextOf = (
  { selected = null, isStatic = false, t = english, labels = {} }: RenderOptions,
  { renderIcon, renderPlacedIcon }: IconRenderers = { renderIcon: renderNothing, renderPlacedIcon: renderNothing },
): RenderContext => ({ selected, isStatic, t, labels, renderIcon, renderPlacedIcon })
