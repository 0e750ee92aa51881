// Replaces `new Worker` in the site's build, whose scripts other sites load. See workers-plugin.ts.

/**
 * A worker's script must have the page's origin, but it can import a script from anywhere. The page's own origin gets no
 * such wrapper, because a strict Content Security Policy forbids `blob:` workers.
 */
export function startWorker(url: URL): Worker {
  if (url.origin === origin && origin !== 'null') return new Worker(url)
  const wrapper = new Blob([`importScripts(${JSON.stringify(url.href)})`], { type: 'text/javascript' })
  return new Worker(URL.createObjectURL(wrapper))
}
