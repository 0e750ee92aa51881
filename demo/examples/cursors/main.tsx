// Shared cursors in React. Each peer publishes its cursor as presence, and the page renders `room.peers`.

import {
  type KeyboardEvent,
  type PointerEvent,
  StrictMode,
  useEffect,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react'
import { createRoot } from 'react-dom/client'
import { type Infer, intBetween, type Room, record, uint } from 'tabswarm'
import { showToolbar, startExample } from '../shared/page.ts'
import { openRoom } from '../shared/room.ts'
import { text } from './messages.ts'

// Positions are in thousandths of the board, so they mean the same on every screen. If a peer publishes anything that
// does not match this schema, its presence arrives as null.
const cursorSchema = record({ x: intBetween(0, 1000), y: intBetween(0, 1000), clicks: uint })
type Cursor = Infer<typeof cursorSchema>

const clamp = (position: number) => Math.round(Math.min(1000, Math.max(0, position)))
const randomPosition = () => clamp(200 + Math.random() * 600)
const steps: Record<string, [number, number]> = {
  ArrowLeft: [-25, 0],
  ArrowRight: [25, 0],
  ArrowUp: [0, -25],
  ArrowDown: [0, 25],
}

/** Every change goes to all peers, so publish at most 30 a second, and always the last one. */
function usePresence(room: Room<Cursor>, cursor: Cursor): void {
  const nextTurnMs = useRef(0)
  useEffect(() => {
    const timer = setTimeout(() => {
      nextTurnMs.current = performance.now() + 1000 / 30
      room.setPresence(cursor)
    }, nextTurnMs.current - performance.now())
    return () => clearTimeout(timer)
  }, [room, cursor])
}

function Board({ room }: { room: Room<Cursor> }) {
  const peers = useSyncExternalStore(room.subscribe, () => room.peers)
  const [cursor, setCursor] = useState<Cursor>(() => ({ x: randomPosition(), y: randomPosition(), clicks: 0 }))
  usePresence(room, cursor)

  function followPointer({ currentTarget, clientX, clientY }: PointerEvent) {
    const { left, top, width, height } = currentTarget.getBoundingClientRect()
    const x = clamp(((clientX - left) / width) * 1000)
    const y = clamp(((clientY - top) / height) * 1000)
    setCursor(old => ({ ...old, x, y }))
  }

  function followKeys(event: KeyboardEvent) {
    const step = steps[event.key]
    if (step === undefined || event.altKey || event.metaKey) return
    event.preventDefault()
    setCursor(old => ({ ...old, x: clamp(old.x + step[0]), y: clamp(old.y + step[1]) }))
  }

  return (
    <button
      type="button"
      className="board"
      onPointerDown={followPointer}
      onPointerMove={followPointer}
      onKeyDown={followKeys}
      onClick={() => setCursor(old => ({ ...old, clicks: old.clicks + 1 }))}
    >
      <span className="quiet">{text.hint}</span>
      {[...peers.values()].map(
        ({ id, name, presence, isReachable }) =>
          isReachable && presence && <Pointer key={id} id={id} name={name} cursor={presence} />,
      )}
      <Pointer id={room.self} name={text.you} cursor={cursor} isOwn />
    </button>
  )
}

function Pointer({ id, name, cursor, isOwn }: { id: string; name: string; cursor: Cursor; isOwn?: boolean }) {
  const hue = [...id].reduce((hash, character) => (hash * 31 + character.charCodeAt(0)) % 360, 0)
  const style = { left: `${cursor.x / 10}%`, top: `${cursor.y / 10}%`, '--hue': hue }
  return (
    <span className={isOwn ? 'pointer' : 'pointer remote'} style={style} aria-hidden>
      {/* A new key replaces the element, which plays its animation again. */}
      {cursor.clicks > 0 && <span key={cursor.clicks} className="ripple" />}
      <span className="name">{name}</span>
    </span>
  )
}

// The room is opened outside React, because it lives as long as the page does.
startExample(async () => {
  const room = await openRoom({ presence: cursorSchema })
  showToolbar(room)
  createRoot(document.querySelector('main')!).render(
    <StrictMode>
      <Board room={room} />
    </StrictMode>,
  )
})
