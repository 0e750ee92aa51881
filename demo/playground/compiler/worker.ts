// Worker with the TypeScript compiler. It is large, and slow at first: the page can be used meanwhile.

import { type Declarations, ProtocolProject } from './protocol-project.ts'

/** A method of the project, with its arguments. The first message has the declarations. */
export interface CompilerRequest {
  readonly method: ProjectMethod
  readonly args: readonly unknown[]
}

export type ProjectMethod = keyof ProtocolProject

/** One for each message, in their order. That for the declarations says that the compiler is loaded. */
export interface CompilerResponse {
  readonly result: unknown
}

let project: ProtocolProject | null = null

addEventListener('message', ({ data }: MessageEvent<Declarations | CompilerRequest>) => {
  if (project === null) {
    project = new ProtocolProject(data as Declarations)
    postMessage({ result: null } satisfies CompilerResponse)
    return
  }
  const { method, args } = data as CompilerRequest
  const call = project[method] as (...args: unknown[]) => unknown
  postMessage({ result: call.apply(project, [...args]) } satisfies CompilerResponse)
})
