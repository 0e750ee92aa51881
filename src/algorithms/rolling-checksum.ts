// The weak checksum of rsync, which moves on by one byte in constant time: Tridgell & Mackerras, "The rsync algorithm", 1996.
// Different bytes can have the same checksum: it finds accidents and candidates, and stops no attacker.

/** Added to each byte, so that the number of zeros matters. */
const offset = 31
const modulus = 2 ** 16

export function checksumOf(bytes: Uint8Array): number {
  let [sum, sumOfSums] = [0, 0]
  for (const byte of bytes) {
    sum = (sum + byte + offset) % modulus
    sumOfSums = (sumOfSums + sum) % modulus
  }
  return sumOfSums * modulus + sum
}

/** The checksum of the next window of the same length: without its first byte, and with one more. */
export function rollChecksum(checksum: number, length: number, leaving: number, entering: number): number {
  const sum = (checksum + entering - leaving + modulus) % modulus
  const sumOfSums = Math.floor(checksum / modulus) - length * (leaving + offset) + sum
  return (((sumOfSums % modulus) + modulus) % modulus) * modulus + sum
}
