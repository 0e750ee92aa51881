// An audio and video call. Each participant sends its stream directly to the others with `room.media`.

import type { Room } from 'tabswarm'
import { text } from './messages.ts'
import { hasFlag, setFlags } from './presence.ts'
import { showParticipants, Tile } from './tiles.ts'

const byId = (id: string) => document.getElementById(id)!
const [startVideo, startAudio, hangUp] = [byId('start-video'), byId('start-audio'), byId('hang-up')]
const [microphone, camera] = [byId('microphone'), byId('camera')]
const [status, errorNotice] = [byId('call-status'), byId('call-error')]

/** Everyone uploads a copy for each viewer, so the picture is small. */
const videoConstraints = { width: 640, height: 360, frameRate: 24 }

export function offerCall(room: Room, left: AbortSignal): void {
  /** Exists from the click on, while the browser may still be asking for permission. */
  let call: AbortController | null = null
  let own: MediaStream | null = null
  let ownTile: Tile | null = null

  function update(): void {
    const count = [...room.peers.values()].filter(peer => hasFlag(peer, 'isInCall')).length
    const [audio, video] = [own?.getAudioTracks()[0], own?.getVideoTracks()[0]]
    startVideo.hidden = startAudio.hidden = own !== null
    microphone.hidden = hangUp.hidden = own === null
    camera.hidden = video === undefined
    setText(startVideo, count === 0 ? text.startCall : text.joinCall)
    setText(microphone, audio?.enabled ? text.mute : text.unmute)
    setText(camera, video?.enabled ? text.stopVideo : text.startVideo)
    setText(
      status,
      call !== null && own === null ? text.asking : count > 0 ? text.inCall(count) : own ? text.alone : '',
    )
  }

  async function start(withVideo: boolean): Promise<void> {
    call?.abort()
    call = new AbortController()
    const { signal } = call
    errorNotice.hidden = true
    update()
    try {
      const stream = await navigator.mediaDevices.getUserMedia({ audio: true, video: withVideo && videoConstraints })
      const stopCapture = () => {
        for (const track of stream.getTracks()) track.stop()
      }
      if (signal.aborted) return stopCapture()
      signal.addEventListener('abort', stopCapture)
      stream.getAudioTracks()[0]!.onended = () => fail(text.errors.lost)
      own = stream
      ownTile = new Tile({ isOwn: true })
      ownTile.play(stream)
      signal.addEventListener('abort', () => ownTile?.remove())
      showParticipants(room, signal)
      announce()
      microphone.focus()
      const stopSharing = await room.media.share(stream)
      if (signal.aborted) stopSharing()
      else signal.addEventListener('abort', stopSharing)
    } catch (error) {
      if (!signal.aborted) fail(explain(error, withVideo))
    }
  }

  function end(): void {
    call?.abort()
    call = own = ownTile = null
    announce()
    startVideo.focus()
  }

  function fail(message: string): void {
    end()
    Object.assign(errorNotice, { hidden: false, textContent: message })
  }

  function announce(): void {
    const isOn = (kind: string) => own?.getTracks().some(track => track.kind === kind && track.enabled) ?? false
    const state = { isMuted: !isOn('audio'), hasVideo: isOn('video') }
    setFlags(room, { isInCall: own !== null, ...state })
    ownTile?.update({ name: text.you, ...state })
    update()
  }

  /** A disabled track sends silence or black frames, so the connections stay as they are. */
  function toggle([track]: MediaStreamTrack[]): void {
    track!.enabled = !track!.enabled
    announce()
  }

  startVideo.onclick = () => start(true)
  startAudio.onclick = () => start(false)
  microphone.onclick = () => toggle(own!.getAudioTracks())
  camera.onclick = () => toggle(own!.getVideoTracks())
  hangUp.onclick = end
  left.addEventListener('abort', room.subscribe(update))
  left.addEventListener('abort', () => call?.abort())
  errorNotice.hidden = true
  update()
}

function explain(error: unknown, withVideo: boolean): string {
  if (!isSecureContext) return text.errors.insecure // `navigator.mediaDevices` does not exist.
  const reasons = { NotAllowedError: 'denied', NotFoundError: 'missing', NotReadableError: 'busy' } as const
  const reason = reasons[(error as Error).name as keyof typeof reasons]
  if (reason === undefined) return `${text.errors.other} ${error}`
  return withVideo ? text.errors.camera[reason] : text.errors.microphone[reason]
}

/** A screen reader announces a status again whenever it is set. */
function setText(element: HTMLElement, value: string): void {
  if (element.textContent !== value) element.textContent = value
}
