// A libp2p logger that discards everything. Pages learn about problems through room events.

import type { ComponentLogger, Logger } from '@libp2p/interface'

const noopScope: Logger = Object.assign(() => {}, {
  enabled: false,
  error: () => {},
  trace: () => {},
  newScope: () => noopScope,
})

export const noopLogger: ComponentLogger = { forComponent: () => noopScope }
