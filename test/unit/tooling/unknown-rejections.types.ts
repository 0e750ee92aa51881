// A rejection's value is `unknown`, so a handler must narrow it before reading a property.

declare const promise: Promise<number>

// @ts-expect-error The error is unknown.
void promise.catch(error => error.reason)
// @ts-expect-error The error is unknown.
void promise.then(String, error => error.reason)

export {}
