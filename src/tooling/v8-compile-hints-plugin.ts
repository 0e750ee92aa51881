// Tells the browser which files run as soon as they are there: it then compiles them beside the page, while they come,
// and not function by function when somebody waits.

import type { Plugin } from 'vite'

/** https://v8.dev/blog/explicit-compile-hints */
export const compileHintComment = '//# allFunctionsCalledOnLoad\n'

/** Marks each file that holds one of these modules, except for the named chunk. To other browsers the mark is a comment. */
export const compileHintsPlugin = (modules: RegExp, { except }: { readonly except?: string } = {}): Plugin => ({
  name: 'compile-hints',
  generateBundle: {
    order: 'post', // Vite prepends a list of files to preload, and V8 ignores a hint that follows code
    handler(_, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type !== 'chunk' || file.name === except || !file.moduleIds.some(id => modules.test(id))) continue
        file.code = compileHintComment + file.code
        const mapFile = bundle[`${file.fileName}.map`]
        if (mapFile?.type !== 'asset') continue
        // The hint moves the code down by one line, which is one semicolon in a source map.
        const map = JSON.parse(Buffer.from(mapFile.source).toString())
        mapFile.source = JSON.stringify({ ...map, mappings: `;${map.mappings}` })
      }
    },
  },
})
