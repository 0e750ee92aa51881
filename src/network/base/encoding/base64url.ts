// Base64url without padding (RFC 4648 §5), for binary messages in text.

/** A call can take only so many arguments. */
const chunkBytes = 8192

export function toBase64Url(bytes: Uint8Array): string {
  let binary = ''
  for (let at = 0; at < bytes.length; at += chunkBytes)
    binary += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + chunkBytes))
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

/** Malformed text decodes to nothing, which no schema accepts. */
export function fromBase64Url(text: string): Uint8Array {
  try {
    const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'))
    const bytes = new Uint8Array(binary.length)
    for (let at = 0; at < bytes.length; at++) bytes[at] = binary.charCodeAt(at)
    return bytes
  } catch {
    return new Uint8Array(0)
  }
}
