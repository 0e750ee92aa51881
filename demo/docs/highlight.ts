// Highlights code at build time. Tokens get classes, because a strict Content Security Policy blocks inline styles, and
// docs.css gives each class a light and a dark color.

import hljs from 'highlight.js/lib/common'
import dockerfile from 'highlight.js/lib/languages/dockerfile'
import nginx from 'highlight.js/lib/languages/nginx'
import { escapeHtml } from '../shared/escape-html.ts'

hljs.registerLanguage('dockerfile', dockerfile)
hljs.registerLanguage('nginx', nginx)
hljs.registerAliases(['svelte', 'vue'], { languageName: 'xml' })

/** Renders a code block. Code in an unknown language is rendered as plain text. */
export function highlight(code: string, language: string): string {
  const { value } = hljs.highlight(code.trimEnd(), { language: hljs.getLanguage(language) ? language : 'text' })
  return `<div class="code-block" data-language="${escapeHtml(language)}"><pre tabindex="0"><code>${value}</code></pre></div>\n`
}
