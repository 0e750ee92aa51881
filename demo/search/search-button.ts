// Opens the search from the header's button or with Ctrl+K. The dialog and the index are loaded on first use.

const button = document.querySelector<HTMLButtonElement>('.site .search-button')!

if (/Mac|iPhone|iPad/.test(navigator.userAgent)) button.dataset.shortcut = '⌘ K'

button.addEventListener('click', openSearch)
addEventListener('keydown', event => {
  const isShortcut = event.key === 'k' && (event.ctrlKey || event.metaKey) && !event.altKey
  if (!isShortcut || event.defaultPrevented) return
  event.preventDefault()
  void openSearch()
})

/** Keeps what the user types while the dialog is loading. */
async function openSearch(): Promise<void> {
  // A page with a search of its own takes over.
  if (!dispatchEvent(new Event('site-search', { cancelable: true }))) return
  let typed = ''
  const record = (event: KeyboardEvent) => {
    if ((event.key.length > 1 && event.key !== 'Backspace') || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    event.stopPropagation()
    typed = event.key === 'Backspace' ? typed.slice(0, -1) : typed + event.key
  }
  addEventListener('keydown', record, { capture: true })
  try {
    const { showSearch } = await import('./search-dialog.ts')
    showSearch(typed)
  } catch (error) {
    reportError(error)
  } finally {
    removeEventListener('keydown', record, { capture: true })
  }
}
