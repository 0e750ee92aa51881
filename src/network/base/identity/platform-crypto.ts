// Node's cryptography, which is native and synchronous. It is looked up at run time, so the same bundle also runs in browsers.

export const nodeCrypto = globalThis.process?.getBuiltinModule?.('node:crypto') ?? null
