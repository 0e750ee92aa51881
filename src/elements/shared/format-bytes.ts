// Formats a number of bytes in the reader's language.

const byteUnits = ['byte', 'kilobyte', 'megabyte', 'gigabyte'] as const

/** Three digits at most, such as 1.5 MB. */
export function formatBytes(bytes: number, language: string): string {
  const power = Math.min(byteUnits.length - 1, Math.floor(Math.log10(Math.max(1, bytes)) / 3))
  const options = { style: 'unit', unit: byteUnits[power]!, unitDisplay: 'short', maximumSignificantDigits: 3 } as const
  return new Intl.NumberFormat(language, options).format(bytes / 1000 ** power)
}
