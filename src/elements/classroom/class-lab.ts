// Lets the classroom service read and control a <swarm-lab>.

import type { OpenedSession } from '../../lab/experiment-from-attributes.ts'
import { SimulatedRun } from '../../lab/simulated-run.ts'
import type { ClassLab } from '../../services/classroom/shown-run.ts'
import { instructorActions } from '../lab/panels/instructor-actions.ts'
import { defaultRun } from '../lab/scenario-choice.ts'
import { openFromAttributes } from '../lab/session/open-from-attributes.ts'
import { openFromShareLink } from '../lab/session/open-from-share-link-or-trace.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'

export const classLabOf = (lab: SwarmLab): ClassLab => ({
  get session() {
    return lab.session
  },
  get attributes() {
    return { protocol: lab.protocol, mutant: lab.mutant, options: lab.options }
  },
  get beside() {
    return lab.beside
  },
  set beside(beside) {
    lab.beside = beside
  },
  get isPlaying() {
    return lab.playback.isPlaying
  },
  set isPlaying(isPlaying) {
    if (isPlaying) lab.playback.play()
    else lab.playback.pause()
  },
  openSimulation({ protocol, scenario, mutant, options }) {
    const attributes = { ...defaultRun, scenario, mutant, options }
    return lab.openSession(openFromAttributes(protocol, attributes).then(session => ({ session, attributes })))
  },
  openLink: (link, isFromInstructor) =>
    lab.openSession(isFromInstructor ? openRunOfInstructor(link) : openFromShareLink(link)),
  openLive: opened => lab.openSession(Promise.resolve(opened)),
  watch({ onRun, onChange }) {
    const watching = new AbortController()
    const controller = { hostUpdated: onChange }
    lab.addEventListener('swarm-run', ({ detail }) => onRun(detail.session), { signal: watching.signal })
    lab.addController(controller)
    return () => {
      watching.abort()
      lab.removeController(controller)
    }
  },
})

/** Marks the run's actions as the instructor's, so that a student's captions do not attribute them to "you". */
export async function openRunOfInstructor(link: string): Promise<OpenedSession> {
  const opened = await openFromShareLink(link)
  const { run } = opened.session
  if (run instanceof SimulatedRun)
    for (const { action } of run.experiment.manualActions ?? []) instructorActions.add(action)
  return opened
}
