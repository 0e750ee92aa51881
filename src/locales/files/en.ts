// English texts of <swarm-files>.

import type { FilesTexts } from './texts.ts'

export const en: FilesTexts = {
  title: 'Files',
  hint: 'Drop files here for everybody in the room. You can leave as soon as one other person has them.',
  choose: 'Choose files',
  none: 'Nobody has shared a file yet.',
  reading: (name, percent) => `Reading ${name}: ${percent}`,
  failed: name => `${name} could not be read. Choose it again.`,
  withdrawn: name => `You no longer share ${name}: it was changed, moved or deleted. Choose it again.`,
  tooLarge: (name, sizeMax) => `${name} is too large. A file can have up to ${sizeMax}.`,
  copies: (count, memberCount) => `${count} of ${memberCount} people have it`,
  everybody: 'everybody has it',
  onlyYou: 'only you have it',
  waiting: 'nobody here has all of it',
  progress: name => `Progress of ${name}`,
  complete: name => `${name} is complete.`,
  forged: names => `Forged parts were rejected. They came from ${names}.`,
  unnamed: 'a guest',
  download: 'Download',
  save: 'Save',
  cancel: 'Cancel',
  remove: 'Remove',
}
