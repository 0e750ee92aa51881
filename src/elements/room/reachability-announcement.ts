// This is what a screen reader hears when a member goes silent or answers again.

import type { Translator } from '../../locales/translator.ts'

export const reachabilityAnnouncement = (name: string, isReachable: boolean, t: Translator): string =>
  isReachable ? t('{name} has reconnected.', { name }) : t('{name} is reconnecting.', { name })
