// Where peers run. Each tab of this browser is a window, and so is each other device, whatever tabs it has.

import { enumOf, type Infer } from '../../engine/core/schema.ts'
import type { TextValues } from '../../engine/core/text.ts'

export const deviceKind = enumOf('computer', 'tablet', 'phone')
export type DeviceKind = Infer<typeof deviceKind>

export interface SwarmWindow {
  /** The same for all the peers in one window. */
  readonly key: string
  readonly place: 'here' | 'tab' | 'device'
  readonly device: DeviceKind
  /** Counts this browser's tabs, or the other devices of one kind, from 1. */
  readonly number: number
}

export function thisDeviceKind(): DeviceKind {
  if (!globalThis.matchMedia?.('(pointer: coarse)').matches) return 'computer'
  return Math.min(screen.width, screen.height) < 600 ? 'phone' : 'tablet'
}

/** "This tab", "Tab 2" or "Phone". */
export function windowTitle(
  { place, device, number }: SwarmWindow,
  t: (message: string, values?: TextValues) => string,
): string {
  if (place === 'here') return t('This tab')
  if (place === 'tab') return t('Tab {number}', { number })
  const title = { computer: t('Computer'), tablet: t('Tablet'), phone: t('Phone') }[device]
  return number === 1 ? title : `${title} ${number}`
}
