// Finds places at which long words may be broken. Chromium takes up to a minute to lay out one word of 100,000 combining marks or
// Arabic letters, and about a second with a `<wbr>` between its parts.

export const wordLengthMax = 500

/** The texts follow each other, so a word can begin in one and end in another. Returns the parts of each. */
export function splitLongWords(texts: readonly string[]): string[][] {
  let wordLength = 0
  return texts.map(text => {
    const parts: string[] = []
    let [start, index] = [0, 0]
    for (const character of text) {
      wordLength = character === ' ' || character === '\n' ? 0 : wordLength + 1
      if (wordLength > wordLengthMax) {
        parts.push(text.slice(start, index))
        ;[start, wordLength] = [index, 1]
      }
      index += character.length
    }
    return [...parts, text.slice(start)]
  })
}
