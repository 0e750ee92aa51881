// Dynamic threshold (Choudhury and Hahne 1998): divides a limit among those who use it, without knowing how many will.

/** Each may use half of what the others have left, so that whoever comes next finds some. */
export const fairShare = (limit: number, usedByOthers: number): number => (limit - usedByOthers) / 2
