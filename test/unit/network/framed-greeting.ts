// The first message on a stream to or from a relay.

import { peerId } from '../../../src/engine/core/ids.ts'
import { withLengthPrefix } from '../../../src/network/base/encoding/length-prefix-framing.ts'
import { encodeGreeting, type Greeting, wireVersion } from '../../../src/network/base/versions/greeting.ts'

export const framedGreeting = (type: Greeting['type'], from = 'relay', version = wireVersion) =>
  withLengthPrefix(encodeGreeting({ type, from: peerId(from), version }))
