// Custom element autoloader: defines each element when it first appears in the document. The only module here with a
// side effect on import, except on a server, where there is no document. Elements inside the shadow trees of others are
// not observed; whoever renders one there calls `loadElement`.

import { elementNames, loadElement } from './element-loaders.ts'

export { registerLab } from '../lab/registered-labs.ts'
export { loadElement } from './element-loaders.ts'
export { configureRooms, type PageRoomOptions } from './room/page-room-options.ts'

function observeDocument(): void {
  const undiscoveredNames = new Set(elementNames)
  const discover = (): void => {
    for (const name of undiscoveredNames) {
      if (document.getElementsByTagName(name).length === 0) continue
      undiscoveredNames.delete(name)
      void loadElement(name)
    }
    if (undiscoveredNames.size === 0) observer.disconnect()
  }
  const observer = new MutationObserver(discover)
  observer.observe(document, { childList: true, subtree: true })
  discover()
}

if (typeof document !== 'undefined') observeDocument()
