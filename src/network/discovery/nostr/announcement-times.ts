// When a page announces itself on Nostr relays, and how long an announcement stays valid.

/** Repeated, because a page that opens at the same moment may not have subscribed yet. */
export const announcementDelaysMs = [0, 500, 1000] as const
const announcementIntervalMs = 60_000
/** A connected room keeps announcing itself, so that two groups that missed each other eventually merge. */
const roomAnnouncementIntervalMs = 300_000
/** A peer that has been silent for this long has left or is already connected. */
export const peerExpiryMs = 2.5 * announcementIntervalMs
/** The delay lets one response serve all pages that open at the same moment. */
export const responseDelayMs = 300

/** `count` is the number of announcements so far. A page is settled if it is connected and sees no other version. */
export const nextAnnouncementDelayMs = (count: number, isSettled: boolean): number =>
  announcementDelaysMs[count] ?? (isSettled ? roomAnnouncementIntervalMs : announcementIntervalMs)
