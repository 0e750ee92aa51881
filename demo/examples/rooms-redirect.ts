// The Rooms page is now an example app. Invitations to the old page lead to the same room there.

import { convertOldLink } from '../../src/services/page/old-links.ts'

const { search, hash } = convertOldLink(location.href)
location.replace(`./examples/rooms/index.html${search}${hash}`)
