// File operations whose result survives a crash or a power failure once they have resolved.

import { type FileHandle, mkdir, open, readFile, rename, rm } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'

/** Replaces the file, or changes nothing. The caller must not write one path twice at the same time. */
export async function writeFileAtomically(path: string, content: Uint8Array | string): Promise<void> {
  await makeDirectory(dirname(path))
  const temporary = `${path}.tmp`
  try {
    await withFile(temporary, 'w', async file => {
      await file.writeFile(content)
      await file.sync()
    })
    await rename(temporary, path)
  } catch (error) {
    await rm(temporary, { force: true }) // It would take up space on a disk that is probably full.
    throw error
  }
  await syncDirectory(dirname(path))
}

export async function makeDirectory(path: string): Promise<void> {
  const firstCreated = await mkdir(path, { recursive: true, mode: 0o700 })
  if (firstCreated === undefined) return
  for (let created = resolve(path); created.startsWith(resolve(firstCreated)); created = dirname(created))
    await syncDirectory(dirname(created))
}

/** A new name is durable only once its directory is. Windows cannot open a directory, and journals names by itself. */
export async function syncDirectory(path: string): Promise<void> {
  if (process.platform !== 'win32') await withFile(path, 'r', directory => directory.sync())
}

export async function withFile(path: string, flags: string, use: (file: FileHandle) => Promise<void>): Promise<void> {
  const file = await open(path, flags, 0o600)
  try {
    await use(file)
  } finally {
    await file.close()
  }
}

export async function readFileIfAny(path: string): Promise<Uint8Array | undefined> {
  try {
    const { buffer, byteOffset, length } = await readFile(path)
    return new Uint8Array(buffer, byteOffset, length)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw error
  }
}
