// Recognizes the parts of a message that an inspector must not show. Tabswarm sends no secret key or password in a channel's
// message, but people paste links into chats and documents, and an app can send anything.

const secretNames =
  'pass(?:word|phrase|code|wd)|secret|private.?key|api.?key|recovery|credential|authorization|token|seed|grant|permit|invitation'
const secretName = new RegExp(secretNames, 'i')

const secretPatterns = [
  // A link to a room or a note. The name of a private room is itself a secret.
  /[#?&](?:room|password|secret|grant|invitation)=/,
  // An invitation or its answer.
  /swarm\d+\.[\w-]{16}/,
  // A field of JSON that travels as text or bytes, such as a presence.
  new RegExp(`"[^"]{0,32}(?:${secretNames})[^"]{0,32}"\\s*:\\s*["[{]`, 'i'),
  /a=ice-pwd:|PRIVATE KEY-----/,
]

export const isSecretName = (field: string): boolean => secretName.test(field)

export const looksSecret = (text: string, knownSecrets: readonly string[]): boolean =>
  secretPatterns.some(pattern => pattern.test(text)) || knownSecrets.some(secret => text.includes(secret))
