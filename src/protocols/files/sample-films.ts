// The files of the scenarios: films, each in eight scenes.

import { fileOf } from './hash-tree.ts'
import type { Metainfo } from './schemas.ts'

const sceneCount = 8

export const scenesOf = (title: string): readonly string[] =>
  Array.from({ length: sceneCount }, (_, index) => `${title}, scene ${index + 1}`)

/** What somebody who knows the film tells a friend. */
export const metainfoOf = (title: string): Metainfo => fileOf(scenesOf(title)).metainfo
