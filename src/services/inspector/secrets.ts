// Recognizes the parts of a message that an inspector must not show. Tabswarm sends no secret key or password in a channel's
// message, but people paste links into chats and documents, and an app can send anything.

const certainNames =
  'pass(?:word|phrase|code|wd)|secret|private.?key|room.?key|api.?key|recovery.?code|credential|authorization'
/** Protocols use these words too, but for numbers and records, such as a fencing token. */
const likelyNames = 'token|seed|grant|permit|invitation'
const certainName = new RegExp(certainNames, 'i')
const likelyName = new RegExp(likelyNames, 'i')

const secretPatterns = [
  // A link to a room or a note. The name of a private room is itself a secret.
  /[#?&](?:room|room-key|password|secret|grant|invitation)=/,
  // An invitation or its answer.
  /swarm\d+\.[\w-]{16}/,
  // A field of JSON that travels as text or bytes, such as a presence.
  new RegExp(`"[^"]{0,32}(?:(?:${certainNames})[^"]{0,32}"\\s*:|(?:${likelyNames})[^"]{0,32}"\\s*:\\s*")`, 'i'),
  /a=ice-pwd:|PRIVATE KEY-----/,
]

export const isSecretField = (name: string, value: unknown): boolean =>
  typeof value === 'string' || value instanceof Uint8Array
    ? certainName.test(name) || likelyName.test(name)
    : certainName.test(name) && typeof value !== 'boolean' && value !== null

export const looksSecret = (text: string, knownSecrets: readonly string[]): boolean =>
  secretPatterns.some(pattern => pattern.test(text)) || knownSecrets.some(secret => text.includes(secret))
