// Splits long paragraphs and words, whose layout can take quadratic time. Chromium needs up to a minute for a word with
// 100,000 combining marks, or for a paragraph that changes text direction as many times.

/** Two pages of text. */
export const paragraphLengthMax = 5000
export const wordLengthMax = 500

/** Splits at a line break if possible, and otherwise at a space. */
export function splitLongParagraph(text: string): string[] {
  const parts: string[] = []
  let rest = text
  while (rest.length > paragraphLengthMax) {
    const head = rest.slice(0, paragraphLengthMax).replace(/[\ud800-\udbff]$/, '') // keeps surrogate pairs intact
    const length = head.lastIndexOf('\n') + 1 || head.lastIndexOf(' ') + 1 || head.length
    parts.push(rest.slice(0, length))
    rest = rest.slice(length)
  }
  return [...parts, rest]
}

/** Returns the parts of each text. The texts are consecutive, so a word can span more than one. */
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
