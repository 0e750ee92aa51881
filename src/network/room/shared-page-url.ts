// Finds the URL at which other devices can open this page. On `localhost`, that is the address advertised by the relay,
// if any.

export const sharedAddressMetaName = 'tabswarm-shared-address'

export function sharedPageUrl(): URL {
  const shared = document.querySelector(`meta[name="${sharedAddressMetaName}"]`)?.getAttribute('content')
  return new URL(isLocalUrl(location.href) && shared ? shared : location.href)
}

/** Whether the URL is a loopback address, which does not work from other devices. */
export const isLocalUrl = (url: string): boolean => /^https?:\/\/(localhost|127\.|\[::1\])/.test(url)
