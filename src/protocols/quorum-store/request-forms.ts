// The requests that a reader of the lab sends. Whoever writes has read what the server knows.

import { emptyVersionVector } from '../../core/crdt/version-vector.ts'
import { formsOfRequests, type RequestForm, type RequestForms } from '../../lab/request-forms.ts'
import type { QuorumStoreNode } from './protocol.ts'
import { type QuorumStore, vocabulary } from './schemas.ts'

const { context: _, ...fields } = vocabulary.requests.put.ask

const put: RequestForm<QuorumStore, QuorumStoreNode, typeof fields> = {
  fields,
  requestFor: (values, node) => ({
    type: 'put',
    ...values,
    context: node?.saved.entries.get(values.key)?.context ?? emptyVersionVector,
  }),
}

export const requestForms: RequestForms = { put, ...formsOfRequests(vocabulary, ['get']) }
