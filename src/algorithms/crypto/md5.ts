// MD5, only to divide keys as other programs do: it protects nothing.

import { md5 as nobleMd5 } from '@noble/hashes/legacy.js'

export const md5 = (message: Uint8Array): Uint8Array => nobleMd5(message)
