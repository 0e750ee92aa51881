// Saves a blob as a file download.

/** Fires on the document. A sandbox may have blocked the download, which sandbox.ts then explains. */
export const downloadEventName = 'swarm-download'

export function downloadFile(name: string, content: Blob): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(content)
  link.download = name
  link.click()
  document.dispatchEvent(new Event(downloadEventName))
  setTimeout(() => URL.revokeObjectURL(link.href), objectUrlLifetimeMs)
}

/** The browser may read the URL only after the user has chosen where to save the file. */
const objectUrlLifetimeMs = 60_000
