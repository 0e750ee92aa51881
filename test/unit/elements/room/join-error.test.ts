// A failed join is explained by its real cause.

import { expect, it } from 'vitest'
import { joinErrorText } from '../../../../src/elements/room/join-error.ts'
import { english } from '../../../../src/locales/translator.ts'
import { TabIdentityError } from '../../../../src/network/base/identity/tab-identity.ts'
import { StorageError, type StorageErrorCode } from '../../../../src/storage/storage.ts'

const storageCauses: Record<StorageErrorCode, string> = {
  full: 'no storage space left',
  missing: 'cannot store data',
  blocked: 'another tab',
  damaged: 'damaged',
  newer: 'newer version',
  failed: 'storage failed',
}

it.each(Object.entries(storageCauses))('explains the storage error "%s"', (code, cause) => {
  expect(joinErrorText(new StorageError(code as StorageErrorCode, ''), english)).toContain(cause)
})

it('explains that the room is open in too many tabs', () => {
  expect(joinErrorText(new TabIdentityError(), english)).toContain('too many tabs')
})
