// Goal: what a lab is there to show can be reached without a hand on a mouse. Method: one script of keys for each lab, read
// off its page as everyone reads it; and a lab without such a script fails.

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Locator, type Page, test } from '@playwright/test'
import { sectionButton } from './lab-sections.ts'
import { type ServedSite, serveSite } from './site-server.ts'

/** The labs share most of their code, which the browser then compiles once; and nobody looks at the pixels. */
test.use({ reuseContext: true, deviceScaleFactor: 0.5 })

let pages: ServedSite
test.beforeAll(async () => {
  pages = await serveSite()
})
test.afterAll(() => pages.close())

interface Script {
  readonly insight: string
  readonly query: string
  follow(page: Page, lab: Locator): Promise<void>
}

const scripts: Readonly<Record<string, Script>> = {
  ping: {
    insight: 'who is slow looks dead, and is not',
    query: 'scenario=closed-lid',
    async follow(page, lab) {
      await expect(lab.locator('swarm-event-log .now')).toContainText('n1 suspects n3.') // the lab opens there
      await onUntilTold(page, lab, 'n1 trusts n3.')
    },
  },
  'failure-detector': {
    insight: 'more patience means fewer false alarms, and later help',
    query: 'scenario=patience',
    async follow(page, lab) {
      const metrics = lab.locator('swarm-diagram .metric')
      const costs = (flights: number, seconds: string) =>
        expect(metrics).toHaveText([
          new RegExp(`${flights}\\s*false alarms`),
          new RegExp(`${seconds}\\s*seconds until help`),
        ])
      await costs(2, '0.9') // the lab opens there
      await tabTo(page, lab.getByRole('slider', { name: 'patience' }), 'Shift+Tab')
      for (const [flights, seconds] of [
        [2, '1.4'],
        [1, '1.9'],
        [1, '2.4'],
      ] as const) {
        await page.keyboard.press('ArrowUp')
        await costs(flights, seconds)
      }
    },
  },
  gossip: {
    insight: 'a rumor may die before all have heard it, and with pull it does not',
    query: 'scenario=residue',
    async follow(page, lab) {
      await page.keyboard.press('End')
      await openByKey(page, lab, 'Look inside')
      await expect(property(lab, 'residue')).toHaveClass('holds')
      await chooseScenario(page, lab, 'Push and pull', 'push-and-pull')
      await page.keyboard.press('End')
      await expect(property(lab, 'redundant-push')).toHaveClass('holds')
      await expect(property(lab, 'residue')).toHaveClass('unknown')
    },
  },
  'byzantine-generals': {
    insight: 'one traitor among three divides the loyal, and among four does not',
    query: 'scenario=three-generals',
    async follow(page, lab) {
      await page.keyboard.press('End')
      await openByKey(page, lab, 'Look inside')
      await expect(property(lab, 'validity')).toHaveClass('broken')
      await chooseScenario(page, lab, 'Four generals', 'four-generals')
      await page.keyboard.press('End')
      await expect(property(lab, 'conflicting-orders')).toHaveClass('holds')
      await expect(property(lab, 'validity')).toHaveClass('holds')
    },
  },
  pbft: {
    insight: 'one liar among four cannot sell a seat twice, and two can',
    query: 'scenario=two-traitors',
    async follow(page, lab) {
      await page.keyboard.press('End')
      await openByKey(page, lab, 'Look inside')
      await expect(property(lab, 'agreement')).toHaveClass('broken')
      await chooseScenario(page, lab, 'Leader lies', 'leader-lies')
      await page.keyboard.press('End')
      await expect(property(lab, 'agreement')).toHaveClass('holds')
    },
  },
  hotstuff: {
    insight: 'if all talk only to the leader, a seat takes 55 messages, and not 91',
    query: 'scenario=one-seat',
    async follow(page, lab) {
      await page.keyboard.press('End')
      await expect(lab.locator('.caption')).toContainText('55 messages')
      await openByKey(page, lab, 'Look inside')
      await expect(property(lab, 'linear-communication')).toHaveClass('holds')
    },
  },
  zab: {
    insight: 'a new leader makes the lists equal before it takes orders',
    query: 'scenario=leader-faints',
    async follow(page, lab) {
      await expect(lab.locator('swarm-diagram')).toContainText('waits') // the lab opens there
      await onUntilTold(page, lab, 'n1 leads epoch 2, and takes orders.')
      await expect(lab.locator('swarm-diagram')).not.toContainText('waits')
    },
  },
  'lost-writes': {
    insight: 'the latest write wins, and one that was acknowledged is gone',
    query: 'scenario=last-writer-wins',
    async follow(page, lab) {
      await onUntilTold(page, lab, 'loses a change that it had confirmed')
      await openByKey(page, lab, 'Look inside')
      await expect(property(lab, 'no-lost-adds')).toHaveClass('broken')
    },
  },
  crdt: {
    insight: 'a clock that is behind makes the later assignment lose',
    query: 'scenario=clock-behind',
    follow: (page, lab) => onUntilTold(page, lab, 'without effect'),
  },
  chord: {
    insight: 'with a few far nodes, a lookup asks three others and not seven',
    query: 'scenario=ask-the-next',
    async follow(page, lab) {
      await onUntilTold(page, lab, 'n5 has found the place of Lara. Questions: 7.')
      await onUntilTold(page, lab, 'n5 has found the place of Lara. Questions: 3.')
    },
  },
  kademlia: {
    insight: 'a value stays although those who had it first have left',
    query: 'scenario=newcomer',
    follow: (page, lab) => onUntilTold(page, lab, 'for Ana. Hops'),
  },
  search: {
    insight: 'three messages are enough with an index, and without it nearly everybody is asked',
    query: 'scenario=central-index',
    async follow(page, lab) {
      const metric = lab.locator('swarm-diagram .metric')
      await onUntilTold(page, lab, 'n4 finds Rosa.')
      await expect(metric).toHaveText(/^\s*3\s*messages/)
      await page.keyboard.press('End')
      await expect(metric).toHaveText(/^\s*[23]\d\s*messages/)
      await tabTo(page, lab.getByRole('button', { name: 'Next: Phone book' }), 'Shift+Tab')
      await page.keyboard.press('Enter')
      await expect(lab.locator('select.scenario')).toHaveValue('phone-book')
    },
  },
  files: {
    insight: 'with the rarest piece first, a file survives the one who had it first',
    query: 'scenario=rarest-first',
    async follow(page, lab) {
      await onUntilTold(page, lab, 'n5 has the whole film.')
      await expect(lab.locator('swarm-diagram').getByText('8', { exact: true })).toHaveCount(4)
    },
  },
  cap: {
    insight: 'while the network is cut, both sides rent out the last bike, or one of them must be silent',
    query: 'scenario=rather-a-wrong-answer',
    async follow(page, lab) {
      await expect(lab.getByText('Ana and Emil were both told that bike 1 is theirs').first()).toBeVisible()
      await chooseScenario(page, lab, 'Rather no answer', 'rather-no-answer')
      await onUntilTold(page, lab, 'n1 tells Ana to try later.')
    },
  },
  sharding: {
    insight: 'on a ring, only a small part has to move when a laptop joins',
    query: 'scenario=by-the-remainder',
    async follow(page, lab) {
      await expect(lab.locator('swarm-diagram')).toContainText(/31\s*of 48 move/)
      await chooseScenario(page, lab, 'By the ring', 'by-the-ring')
      await expect(lab.locator('swarm-diagram')).toContainText(/10\s*move on the ring\s*31\s*would move without a ring/)
    },
  },
  'failure-models': {
    insight: 'a liar tells two stories, and nodes that ask each other believe only one',
    query: 'scenario=liar',
    async follow(page, lab) {
      await expect(lab.getByText('n4 hears “drill”, and another one heard “fire”').first()).toBeVisible()
      await chooseScenario(page, lab, 'Agreed', 'agreed')
      await onUntilTold(page, lab, 'n4 hears the alarm of n1: fire.')
    },
  },
  'concurrent-updates': {
    insight: 'three visitors have been counted, and the counter says two',
    query: 'scenario=read-then-write',
    async follow(page, lab) {
      await expect(lab.getByText('3 visitors have been counted, and the counter says 2').first()).toBeVisible()
      await chooseScenario(page, lab, 'Version number', 'version-number')
      await onUntilTold(page, lab, 'The counter says 3 now.')
    },
  },
  'leader-follower': {
    insight: 'what was “saved” on one server is lost with it',
    query: 'scenario=saved-at-once',
    async follow(page, lab) {
      await expect(lab.getByText('n2 leads, and has never heard of essay 3 of Mia').first()).toBeVisible()
      await chooseScenario(page, lab, 'Saved by two', 'saved-by-two')
      await onUntilTold(page, lab, 'n2 leads now, with 3 essays.')
    },
  },
  'quorum-store': {
    insight: 'who asks one server may be told old news, and who asks two of three is not',
    query: 'scenario=tell-one-ask-one',
    async follow(page, lab) {
      await expect(lab.getByText('n3 says 4 for 8:44, and it should be 9').first()).toBeVisible()
      await chooseScenario(page, lab, 'Tell two ask two', 'tell-two-ask-two')
      await page.keyboard.press('End')
      await openByKey(page, lab, 'Look inside')
      await expect(property(lab, 'no-stale-reads')).toHaveClass('holds')
    },
  },
  'load-balancing': {
    insight: 'whoever takes turns waits for the slow till, and whoever takes the shorter of two queues does not',
    query: 'scenario=one-after-the-other',
    async follow(page, lab) {
      const longestWait = lab.locator('swarm-diagram .metric b')
      await expect(longestWait).toHaveText('37 s') // the lab opens there
      await chooseScenario(page, lab, 'To the shorter of two', 'to-the-shorter-of-two')
      await expect(longestWait).toHaveText(/^\d s$/)
    },
  },
  'partitioned-log': {
    insight: 'in any queue the older address wins, and in one queue for each name it does not',
    query: 'scenario=any-queue',
    async follow(page, lab) {
      const diagram = lab.locator('swarm-diagram')
      await expect(diagram).toContainText('parcel of Mia: to Rome') // the lab opens there
      await chooseScenario(page, lab, 'Queue by name', 'queue-by-name')
      await expect(diagram).toContainText('parcel of Mia: to Oslo')
    },
  },
  'map-reduce': {
    insight: 'what was counted on a laptop that is gone is counted again, and the sum is right',
    query: 'scenario=woodchuck',
    async follow(page, lab) {
      await expect(lab.locator('swarm-diagram .cells .lost')).toHaveCount(3) // the lab opens there
      await onUntilTold(page, lab, 'n3 adds up “wood”: 3.')
    },
  },
  actors: {
    insight: 'one bad order costs one dinner, unless the cook goes on with a dirty pan',
    query: 'scenario=one-bad-order',
    async follow(page, lab) {
      await expect(lab.locator('swarm-diagram')).toContainText('soup') // the lab opens there
      await chooseScenario(page, lab, 'Goes on as before', 'goes-on-as-before')
      await onUntilTold(page, lab, 'A guest who has ordered soup gets [soufflé, soup].')
    },
  },
  'block-store': {
    insight: 'after a lid has closed each piece has three copies again, and any four of six give the film back',
    query: 'scenario=a-lid-closes',
    async follow(page, lab) {
      await expect(lab.locator('swarm-diagram')).toContainText(/2\s*pieces read to repair/) // the lab opens there
      await chooseScenario(page, lab, 'Compute instead of copy', 'compute-instead-of-copy')
      await onUntilTold(page, lab, 'n8 reads film: “We all sing')
    },
  },
  'file-sync': {
    insight: 'one note more, and the whole song is sent again, unless every place is searched',
    query: 'scenario=same-place',
    async follow(page, lab) {
      await expect(lab.locator('swarm-diagram')).toContainText(/27\s*of 27 letters sent/) // the lab opens there
      await chooseScenario(page, lab, 'Every place', 'every-place')
      await expect(lab.locator('swarm-diagram')).toContainText(/3\s*of 27 letters sent/)
    },
  },
  'all-reduce': {
    insight: 'on a ring nobody carries more than others, and in a star one carries all',
    query: 'scenario=around-the-ring',
    async follow(page, lab) {
      await expect(lab.locator('swarm-diagram')).toContainText(/1\.6\s*on a ring\s*4\s*in a star/) // the lab opens there
      await chooseScenario(page, lab, 'All to one', 'all-to-one')
      await expect(lab.locator('swarm-diagram')).toContainText(/sends 4/)
    },
  },
  fallacies: {
    insight: 'a wall that asks each laptop once lacks a photo for ever, and one that is not so trusting gets it',
    query: 'scenario=the-network-is-reliable',
    async follow(page, lab) {
      await expect(lab.locator('swarm-diagram')).toContainText(/4\s*photos on the wall/) // the lab opens there
      await tabTo(page, lab.getByRole('switch', { name: 'With the fault' }), 'Shift+Tab')
      await page.keyboard.press('Space')
      await expect(lab.locator('swarm-diagram')).toContainText(/5\s*photos on the wall/)
      await chooseScenario(page, lab, 'Latency is zero', 'latency-is-zero')
      await expect(lab.locator('swarm-diagram')).toContainText(/2\s*photos on the wall/)
    },
  },
  termination: {
    insight: 'all sit, and a call is on its way: whoever counts calls notices',
    query: 'scenario=who-sits',
    async follow(page, lab) {
      await expect(lab.locator('swarm-diagram')).toContainText('says: all done') // the lab opens there
      await onUntilTold(page, lab, 'n2 sits down.')
      await chooseScenario(page, lab, 'Who counts calls', 'who-counts-calls')
      await onUntilTold(page, lab, 'n1 says that all are done.')
    },
  },
  'master-worker': {
    insight: 'with equal shares all wait for the slowest, and not if whoever is free takes the next tile',
    query: 'scenario=equal-shares',
    async follow(page, lab) {
      await expect(lab.locator('swarm-diagram')).toContainText(/9\s*tiles drawn/) // the lab opens there
      await chooseScenario(page, lab, 'Who is free', 'who-is-free')
      await expect(lab.locator('swarm-diagram')).toContainText(/12\s*tiles drawn\s*4\s*seconds/)
    },
  },
  'edge-cache': {
    insight: 'a copy nearby promises fish until it expires, or until it is told that there is pizza',
    query: 'scenario=until-it-expires',
    async follow(page, lab) {
      await expect(lab.locator('swarm-diagram')).toContainText('kitchen: pizza') // the lab opens there
      await onUntilTold(page, lab, 'n2 shows the menu to a guest: pizza.')
      await chooseScenario(page, lab, 'Told', 'told-to-delete')
      await onUntilTold(page, lab, 'n4 shows the menu to a guest: pizza.')
    },
  },
  paxos: {
    insight: 'whoever comes later carries on what may be decided already',
    query: 'scenario=insists-on-the-museum',
    async follow(page, lab) {
      await expect(lab.getByText('beach was chosen, and then museum').first()).toBeVisible()
      await chooseScenario(page, lab, 'Keep the beach', 'keep-the-beach')
      await onUntilTold(page, lab, 'n5 learns the outcome of decision 1.')
      await expect(lab.getByRole('button', { name: 'n5, knows: beach' })).toBeVisible()
    },
  },
  election: {
    insight: 'a cut network has two leaders, unless more than half must agree',
    query: 'scenario=two-captains',
    async follow(page, lab) {
      await expect(lab.getByText('is elected in epoch 1, as').first()).toBeVisible()
      await chooseScenario(page, lab, 'Three of five', 'three-of-five')
      await onUntilTold(page, lab, 'n4 leads now.')
    },
  },
  'mutual-exclusion': {
    insight: 'nobody gets in while one of those who must say yes is asleep',
    query: 'scenario=one-sleeps',
    async follow(page, lab) {
      await expect(lab.locator('swarm-diagram .tally .vote')).toHaveText(['n2', 'n4']) // the lab opens there
      await onUntilTold(page, lab, 'n3 goes in.')
    },
  },
  clocks: {
    insight: 'two of three notes have no order, and pointing at an event shows which ones it had heard of',
    query: 'scenario=one-number-each',
    async follow(page, lab) {
      const diagram = lab.locator('swarm-diagram')
      await expect(diagram.locator('.cells .pending')).toHaveCount(2) // the lab opens there
      await tabTo(page, diagram.getByRole('button', { name: 'n3 3' }))
      await expect(diagram.locator('.concurrent [data-node="n1 2"]')).toBeVisible()
    },
  },
  snapshot: {
    insight: 'coins that overtake the call are counted twice, and the sum is right if none can',
    query: 'scenario=coins-overtake-the-call',
    async follow(page, lab) {
      const sum = lab.locator('swarm-diagram .metric b')
      await expect(sum).toHaveText('31') // the lab opens there
      await chooseScenario(page, lab, 'Call goes the way of coins', 'call-goes-the-way-of-coins')
      await expect(sum).toHaveText('30')
      await tabTo(page, lab.getByRole('button', { name: 'Let the coins overtake the call' }), 'Shift+Tab')
      await page.keyboard.press('Enter')
      await expect(sum).toHaveText('34')
      await expect(lab.locator('.caption [aria-live]')).toContainText(
        /four coins have overtaken it.*2 properties are violated.*Every count finds all coins/,
      )
    },
  },
  'lease-lock': {
    insight: 'whoever slept with the lock overwrites ten slides, unless the storage checks its number',
    query: 'scenario=lock-alone',
    async follow(page, lab) {
      const diagram = lab.locator('swarm-diagram')
      await expect(diagram).toContainText('slides: 1') // the lab opens there
      await chooseScenario(page, lab, 'Lock with a number', 'lock-with-a-number')
      await expect(diagram).toContainText('slides: 10')
    },
  },
  'remote-call': {
    insight: 'whoever hears nothing and asks again pays twice, unless the order has a number',
    query: 'scenario=order-or-answer',
    async follow(page, lab) {
      const paid = lab.locator('swarm-diagram .cells .committed')
      await expect(paid).toHaveText(['40', '40', '40']) // the lab opens there
      await chooseScenario(page, lab, 'Order w', 'order-with-a-number')
      await expect(paid).toHaveText(['40', '40'])
      await tabTo(page, lab.getByLabel('Number of the order'))
      await page.keyboard.type('7')
      await tabTo(page, lab.getByRole('button', { name: 'Send to n2' }))
      await page.keyboard.press('Enter')
      await onUntilTold(page, lab, 'The server knows this order of n2, and takes nothing.')
    },
  },
  'two-phase-commit': {
    insight: 'whoever has voted yes waits until the coordinator is back',
    query: 'scenario=agent-crashes',
    follow: (page, lab) => onUntilTold(page, lab, 'n4 books for Lena.'),
  },
  saga: {
    insight: 'another gets the last car, and the half of a journey is undone',
    query: 'scenario=agent-crashes',
    follow: (page, lab) => onUntilTold(page, lab, 'Lena stays at home.'),
  },
  'proof-of-work': {
    insight: 'a payment that was in a block no longer counts',
    query: 'scenario=spent-twice',
    follow: (page, lab) => onUntilTold(page, lab, 'n3 moves to another branch.'),
  },
  'proof-of-stake': {
    insight: 'whoever votes for two histories loses all that it has put at stake',
    query: 'scenario=two-histories',
    follow: (page, lab) => onUntilTold(page, lab, 'n3 is punished. What is left of its stake: 0.'),
  },
  raft: {
    insight: 'a majority is not enough for an entry of an older term (figure 8)',
    query: 'scenario=figure-8&mutant=countsOldTerms',
    async follow(page, lab) {
      await page.keyboard.press('End')
      await expect(lab.locator('.ticks .violation')).not.toHaveCount(0)
      await page.keyboard.press('v')
      await openByKey(page, lab, 'Look inside')
      await expect(property(lab, 'current-term-commit')).toContainText('committed entry 2 of term 2')
      await expect(property(lab, 'leader-completeness')).toHaveClass('holds')
      await page.keyboard.press('End')
      await expect(property(lab, 'leader-completeness')).toContainText('without entry 2, which was committed')
    },
  },
}

const property = (lab: Locator, id: string): Locator =>
  lab.locator('swarm-properties li', { has: lab.page().getByText(id, { exact: true }) })

/** From the start, one decision after the other: the place must move with each, or else there are no more. */
async function onUntilTold(page: Page, lab: Locator, sentence: string): Promise<void> {
  const place = lab.locator('.place .number')
  const told = lab.locator('swarm-event-log .now')
  const next = (await lab.getByRole('button', { name: 'Next key event' }).elementHandle())! // looked up once, as below
  await page.keyboard.press('Home')
  await expect(place).toHaveText(/^0 /)
  do {
    const before = (await place.textContent())!
    await next.press('Enter')
    await expect(place).not.toHaveText(before)
  } while (!(await told.textContent())!.includes(sentence))
}

/** Its button is after the player. */
async function openByKey(page: Page, lab: Locator, name: Parameters<typeof sectionButton>[1]): Promise<void> {
  const button = sectionButton(lab, name)
  await tabTo(page, button)
  await page.keyboard.press('Enter')
  await expect(button).toHaveAttribute('aria-expanded', 'true')
}

/** Back to the title, and from there to where the lab's keys are heard. */
async function chooseScenario(page: Page, lab: Locator, title: string, name: string): Promise<void> {
  await tabTo(page, lab.locator('select.scenario'), 'Shift+Tab')
  // After a second without a letter the browser begins anew, as it does for a slow typist, who then tries again.
  await expect(async () => {
    await page.keyboard.type(title)
    await expect(lab).toHaveAttribute('scenario', name, { timeout: 2_000 })
  }).toPass()
  await tabTo(page, lab.getByRole('button', { name: 'Play' }))
}

async function tabTo(page: Page, target: Locator, key = 'Tab'): Promise<void> {
  const element = (await target.elementHandle())! // to look it up by its role takes longer than to press a key
  for (let count = 0; count < 200; count++) {
    if (await element.evaluate(node => (node as Element).matches(':focus'))) return
    await page.keyboard.press(key)
  }
  throw new Error(`no way by ${key} to ${target}`)
}

test('every lab has a script', () => {
  const folders = readdirSync(join(import.meta.dirname, '../../../src/protocols'), { withFileTypes: true })
  const labs = folders.filter(folder => folder.isDirectory() && folder.name !== 'shared').map(({ name }) => name)
  expect(Object.keys(scripts).sort()).toEqual(labs.sort())
})

for (const [protocol, { insight, query, follow }] of Object.entries(scripts))
  test(`${protocol}, by keyboard alone: ${insight}`, async ({ page }) => {
    await page.goto(`${pages.origin}demo/lab.html?protocol=${protocol}&${query}`)
    const lab = page.locator('swarm-lab')
    await openByKey(page, lab, 'Every message')
    await expect(lab.locator('swarm-event-log .now')).toBeVisible()
    await follow(page, lab)
  })
