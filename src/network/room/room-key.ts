// Room keys: random secrets that travel in links. Unlike a password, a key cannot be guessed, so it needs no stretching and
// no limit on attempts.

import { toBase64Url } from '../base/encoding/base64url.ts'

/** Noise requires 256 bits of entropy in a pre-shared key (§14 of its specification). */
const roomKeyBytes = 32

/** Returns a random secret for the `key` option of `joinRoom`: 43 characters that are safe in a URL. */
export const newRoomKey = (): string => toBase64Url(crypto.getRandomValues(new Uint8Array(roomKeyBytes)))

/** The last character has two unused bits. They must be zero, so that each key has only one spelling. */
export const isRoomKey = (value: unknown): value is string =>
  typeof value === 'string' && /^[\w-]{42}[AEIMQUYcgkosw048]$/.test(value)
