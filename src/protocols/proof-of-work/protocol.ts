// Miners race to extend a hash-linked chain, and every node follows the branch with the most work. Section numbers
// refer to Nakamoto, "Bitcoin: A Peer-to-Peer Electronic Cash System", 2008.

import { bitsForWork, signatureSchemes, targetOf } from '../../algorithms.ts'
import { assignRoles, defineProtocol, handlersByRole } from '../../protocol.ts'
import { type ProofOfWorkDecisions, proofOfWorkDecisions } from './decision-functions.ts'
import type { ChainSetup, NodeContext } from './downloads.ts'
import { type FullNode, fullNodeHandlers } from './full-node.ts'
import { type LightClient, lightClientHandlers } from './light-client.ts'
import { nonceSearch } from './mining.ts'
import { options, type ProofOfWorkOptions } from './options.ts'
import { secondsPerBlock } from './scaled-time.ts'
import { type ProofOfWork, schema } from './schemas.ts'
import { signAgain } from './sign-forged-messages.ts'

export type ProofOfWorkNode = FullNode | LightClient

export const proofOfWork = defineProtocol({
  name: 'proof-of-work',
  schema,
  options,
  decisions: proofOfWorkDecisions,
  internalOptions(options: ProofOfWorkOptions, decisions: ProofOfWorkDecisions): ChainSetup {
    const { adjustmentBlocks: periodBlocks, halvingBlocks } = options
    const parameters = {
      initialBits: bitsForWork(options.initialWork),
      adjustment: { periodBlocks, secondsPerBlock, easiestTarget: targetOf(bitsForWork(2))! },
      signatures: signatureSchemes[options.signatureScheme],
      decisions,
      halvingBlocks,
      storedBlocksMax: Math.max(options.storedBlocksMax, periodBlocks + 1),
    }
    const roles = assignRoles({ lightClient: options.lightClients, fullNode: 'rest' })
    return { parameters, roles, nonces: nonceSearch(decisions, options.hashesPerSecond), genesisOutputs: [] }
  },
  callTimeoutMs: options => options.blockIntervalMs,
  jobs: ({ nonces }) => ({ findNonce: nonces }),
  signAgain: (message, sender, { parameters }) => signAgain(message, sender, parameters),
  ...handlersByRole<ProofOfWork, ProofOfWorkNode, NodeContext>(schema, options => options.roles, {
    fullNode: fullNodeHandlers,
    lightClient: lightClientHandlers,
  }),
})
