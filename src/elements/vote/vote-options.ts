// The options of a vote: as typed, or those in a question such as `Zoo or sea?`.

/** Separated by commas. None if the question does not name options of one word each. */
export function voteOptions(typed: string, question: string): readonly string[] {
  if (typed.trim() !== '')
    return [...new Set(typed.split(',').map(option => option.trim()))].filter(option => option !== '')
  const words = question.replace(/^[\s¿]+|[\s?]+$/g, '').split(/,?\s+(?:or|o|u|ou)\s+|,\s*/i)
  return words.length > 1 && words.every(word => /^\S+$/.test(word)) ? words.map(capitalize) : []
}

const capitalize = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1)
