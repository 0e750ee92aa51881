// Shortens the text of a label, or of a quotation in a caption.

/** The average width of a character in a label, rounded up. */
export const characterWidth = 7.4
/** Most fonts give an ellipsis a whole em. */
const ellipsisWidth = 13

/** Shortens a label that would be wider than `width`. */
export function fitText(text: string, width: number): string {
  const characters = [...text]
  const countIn = (room: number) => Math.max(1, Math.floor(room / characterWidth))
  return characters.length <= countIn(width) ? text : `${characters.slice(0, countIn(width - ellipsisWidth)).join('')}…`
}
