// Line diff of two texts, by longest common subsequence.

export interface DiffHunk {
  readonly type: 'same' | 'older' | 'newer'
  readonly lines: readonly string[]
}

/** Larger changes are shown as one removal and one insertion. */
export const diffedLinesMax = 1000

/**
 * Laying out a megabyte takes seconds, so a peer could otherwise add enough text to keep others from restoring a
 * version.
 */
export const shownLengthMax = 100_000

export function diffLines(older: string, newer: string): readonly DiffHunk[] {
  const [before, after] = [older.split('\n'), newer.split('\n')]
  let start = 0
  while (start < before.length && start < after.length && before[start] === after[start]) start++
  let [beforeEnd, afterEnd] = [before.length, after.length]
  while (beforeEnd > start && afterEnd > start && before[beforeEnd - 1] === after[afterEnd - 1]) {
    beforeEnd--
    afterEnd--
  }
  return mergeAdjacentHunks([
    { type: 'same', lines: before.slice(0, start) },
    ...diffChangedLines(before.slice(start, beforeEnd), after.slice(start, afterEnd)),
    { type: 'same', lines: before.slice(beforeEnd) },
  ])
}

/** The text of each hunk. If the total is too long, the middle of each long hunk is elided. */
export function shownTextsOf(hunks: readonly DiffHunk[]): readonly string[] {
  const texts = hunks.map(({ lines }) => lines.join('\n'))
  if (texts.reduce((sum, { length }) => sum + length, 0) <= shownLengthMax) return texts
  const half = Math.floor(shownLengthMax / texts.length / 2)
  return texts.map(text => (text.length > 2 * half ? `${text.slice(0, half)}\n…\n${text.slice(-half)}` : text))
}

/** Dynamic programming table of common subsequence lengths. */
function diffChangedLines(before: readonly string[], after: readonly string[]): DiffHunk[] {
  if (Math.max(before.length, after.length) > diffedLinesMax)
    return [
      { type: 'older', lines: before },
      { type: 'newer', lines: after },
    ]
  const common = before.map(() => new Uint16Array(after.length + 1))
  common.push(new Uint16Array(after.length + 1))
  for (let i = before.length - 1; i >= 0; i--)
    for (let j = after.length - 1; j >= 0; j--)
      common[i]![j] =
        before[i] === after[j] ? common[i + 1]![j + 1]! + 1 : Math.max(common[i + 1]![j]!, common[i]![j + 1]!)
  const hunks: DiffHunk[] = []
  let [i, j] = [0, 0]
  while (i < before.length || j < after.length) {
    if (i < before.length && j < after.length && before[i] === after[j]) {
      hunks.push({ type: 'same', lines: [before[i]!] })
      i++
      j++
    } else if (j === after.length || (i < before.length && common[i + 1]![j]! >= common[i]![j + 1]!))
      hunks.push({ type: 'older', lines: [before[i++]!] })
    else hunks.push({ type: 'newer', lines: [after[j++]!] })
  }
  return hunks
}

function mergeAdjacentHunks(hunks: readonly DiffHunk[]): readonly DiffHunk[] {
  const all: { type: DiffHunk['type']; lines: string[] }[] = []
  for (const { type, lines } of hunks) {
    const last = all.at(-1)
    if (lines.length === 0) continue
    if (last?.type === type) last.lines.push(...lines)
    else all.push({ type, lines: [...lines] })
  }
  return all
}
