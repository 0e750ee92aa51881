// The picture of the photo wall: what each laptop has taken, and what hangs on the wall.

import type { DisplayNames } from '../../lab/localized-formatter.ts'
import type { ProtocolPicture } from '../../lab/protocol-picture.ts'
import type { PictureCell } from '../../pictures/model/marks.ts'
import type { Picture } from '../../pictures/model/parts.ts'
import { type PhotoWallNode, type PhotoWallOptions, wall } from './protocol.ts'
import type { PhotoWall, Subject } from './schemas.ts'

const subjects: Readonly<Record<Subject, DisplayNames[string]>> = {
  cat: ['cat', 'gato', 'gato'],
  dog: ['dog', 'perro', 'cão'],
  sea: ['sea', 'mar', 'mar'],
  cake: ['cake', 'tarta', 'bolo'],
  bus: ['bus', 'bus', 'ônibus'],
}

/** Phrases of the picture, and names that all views share with it. */
export const names: DisplayNames = {
  ...Object.fromEntries(Object.entries(subjects).map(([subject, words]) => [`subject.${subject}`, words])),
  'fallacy.reliable': ['the network is reliable', 'la red es fiable', 'a rede é confiável'],
  'fallacy.noLatency': ['latency is zero', 'la latencia es cero', 'a latência é zero'],
  'fallacy.endlessBandwidth': [
    'bandwidth is infinite',
    'el ancho de banda es infinito',
    'a largura de banda é infinita',
  ],
  'fallacy.secure': ['the network is secure', 'la red es segura', 'a rede é segura'],
  'fallacy.fixedTopology': ['topology does not change', 'la topología no cambia', 'a topologia não muda'],
  'fallacy.oneAdministrator': ['there is one administrator', 'hay un solo administrador', 'há um só administrador'],
  'fallacy.noCost': ['transport cost is zero', 'el coste de transporte es cero', 'o custo de transporte é zero'],
  'fallacy.homogeneous': ['the network is homogeneous', 'la red es homogénea', 'a rede é homogênea'],
  believes: ['The wall believes: “{fallacy}”', 'El mural cree: «{fallacy}»', 'O mural acredita: “{fallacy}”'],
  wall: ['wall', 'mural', 'mural'],
  taken: ['photo', 'foto', 'foto'],
  photos: ['photos on the wall', 'fotos en el mural', 'fotos no mural'],
  sentPhotos: ['photos sent', 'fotos enviadas', 'fotos enviadas'],
  kilobytes: ['kilobytes sent', 'kilobytes enviados', 'kilobytes enviados'],
}

interface Memory {
  sentBytes: number
  sentPhotos: number
  /** Somebody has seen the wall. */
  isShown: boolean
}

/** A message without a photo has about so many. */
const messageBytes = 20

export const picture: ProtocolPicture<PhotoWall, PhotoWallNode, Memory> = {
  memory: () => ({ sentBytes: 0, sentPhotos: 0, isShown: false }),

  observe(memory, event) {
    for (const effect of event.type === 'step' ? event.effects : []) {
      if (effect.type === 'emit' && effect.event.type === 'shown') memory.isShown = true
      if (effect.type !== 'send') continue
      const { message } = effect
      memory.sentBytes += messageBytes + (message.type === 'photo' ? message.pixels.length : 0)
      if (message.type === 'photo') memory.sentPhotos++
    }
  },

  draw({ nodes, messages, memory, text, ...moment }) {
    const { fallacy } = moment.options as PhotoWallOptions
    const isHidden = fallacy === 'homogeneous' && !memory.isShown
    const state = nodes.find(({ id }) => id === wall)?.state
    const hanging = state?.role === 'wall' ? state : null
    const owners = nodes.filter(({ id }) => id !== wall)
    const nameOf = (subject: Subject) => text(`subject.${subject}`)

    return {
      node: ({ id }) => (id === wall ? { role: 'leader', caption: text('wall') } : {}),

      cluster: ([first, ...others]) => ({
        type: 'column',
        ...(fallacy !== 'none' && { title: text('believes', { fallacy: text(`fallacy.${fallacy}`) }) }),
        parts: [
          {
            type: 'row',
            parts: [
              { type: 'metric', value: isHidden ? 0 : (hanging?.photos.size ?? 0), text: text('photos') },
              ...traffic(),
            ],
          },
          {
            type: 'cells',
            isCompact: true, // so that a phone shows every laptop
            columns: others,
            rows: [
              { header: text('taken'), cells: owners.map(({ state }) => takenBy(state)) },
              { header: first!, cells: owners.map(({ id, state }) => onWall(id, state)) },
            ],
            messages: messages.map(({ id, from, to, progress, isLost, body }) => ({
              id,
              from,
              to,
              progress,
              isLost,
              ...(body.type === 'photo' && { hue: 'blue' as const }),
            })),
          },
        ],
      }),
    }

    /** Only where the fallacy is about it. */
    function traffic(): readonly Picture[] {
      if (fallacy === 'noCost') return [{ type: 'metric', value: memory.sentPhotos, text: text('sentPhotos') }]
      if (fallacy !== 'endlessBandwidth') return []
      return [{ type: 'metric', value: Math.round(memory.sentBytes / 100) / 10, text: text('kilobytes') }]
    }

    function takenBy(owner: PhotoWallNode | undefined): PictureCell | null {
      if (owner?.role !== 'owner') return null
      return { text: nameOf(owner.saved.subject), status: owner.saved.isPrivate ? 'closed' : 'pending' }
    }

    function onWall(id: (typeof owners)[number]['id'], owner: PhotoWallNode | undefined): PictureCell {
      const photo = isHidden ? undefined : hanging?.photos.get(id)
      if (photo === undefined) return { status: 'missing' }
      const isOld = owner?.role === 'owner' && photo.version < owner.saved.version
      const isRight = isOld || (owner?.role === 'owner' && owner.saved.subject === photo.subject)
      return {
        text: nameOf(photo.subject),
        hue: isRight ? 'blue' : 'vermillion',
        status: isOld ? 'pending' : 'committed',
      }
    }
  },
}
