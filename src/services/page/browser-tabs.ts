// Opens further tabs of this browser.

/** Large enough for an activity's narrow layout. */
const windowWidth = 480
const windowHeight = 900

/** Browsers give a frame on another site its own storage and channels, apart from the tabs that show the same URL. */
export function canOpenTab(): boolean {
  if (globalThis.window === undefined) return false
  if (window === top) return location.protocol === 'file:' || origin !== 'null'
  try {
    const { sandbox } = frameElement as HTMLIFrameElement
    const mayOpen = sandbox.length === 0 || sandbox.contains('allow-popups')
    return /^https?:$/.test(location.protocol) && top?.origin === origin && mayOpen
  } catch {
    return false
  }
}

/** Whether the screen has room for a small window beside this one. */
export const canOpenWindow = (): boolean =>
  canOpenTab() && screen.availWidth >= 1200 && matchMedia('(pointer: fine)').matches

/** Call this in response to a click, or the browser will block it. */
export function openTab(url: string, { asWindow = false } = {}): void {
  // Without `noopener`, the new tab would inherit this tab's session storage, and with it this tab's peer.
  open(url, '_blank', ['noopener', ...(asWindow ? windowFeatures() : [])].join())
}

function windowFeatures(): string[] {
  const { availLeft = 0 } = screen as { availLeft?: number }
  const left = Math.min(screenX + outerWidth, availLeft + screen.availWidth - windowWidth)
  const height = Math.min(windowHeight, screen.availHeight - 80)
  return ['popup', `left=${left}`, `top=${screenY}`, `width=${windowWidth}`, `height=${height}`]
}
