// Declares a string attribute whose property becomes an empty string when the attribute is removed.

export const textAttribute = { converter: (value: string | null): string => value ?? '' }
