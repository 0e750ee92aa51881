// Adds a relay to the dev server, so that other devices can join the lab.

import { defineConfig } from 'vite'
import { tabswarm } from '../../server/vite.ts'

export default defineConfig({ plugins: [tabswarm()] })
