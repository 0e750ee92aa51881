// The difficulty of blocks: compact targets, the work behind a block, and how targets follow the time that blocks took.

/** A target has 256 bits, like a hash. */
const hashCount = 2n ** 256n

/**
 * The target that these four bytes stand for: a length in bytes, a sign, and the 23 highest bits. Null if it is zero,
 * negative or too long, because no hash can meet it then.
 */
export function targetOf(bits: number): bigint | null {
  const length = bits >>> 24
  const isNegative = (bits & 0x80_0000) !== 0
  const highest = BigInt(bits & 0x7f_ffff)
  const target = length <= 3 ? highest >> BigInt(8 * (3 - length)) : highest << BigInt(8 * (length - 3))
  return target === 0n || isNegative || target >= hashCount ? null : target
}

/** Rounds down. */
export function compactBits(target: bigint): number {
  let length = Math.ceil(target.toString(16).length / 2)
  let highest = Number(length <= 3 ? target << BigInt(8 * (3 - length)) : target >> BigInt(8 * (length - 3)))
  // Its highest bit would be taken for the sign.
  if (highest >= 0x80_0000) [length, highest] = [length + 1, highest >> 8]
  return length * 2 ** 24 + highest
}

/** How many hashes it takes on average to meet the target. */
export const workFor = (target: bigint): bigint => hashCount / (target + 1n)
/** The opposite, in compact form. */
export const bitsForWork = (work: number): number => compactBits(hashCount / BigInt(work) - 1n)

export interface DifficultyAdjustment {
  /** The target changes after so many blocks. */
  readonly periodBlocks: number
  readonly secondsPerBlock: number
  readonly easiestTarget: bigint
}

export const bitcoinAdjustment: DifficultyAdjustment = {
  periodBlocks: 2_016,
  secondsPerBlock: 600,
  easiestTarget: targetOf(0x1d00_ffff)!,
}

/** The target of the next period. The times are those of the first and the last block of this one: one interval less. */
export function adjustedBits(
  { bits, firstTime, lastTime }: { readonly bits: number; readonly firstTime: number; readonly lastTime: number },
  { periodBlocks, secondsPerBlock, easiestTarget }: DifficultyAdjustment,
  limit = limitedTimespan,
): number {
  const planned = periodBlocks * secondsPerBlock
  const target = (targetOf(bits)! * BigInt(limit(lastTime - firstTime, planned))) / BigInt(planned)
  return compactBits(target < easiestTarget ? target : easiestTarget)
}

/** A few wrong clocks must not change the difficulty by more than a factor of four. */
export const limitedTimespan = (taken: number, planned: number): number =>
  Math.min(Math.max(taken, Math.floor(planned / 4)), planned * 4)
