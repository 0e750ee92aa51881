// The limits that a room applies to each member. Applications can override them with the `limits` option.

import { defaultBudget } from '../base/limits/budget.ts'

export const defaultLimits = { ...defaultBudget, concurrentRequestsMax: 256, concurrentStreamsMax: 32 } as const

export type RoomLimits = { readonly [name in keyof typeof defaultLimits]: number }
