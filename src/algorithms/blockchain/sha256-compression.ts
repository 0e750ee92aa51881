// The compression function of SHA-256 (FIPS 180-4 §6.2.2): hashes 64 bytes more. Block headers are
// hashed with it (`header-hasher.ts`), everything else with `../crypto/hash.ts`.

/** The first 32 bits of the fractional parts of the cube roots of the first 64 primes. */
const roundConstants = Int32Array.of(
  ...[0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5],
  ...[0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174],
  ...[0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da],
  ...[0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967],
  ...[0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85],
  ...[0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070],
  ...[0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3],
  ...[0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2],
)

/** The state before the first 64 bytes. */
export const initialState = Int32Array.of(
  ...[0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19],
)

/** A list of words with room for those that `compress` derives from the first sixteen, which are the 64 bytes. */
export const messageSchedule = (): Int32Array => new Int32Array(64)

/** Writes the state that follows into the first eight words of `after`. */
export function compress(before: Int32Array, words: Int32Array, after: Int32Array): void {
  for (let t = 16; t < 64; t++) {
    const early = words[t - 15]!
    const late = words[t - 2]!
    const sigma0 = rotated(early, 7) ^ rotated(early, 18) ^ (early >>> 3)
    const sigma1 = rotated(late, 17) ^ rotated(late, 19) ^ (late >>> 10)
    words[t] = (words[t - 16]! + sigma0 + words[t - 7]! + sigma1) | 0
  }
  let a = before[0]!
  let b = before[1]!
  let c = before[2]!
  let d = before[3]!
  let e = before[4]!
  let f = before[5]!
  let g = before[6]!
  let h = before[7]!
  for (let t = 0; t < 64; t++) {
    const sum1 = rotated(e, 6) ^ rotated(e, 11) ^ rotated(e, 25)
    const choice = (e & f) ^ (~e & g)
    const temporary1 = (h + sum1 + choice + roundConstants[t]! + words[t]!) | 0
    const sum0 = rotated(a, 2) ^ rotated(a, 13) ^ rotated(a, 22)
    const majority = (a & b) ^ (a & c) ^ (b & c)
    h = g
    g = f
    f = e
    e = (d + temporary1) | 0
    d = c
    c = b
    b = a
    a = (temporary1 + sum0 + majority) | 0
  }
  after[0] = before[0]! + a
  after[1] = before[1]! + b
  after[2] = before[2]! + c
  after[3] = before[3]! + d
  after[4] = before[4]! + e
  after[5] = before[5]! + f
  after[6] = before[6]! + g
  after[7] = before[7]! + h
}

const rotated = (word: number, bits: number): number => (word >>> bits) | (word << (32 - bits))
