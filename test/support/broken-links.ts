// Finds the links in a site's pages that lead to a missing page or a missing anchor.

const origin = 'https://site.invalid/base/'

/** `read` returns the content at a path in the site, or null if there is none. */
export function findBrokenLinks(paths: readonly string[], read: (path: string) => string | null): string[] {
  const contents = new Map<string, string | null>()
  const contentOf = (path: string) => contents.get(path) ?? contents.set(path, read(path)).get(path)!

  function isViolated(href: string, from: string): boolean {
    if (/^(https?|mailto|data):/.test(href)) return false
    const url = new URL(href, origin + from)
    if (!url.href.startsWith(origin)) return true // It would work only if the site is at the root of its host.
    const content = contentOf(decodeURIComponent(url.pathname.slice('/base/'.length)))
    if (content === null) return true
    // Only the rendered pages have all their anchors in the HTML. A query in the fragment controls a lab.
    const anchor = decodeURIComponent(url.hash.slice(1)).split('?')[0]!
    return anchor !== '' && content.includes('data-pagefind-body') && !content.includes(` id="${anchor}"`)
  }

  return paths.flatMap(path => {
    const links = contentOf(path)!.matchAll(
      /<(?:a|img|link|script) [^>]*?(?:href|src)="([^"]*)"|content="0; url=([^"]*)"/g,
    )
    const targets = new Set(Array.from(links, ([, href, redirect]) => href ?? redirect!))
    return [...targets].filter(href => isViolated(href, path)).map(href => `${path}: ${href}`)
  })
}
