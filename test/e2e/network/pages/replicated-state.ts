// Test page that shares a register through replicated state, with default settings.

import { joinRoom } from '../../../../src/services/join-room.ts'
import {
  createReplicatedState,
  joinReplicatedState,
} from '../../../../src/services/replicated-state/replicated-state.ts'
import { initial, perform, type Register, reducer } from '../../../unit/services/replicated-state/register.ts'

const room = await joinRoom({ room: 'replicated state' })

const registerPage = {
  room,
  /** Null until `open` has resolved. */
  register: null as Register | null,
  async open(id: string | null): Promise<string> {
    this.register = await (id === null
      ? createReplicatedState(room, { initial, reducer })
      : joinReplicatedState(room, id, { reducer }))
    return this.register.id
  },
  /** Hot reloading runs an app's module again, without leaving the room that it joined before. */
  async joinAgain(id: string): Promise<void> {
    await joinReplicatedState(await joinRoom({ room: 'replicated state' }), id, { reducer })
  },
  perform,
}

declare global {
  interface Window {
    registerPage: typeof registerPage
  }
}

window.registerPage = registerPage
