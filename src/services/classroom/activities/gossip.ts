// Gossip in a class. The nodes pass a rumor on slowly, so the projector shows it as it happens instead of replaying it.

import type { GossipModel, Rumor } from '../../activities/gossip/gossip-model.ts'
import { type GossipPicture, pictureAt } from '../../activities/gossip/picture.ts'
import { type GossipReport, gossipReport } from '../../activities/gossip/report.ts'
import { GossipSession } from '../../activities/gossip/session.ts'
import { traceSpread } from '../../activities/gossip/spread.ts'
import type { Scene } from '../../activities/scene.ts'
import type { SessionOptions } from '../../activities/session.ts'
import type { ClassHost } from './class-host.ts'

export class ClassGossipSession extends GossipSession {
  static readonly loadReportSchema = async () => gossipReport

  declare protected readonly host: ClassHost
  /** The newest rumor, of the student or on the projector, when the instructor last set up a round. */
  #earlierRumorId: string | undefined

  constructor(host: ClassHost, options: SessionOptions<GossipSession['definition']>) {
    super(host, options)
    let previous = roundOf(host)
    const unsubscribe = host.subscribe(() => {
      const round = roundOf(host)
      const [model] = this.models.values()
      const isHealing = previous.isPartitioned && !round.isPartitioned
      // A rumor stays while a partition heals, so that the class sees it cross.
      if (!isHealing && (round.setup !== previous.setup || round.isPartitioned !== previous.isPartitioned))
        this.#earlierRumorId = (model ? model.rumors.at(-1) : this.snapshot?.picture.spread)?.id ?? this.#earlierRumorId
      previous = round
    })
    this.signal.addEventListener('abort', unsubscribe)
  }

  /** The rumor of the current round. The next one could not turn a screen green that is green already. */
  freshRumorOf({ rumors }: GossipModel): Rumor | undefined {
    const newest = rumors.at(-1)
    return newest?.id === this.#earlierRumorId ? undefined : newest
  }

  protected override advance(scene: Scene<GossipReport>): GossipPicture {
    const spread = traceSpread(scene)
    return pictureAt(scene, spread !== null && spread.id > (this.#earlierRumorId ?? '') ? spread : null)
  }

  protected override captionOf({ spread, shown }: GossipPicture, { t, peers }: Scene<GossipReport>): string {
    const { starter } = this.host.activity
    if (spread === null)
      return starter === null ? '' : t('{name} is about to start a rumor.', { name: peers.nameOf(starter) })
    const firsts = [...spread.firsts.values()]
    if (peers.members.every(({ id, isOnline }) => !isOnline || spread.holders.has(id)))
      return t(
        'Every running node has it. {duplicates, plural, one {# copy was a duplicate} other {# copies were duplicates}}.{repairs, plural, =0 {} one { Anti-entropy reached # student whom the pushes had missed.} other { Anti-entropy reached # students whom the pushes had missed.}}',
        {
          duplicates: shown.length - firsts.length,
          repairs: firsts.filter(({ via }) => via === 'anti-entropy').length,
        },
      )
    return this.host.lesson.sides.length > 0
      ? t('The rumor cannot cross the partition. Anti-entropy will carry it over once the partition heals.')
      : t(
          'Each student pushes the rumor to {fanout, plural, one {# neighbor} other {# neighbors}}. Anti-entropy, drawn dashed, reaches those whom the pushes miss.',
          { fanout: this.settings.fanout },
        )
  }
}

const roundOf = ({ activity, lesson }: ClassHost) => ({
  setup: JSON.stringify([lesson.step.number, activity.starter, activity.settings, activity.crashed.length]),
  isPartitioned: lesson.sides.length > 0,
})
