// Characters that do not belong in a name: they could break or reverse the text around it.

export const controlCharacters = /[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu
