// Script of the Notes page.

import { loadElement } from '../../src/elements/element-loaders.ts'
import { applyPageLanguage } from '../shared/page-language.ts'
import { NotesApp } from './notes-app.ts'

applyPageLanguage()
void loadElement('swarm-editor')
customElements.define('tabswarm-notes', NotesApp)
