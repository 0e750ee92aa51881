// Texts of all elements that show a shared document.

/** `noRoom`: the document is not shared; `alone`: no one else is in the room. */
export type SyncStatusKey = 'noRoom' | 'offline' | 'alone' | 'onlyReaders' | 'syncing' | 'synced'

/** `memory`: the browser offers no storage. */
export type StorageStatusKey = 'opening' | 'saving' | 'saved' | 'memory'

export type StorageErrorKey = 'missing' | 'blocked' | 'full' | 'damaged' | 'failed'

export interface DocumentTexts {
  readonly opening: string
  readonly couldNotOpen: string
  readonly badLength: (field: string, least: number, most: number, got: number) => string
  readonly badOwner: string
  readonly badPermit: string
  // Status
  readonly syncStatus: Readonly<Record<SyncStatusKey, (others: number) => string>>
  readonly receivedPercent: (percent: number) => string
  readonly storageStatus: Readonly<Record<StorageStatusKey, string>>
  readonly storageError: Readonly<Record<StorageErrorKey, string>>
  readonly unauthorizedEdit: string
  readonly notShared: string
  readonly incompatiblePeer: string
  readonly documentTooLarge: string
  readonly editTooLarge: string
  readonly maliciousPeer: string
  readonly readOnly: string
  readonly noWritePermission: string
  // Collaborators
  readonly canWrite: string
  readonly collaborators: string
  readonly you: string
  readonly unnamed: string
  readonly moreCollaborators: (count: number) => string
  readonly joined: (name: string) => string
  readonly left: (name: string) => string
  readonly yourName: string
  readonly saveName: string
  // Tools
  readonly undo: string
  readonly redo: string
  readonly tools: string
  readonly invite: string
  // Version history
  readonly versions: string
  readonly versionsHint: string
  readonly noVersions: string
  readonly versionName: string
  readonly saveVersion: string
  readonly versionSaved: (name: string) => string
  readonly currentVersion: string
  readonly beforeRestoring: (name: string) => string
  readonly restoreVersion: string
  readonly versionRestored: (name: string) => string
  readonly deleteVersion: string
}
