// The log line for each event of an always-on peer.

import type { PeerEvent } from './peer.ts'

const standings = {
  member: 'This peer is a member of the room.',
  waiting: 'Waiting for the owner to admit this peer.',
  audience: 'This peer is in the audience, where it only meets the owner. The owner has to make it a full member.',
  'locked-out': 'The room is locked. The owner has to admit this peer.',
  removed: 'The owner has removed this peer from the room.',
}

const editProblems = {
  security: 'a member sent invalid data and was disconnected',
  incompatible: "a member's edits could not be applied. Update tabswarm and yjs",
  'too-large': 'it has reached its maximum size, so some edits were rejected',
  'edit-too-large': 'an edit is too large to share',
  reader: 'an edit without a write permit was rejected',
  unshared: 'an edit without a write permit was not shared',
}

const copiedDirectory = 'One data directory is probably a copy of the other, such as a restored backup.'

/** Names come from other members, and a line break in one could fake a log line. */
const quote = JSON.stringify

/** The line that `tabswarm peer` logs for an event, in English. Use it to write your own `log`. */
export function describeEvent(event: PeerEvent): string {
  switch (event.event) {
    case 'started':
      return `Always-on peer ${event.id} is starting for room ${quote(event.room)}. Press Ctrl-C to stop it.`
    case 'view-link':
      return 'This is a view link. The note cannot be served without its edit link.'
    case 'relay':
      return event.error === null
        ? `Connected to the relay ${event.url}.`
        : `Cannot reach the relay ${event.url}, and will keep trying (${event.error}).`
    case 'duplicate-identity':
      return event.hasYielded
        ? `Another peer with this identity is already in the room, so this one has left and will not reconnect. ${copiedDirectory} To use this copy, stop the other one and restart this one. To run both, give this one an empty directory.`
        : `Another peer with this identity has joined the room, and this one is taking its place back. ${copiedDirectory} Stop the other peer, or give it an empty directory.`
    case 'standing':
      return standings[event.standing]
    case 'peer-join':
    case 'peer-leave':
      return `${event.name ? quote(event.name) : 'A member'} ${event.event === 'peer-join' ? 'joined' : 'left'} (${event.id}).`
    case 'other-password':
      return 'A member uses a different password. If nobody joins, check the link and TABSWARM_PASSWORD.'
    case 'incompatible': {
      const subject = `${event.kind === 'relay' ? 'The relay' : 'Member'} ${quote(event.id)}`
      return event.mustUpdate === 'self'
        ? `${subject} runs a newer version (wire version ${event.version}). Update tabswarm and restart this peer.`
        : `${subject} runs an older version (wire version ${event.version}), and cannot work with this peer until it is updated.`
    }
    case 'document':
      return event.isServed
        ? `Keeping ${quote(event.document)}.`
        : `Keeping ${quote(event.document)}, but it has an owner and cannot be served without its edit link or a write permit. See --permits.`
    case 'document-recovered':
      return `Saving ${quote(event.document)} works again.`
    case 'document-warning': {
      const { warning, document } = event
      if (warning.type !== 'storage') return `In ${quote(document)}, ${editProblems[warning.type]}.`
      return `${warning.code === 'full' ? 'The disk is full. ' : ''}Cannot save ${quote(document)}: ${warning.message}`
    }
    case 'storage-recovery':
    case 'error':
      return event.message
  }
}
