// Opens an activity's model on a test's room.

import type { RoomLike } from '../../../../src/network/room/room-like.ts'
import type { ModelOptions } from '../../../../src/services/activities/activity-model.ts'

export const modelOptionsFor = (room: RoomLike, options: Partial<ModelOptions> = {}): ModelOptions => ({
  room,
  signal: room.signal,
  onChange: () => {},
  ...options,
})
