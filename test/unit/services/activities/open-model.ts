// Opens an activity's model on a test's room.

import type { ModelOptions } from '../../../../src/services/activities/activity-model.ts'
import type { RoomWithServices } from '../../../../src/services/join-room.ts'

export const modelOptionsFor = (room: RoomWithServices, options: Partial<ModelOptions> = {}): ModelOptions => ({
  room,
  group: '',
  signal: room.signal,
  onChange: () => {},
  ...options,
})
