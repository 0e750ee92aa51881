// Our Noise against the test vectors of Cacophony (https://github.com/haskell-cryptography/cacophony, public domain), with each
// implementation of the primitives.

import { afterEach, describe, expect, it, vi } from 'vitest'
import { fromHex, toHex } from '../../../../../src/engine/core/bytes.ts'
import vectors from './cacophony-vectors.json' with { type: 'json' }

const platforms = ['Node', 'Web Crypto', 'an insecure origin'] as const

async function loadFor(platform: (typeof platforms)[number]) {
  vi.resetModules()
  if (platform !== 'Node') vi.spyOn(process, 'getBuiltinModule').mockReturnValue(undefined)
  if (platform === 'an insecure origin')
    vi.stubGlobal('crypto', { getRandomValues: crypto.getRandomValues.bind(crypto) })
  const deriveBits = crypto.subtle && vi.spyOn(crypto.subtle, 'deriveBits')
  return {
    ...(await import('../../../../../src/network/base/identity/x25519.ts')),
    ...(await import('../../../../../src/network/transport/noise/handshake.ts')),
    hasUsedWebCrypto: () => deriveBits !== undefined && deriveBits.mock.calls.length > 0,
  }
}

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

describe.each(platforms)('with the cryptography of %s', platform => {
  it.each(vectors)('$protocolName matches its test vector', async vector => {
    const { agreementKey, Handshake, hasUsedWebCrypto } = await loadFor(platform)
    const isXx = vector.protocolName.includes('_XX_')
    const start = async (own: typeof vector.initiator, remote: typeof vector.responder) =>
      new Handshake({
        isInitiator: own === vector.initiator,
        prologue: fromHex(vector.prologue),
        staticKey: await agreementKey(fromHex(own.static)),
        ephemeralKey: await agreementKey(fromHex(own.ephemeral)),
        ...(!isXx && {
          known: {
            remoteStaticKey: (await agreementKey(fromHex(remote.static))).publicKey,
            presharedKey: vector.presharedKey === null ? null : fromHex(vector.presharedKey),
          },
        }),
      })
    const sides = [await start(vector.initiator, vector.responder), await start(vector.responder, vector.initiator)]
    const messages = [...vector.messages.entries()]
    for (const [index, { payload, ciphertext }] of messages.splice(0, isXx ? 3 : 2)) {
      expect(toHex(await sides[index % 2]!.writeMessage(fromHex(payload)))).toBe(ciphertext)
      expect(toHex(await sides[1 - (index % 2)]!.readMessage(fromHex(ciphertext)))).toBe(payload)
    }
    const ciphers = sides.map(side => side.split())
    expect(messages.length).toBeGreaterThan(2)
    for (const [index, { payload, ciphertext }] of messages) {
      expect(toHex(ciphers[index % 2]!.sending.encrypt(fromHex(payload)))).toBe(ciphertext)
      expect(toHex(ciphers[1 - (index % 2)]!.receiving.decrypt(fromHex(ciphertext)))).toBe(payload)
    }
    expect(() => ciphers[0]!.receiving.decrypt(fromHex(vector.messages.at(-1)!.ciphertext))).toThrow()
    expect([sides[0]!.protocolName, hasUsedWebCrypto()]).toEqual([vector.protocolName, platform === 'Web Crypto'])
  })

  it('a public key of small order is rejected', async () => {
    const key = await (await loadFor(platform)).agreementKey()
    const orderEight = fromHex('e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800')
    for (const publicKey of [new Uint8Array(32), orderEight]) await expect(key.agree(publicKey)).rejects.toThrow()
  })
})
