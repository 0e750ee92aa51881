// Script of the classroom page. `?protocol=raft&scenario=two-leaders` names the lab with which an instructor begins.

import '../../src/elements/autoloader.ts'
import { runAttributes } from '../labs/lab-url-parameters.ts'
import { applyPageLanguage, language } from '../shared/page-language.ts'

applyPageLanguage()
const { searchParams } = new URL(location.href)
const classroom = document.querySelector('swarm-classroom')!
for (const name of runAttributes) {
  const value = searchParams.get(name)
  if (value !== null) classroom.setAttribute(name, value)
}
document.querySelector<HTMLAnchorElement>('#preparation')!.href = `./course/${language}/lesson-preparation.html`
