// Limits on a ballot's options. They are separate so that the form can check them without loading the voting code.

export const optionsMax = 10
export const optionBytesMax = 64
