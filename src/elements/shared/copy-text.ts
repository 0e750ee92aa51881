// Copies text to the clipboard, even in a frame or on an insecure page, where the Clipboard API refuses.

/** Resolves to false if the browser refuses. The field's text is selected then, so that the user can copy it. */
export async function copyFrom(field: HTMLInputElement | HTMLTextAreaElement): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(field.value)
    return true
  } catch {
    field.select()
    return document.execCommand('copy')
  }
}
