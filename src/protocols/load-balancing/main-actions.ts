// The main actions of the load balancing lab, and its background requests in a live run.

import { backgroundWorkload, type MainAction, msg, type Text } from '../../protocol.ts'
import { balancer, type LoadBalancing, type LoadBalancingNode } from './protocol.ts'

const burstSize = 10
const slowFactor = 5

const requestOf = (client: number) => ({ node: balancer, request: { type: 'sendRequest', client } }) as const

export const mainActions: readonly MainAction<LoadBalancingNode>[] = [
  {
    label: msg('Send 10 requests at once'),
    target: ({ role }) => role === 'balancer',
    precededBy: () => Array.from({ length: burstSize - 1 }, (_, index) => requestOf(index + 1)),
    request: 'sendRequest',
    values: () => ({ client: burstSize }),
    describeResponse: ({ server, spentMs }) => ({
      sentence: msg('{server} served the last request, with a latency of {spentMs} ms.', { server, spentMs }),
    }),
  },
  {
    label: msg('Slow down a server'),
    target: node => node.role === 'server' && -node.slowness,
    request: 'slowDown',
    values: () => ({ factor: slowFactor }),
    describeResponse: (_response, { factor }) => ({
      sentence: msg('This server now takes {factor} times as long for each request.', { factor }),
    }),
    onOwnNode: [
      { label: msg('Slow down your server'), target: node => node.role === 'server' && node.slowness < slowFactor },
      {
        label: msg('Restore its speed'),
        target: node => node.role === 'server' && node.slowness > 1,
        values: () => ({ factor: 1 }),
        describeResponse: () => ({ sentence: msg('This server runs at full speed again.') }),
      },
    ],
  },
  {
    label: msg('Crash a server'),
    target: node => node.role === 'server' && node.queue.length,
    fault: 'crash',
    isToggle: true,
  },
]

export const describeNode = (node: LoadBalancingNode): Text =>
  msg('Requests in progress: {count}.', { count: node.role === 'server' ? node.queue.length : node.requests.size })

export const workload = backgroundWorkload<LoadBalancing>({
  clientCount: 6,
  thinkTimeMs: [500, 2_500],
  next: ({ random }) => requestOf(random.between(1, 40)),
})
