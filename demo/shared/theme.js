// Applies the reader's theme and runs the header's theme switch. This is a classic script, because a module would run
// only after the first paint, and a strict Content Security Policy forbids inline scripts.

{
  const storageKey = 'tabswarm theme'
  const root = document.documentElement
  const systemDarkness = matchMedia('(prefers-color-scheme: dark)')
  const systemTheme = () => (systemDarkness.matches ? 'dark' : 'light')
  const currentTheme = () => root.dataset.theme ?? systemTheme()

  const updateSwitch = () =>
    document.querySelector('.theme-button')?.setAttribute('aria-pressed', currentTheme() === 'dark')

  const apply = theme => {
    if (theme === 'light' || theme === 'dark') root.dataset.theme = theme
    else delete root.dataset.theme
    updateSwitch()
  }

  const restore = () => {
    try {
      apply(localStorage.getItem(storageKey))
    } catch {
      // Storage is blocked, so the page follows the system.
    }
  }

  /** Switching back to the system's theme forgets the choice, so that the site follows the system again. */
  const toggle = () => {
    const theme = currentTheme() === 'dark' ? 'light' : 'dark'
    const choice = theme === systemTheme() ? null : theme
    apply(choice)
    try {
      if (choice === null) localStorage.removeItem(storageKey)
      else localStorage.setItem(storageKey, choice)
    } catch {
      // Storage is blocked, so the choice applies only to this page.
    }
  }

  restore()
  addEventListener('click', ({ target }) => target.closest?.('.theme-button') && toggle())
  document.addEventListener('readystatechange', updateSwitch)
  systemDarkness.addEventListener('change', updateSwitch)
  // The theme may change in another tab, or while this page is in the back-forward cache.
  addEventListener('storage', ({ key }) => key === storageKey && restore())
  addEventListener('pageshow', ({ persisted }) => persisted && restore())
}
