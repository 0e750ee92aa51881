// Texts of <swarm-files>: the files that the members of a room share.

export interface FilesTexts {
  readonly title: string
  readonly hint: string
  readonly choose: string
  readonly none: string
  readonly reading: (name: string, percent: string) => string
  readonly failed: (name: string) => string
  readonly withdrawn: (name: string) => string
  readonly tooLarge: (name: string, sizeMax: string) => string
  /** How many members have the whole file. */
  readonly copies: (count: number, memberCount: number) => string
  readonly everybody: string
  readonly onlyYou: string
  readonly waiting: string
  readonly progress: (name: string) => string
  readonly complete: (name: string) => string
  readonly forged: (names: string) => string
  readonly unnamed: string
  readonly download: string
  readonly save: string
  readonly cancel: string
  readonly remove: string
}
