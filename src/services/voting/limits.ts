// The limits that a form or an activity's definition needs. They are separate so that neither has to load the voting code.

export const questionBytesMax = 256
export const optionsMax = 10
export const optionBytesMax = 64
/** With more voters than this, the committee is drawn by lot. Seven replicas tolerate two faults. */
export const committeeMax = 7
