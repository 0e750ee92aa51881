// These helpers share video and audio from one tab, and report what the other tabs receive.

import type { RoomTab } from './room-tabs.ts'

/** Until the page gets the event `stop sharing` or `stop tracks`. */
export const sharePictureAndTone = ({ page }: RoomTab): Promise<void> =>
  page.evaluate(async () => {
    const canvas = document.createElement('canvas')
    const drawing = canvas.getContext('2d')!
    let hue = 0
    setInterval(() => {
      drawing.fillStyle = `hsl(${(hue += 20)} 90% 50%)`
      drawing.fillRect(0, 0, canvas.width, canvas.height)
    }, 50)
    const tone = new OscillatorNode(new AudioContext())
    const output = new MediaStreamAudioDestinationNode(tone.context as AudioContext)
    tone.connect(output)
    tone.start()
    const stream = new MediaStream([...output.stream.getTracks(), ...canvas.captureStream().getTracks()])
    addEventListener('stop sharing', await window.room.media.share(stream))
    for (const track of stream.getTracks()) addEventListener('stop tracks', () => track.stop())
  })

/** Each stream gets a video element, whose title tells its sender and state. It counts as playing when the tone is heard, too. */
export const showMedia = ({ page }: RoomTab): Promise<void> =>
  page.evaluate(() => {
    const context = new AudioContext()
    window.room.media.subscribe(({ from, stream, ended }) => {
      const video = document.body.appendChild(document.createElement('video'))
      Object.assign(video, { muted: true, srcObject: stream, title: `${from} waiting` })
      const analyser = new AnalyserNode(context)
      context.createMediaStreamSource(stream).connect(analyser)
      const samples = new Float32Array(analyser.fftSize)
      video.addEventListener('timeupdate', () => {
        analyser.getFloatTimeDomainData(samples)
        if (!ended.aborted && video.videoWidth > 0 && Math.max(...samples) > 0.1) video.title = `${from} playing`
      })
      ended.addEventListener('abort', () => {
        video.title = `${from} ended`
      })
      void video.play()
    })
  })

export const mediaShownBy = ({ page }: RoomTab): Promise<string[]> =>
  page.locator('video').evaluateAll(videos => videos.map(video => (video as HTMLVideoElement).title))
