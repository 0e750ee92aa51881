// Saves a blob as a file download.

export function downloadFile(name: string, content: Blob): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(content)
  link.download = name
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), objectUrlLifetimeMs)
}

/** The browser may read the URL only after the user has chosen where to save the file. */
const objectUrlLifetimeMs = 60_000
