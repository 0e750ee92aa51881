// The diagram has a row per laptop, showing its local photo, its messages in transit, and the server's copy.

import type { Diagram, DiagramCell, DisplayNames, PeerId, ProtocolDiagram } from '../../protocol.ts'
import { type Fallacies, type FallaciesNode, type FallaciesOptions, type Subject, server } from './protocol.ts'

const subjects: Readonly<Record<Subject, DisplayNames[string]>> = {
  cat: 'cat',
  dog: 'dog',
  sea: 'sea',
  cake: 'cake',
  bus: 'bus',
}

/** The diagram's text, including display names that other views share. */
export const names: DisplayNames = {
  ...Object.fromEntries(Object.entries(subjects).map(([subject, words]) => [`subject.${subject}`, words])),
  'fallacy.reliable': 'the network is reliable',
  'fallacy.noLatency': 'latency is zero',
  'fallacy.endlessBandwidth': 'bandwidth is infinite',
  'fallacy.secure': 'the network is secure',
  'fallacy.fixedTopology': 'topology does not change',
  'fallacy.oneAdministrator': 'there is one administrator',
  'fallacy.noCost': 'transport cost is zero',
  'fallacy.homogeneous': 'the network is homogeneous',
  believes: 'Assumption: “{fallacy}”',
  server: 'server',
  taken: 'local photo',
  onTheWay: 'in transit',
  'photos.one': 'photo on the wall',
  'sentPhotos.one': 'photo sent',
  getPhoto: 'GET',
  photo: 'PHOTO',
  unchanged: 'NOT MODIFIED',
  forbidden: 'FORBIDDEN',
  photos: 'photos on the wall',
  sentPhotos: 'photos sent',
  kilobytes: 'kB sent',
  forged: '{photo} (forged)',
  heldBack: '{photo} (not shown)',
  private: '{photo} (private)',
  noPhoto: 'no photo',
}

interface Memory {
  sentBytes: number
  sentPhotos: number
  /** Whether the server has responded to a viewer. */
  isShown: boolean
  /** For each laptop, the type of its latest message in either direction, if that message was lost. */
  readonly lost: Map<PeerId, string>
}

/** The approximate size of a message without its photo. */
const messageBytes = 20

export const diagram: ProtocolDiagram<Fallacies, FallaciesNode, Memory> = {
  memory: () => ({ sentBytes: 0, sentPhotos: 0, isShown: false, lost: new Map() }),

  observe(memory, event) {
    if (event.type === 'lost') memory.lost.set(event.from === server ? event.to : event.from, event.message.type)
    if (event.type === 'step' && event.input.type === 'message')
      memory.lost.delete(event.node === server ? event.input.from : event.node)
    for (const effect of event.type === 'step' ? event.effects : []) {
      if (effect.type === 'emit' && effect.event.type === 'shown') memory.isShown = true
      if (effect.type !== 'send') continue
      const { message } = effect
      memory.sentBytes += messageBytes + (message.type === 'photo' ? message.pixels.length : 0)
      if (message.type === 'photo') memory.sentPhotos++
    }
  },

  draw({ nodes, messages, memory, text, ...moment }) {
    const { fallacy } = moment.options as FallaciesOptions
    const isHidden = fallacy === 'homogeneous' && !memory.isShown
    const state = nodes.find(({ id }) => id === server)?.state
    const hanging = state?.role === 'server' ? state : null
    const nameOf = (subject: Subject) => text(`subject.${subject}`)
    const labelOf = ({ subject, version }: { subject: Subject; version: number }) => `${nameOf(subject)} v${version}`

    return {
      node: ({ id }) => (id === server ? { role: 'leader', caption: text('server') } : {}),

      cluster: signs => ({
        type: 'column',
        ...(fallacy !== 'none' && { title: text('believes', { fallacy: text(`fallacy.${fallacy}`) }) }),
        parts: [
          {
            type: 'row',
            parts: [photoCount(isHidden ? 0 : (hanging?.photos.size ?? 0), 'photos'), ...traffic()],
          },
          {
            type: 'cells',
            columns: [text('taken'), text('onTheWay'), signs.find(({ id }) => id === server) ?? text('server')],
            rows: nodes.flatMap(({ id, state }, index) =>
              id === server ? [] : { header: signs[index]!, cells: [takenBy(state), onTheWay(id), onWall(id, state)] },
            ),
          },
        ],
      }),
    }

    function photoCount(value: number, name: 'photos' | 'sentPhotos'): Diagram {
      return { type: 'metric', value, text: text(value === 1 ? `${name}.one` : name) }
    }

    /** Messages are drawn as cells, because arrows to the server would cross the other rows. */
    function onTheWay(id: PeerId): DiagramCell {
      const own = messages.filter(({ from, to, isLost }) => !isLost && (from === id || to === id))
      const photos = own.flatMap(({ body }) => (body.type === 'photo' ? [nameOf(body.subject)] : []))
      const label = photos.length === 1 ? `${photos[0]} →` : `${photos.length} × ${photos.at(-1)}`
      if (photos.length > 0) return { text: label, hue: 'blue', status: 'pending' }
      const [latest, lost] = [own.at(-1)?.body.type, memory.lost.get(id)]
      if (latest === undefined)
        return lost === undefined ? { text: '–', status: 'plain' } : { text: text(lost), status: 'lost' }
      return { text: latest === 'getPhoto' ? `← ${text(latest)}` : `${text(latest)} →`, status: 'plain' }
    }

    /** Traffic is shown only for the fallacies that concern it. */
    function traffic(): readonly Diagram[] {
      if (fallacy === 'noCost') return [photoCount(memory.sentPhotos, 'sentPhotos')]
      if (fallacy !== 'endlessBandwidth') return []
      return [{ type: 'metric', value: Math.round(memory.sentBytes / 100) / 10, text: text('kilobytes') }]
    }

    function takenBy(owner: FallaciesNode | undefined): DiagramCell | null {
      if (owner?.role !== 'owner') return null
      const photo = labelOf(owner.saved)
      return owner.saved.isPrivate
        ? { text: text('private', { photo }), status: 'closed' }
        : { text: photo, status: 'pending' }
    }

    function onWall(id: PeerId, owner: FallaciesNode | undefined): DiagramCell {
      const photo = hanging?.photos.get(id)
      if (photo === undefined) return { text: text('noPhoto'), status: 'missing' }
      if (isHidden) return { text: text('heldBack', { photo: labelOf(photo) }), status: 'closed' }
      const isOld = owner?.role === 'owner' && photo.version < owner.saved.version
      const isRight = isOld || owner?.role !== 'owner' || owner.saved.subject === photo.subject
      return {
        text: isRight ? labelOf(photo) : text('forged', { photo: labelOf(photo) }),
        hue: isRight ? 'blue' : 'vermillion',
        status: isOld ? 'pending' : 'committed',
      }
    }
  },
}
