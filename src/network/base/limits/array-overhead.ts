// For memory accounting: what a byte array occupies in addition to its content.

export const arrayOverheadBytes = 200
