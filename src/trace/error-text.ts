// Makes text from a file safe to show in an error message.

const lengthMax = 200

/** Names and values from a file may be very long, or contain line breaks and the escape sequences of terminals. */
export function onOneLine(text: string): string {
  const line = text.replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]/gu, ' ')
  return line.length <= lengthMax ? line : `${line.slice(0, lengthMax)}…`
}
