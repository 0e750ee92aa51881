// Duplicate filter for the sequence numbers of one sender: a sliding bitmap in a ring of words, as in RFC 6479.

/** Numbers this far behind the highest one count as duplicates. It is three times a room's default burst. */
export const windowLength = 65_536
const wordBits = 32
const wordCount = windowLength / wordBits

export class DedupWindow {
  /** Allocated on first use, because most members of a large room never broadcast. */
  #words: Int32Array | null = null
  #highestWord = 0

  has(number: number): boolean {
    const word = wordOf(number)
    if (this.#words === null || word > this.#highestWord) return false
    return word <= this.#highestWord - wordCount || (this.#words[word % wordCount]! & bitOf(number)) !== 0
  }

  addIfNew(number: number): boolean {
    if (this.has(number)) return false
    const word = wordOf(number)
    this.#words ??= new Int32Array(wordCount)
    if (word > this.#highestWord) this.#advanceTo(word, this.#words)
    this.#words[word % wordCount]! |= bitOf(number)
    return true
  }

  #advanceTo(word: number, words: Int32Array): void {
    const start = (this.#highestWord + 1) % wordCount
    const end = start + Math.min(word - this.#highestWord, wordCount)
    words.fill(0, start, end)
    if (end > wordCount) words.fill(0, 0, end - wordCount)
    this.#highestWord = word
  }
}

const wordOf = (number: number): number => Math.floor(number / wordBits)
const bitOf = (number: number): number => 1 << (number % wordBits)
