// A presentation clicker is a keyboard with two keys. Most send Page Down and Page Up, and some send arrows.

const commands: Readonly<Record<string, 'next' | 'back'>> = {
  PageDown: 'next',
  PageUp: 'back',
  ArrowRight: 'next',
  ArrowLeft: 'back',
}

/** The keys work while the focus is in the element, or while it fills most of the window and nothing else has the focus. */
export function listenForClicker(
  element: HTMLElement,
  run: (command: 'next' | 'back') => void,
  signal: AbortSignal,
): void {
  const onKeyDown = (event: KeyboardEvent) => {
    const [command, path] = [commands[event.key], event.composedPath()]
    const target = path[0] as HTMLElement
    const { top, bottom } = element.getBoundingClientRect()
    const fillsWindow = Math.min(bottom, innerHeight) - Math.max(top, 0) > 0.6 * innerHeight
    const isForElement = path.includes(element) || (target === document.body && fillsWindow)
    const usesKey = target.isContentEditable || (event.key.startsWith('Arrow') && target.matches('input, select'))
    const isModified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey
    if (command === undefined || !isForElement || usesKey || isModified || event.defaultPrevented) return
    event.preventDefault()
    if (!event.repeat) run(command)
  }
  document.addEventListener('keydown', onKeyDown, { signal })
}
