// Reads the package's bundled type declarations, and prints them in an order that does not depend on the source files.

import ts from 'typescript'

const printer = ts.createPrinter({ removeComments: true, newLine: ts.NewLineKind.LineFeed })

export class PublishedDeclarations {
  readonly #folder: string
  readonly #program: ts.Program
  readonly #checker: ts.TypeChecker
  /** The entry point under which each symbol was printed. */
  readonly #printed = new Map<ts.Symbol, string>()
  readonly #mentioned = new Set<ts.Symbol>()

  /** `files` are the declaration files of the entry points, all inside `folder`. */
  constructor(folder: string, files: readonly string[]) {
    this.#folder = folder.replaceAll('\\', '/')
    this.#program = ts.createProgram(files, { strict: true, module: ts.ModuleKind.NodeNext, types: [] })
    this.#checker = this.#program.getTypeChecker()
  }

  /** The compiler's errors. A public declaration that refers to an `@internal` one causes some. */
  errors(): string[] {
    return this.#program
      .getSourceFiles()
      .filter(file => this.#isOurs(file))
      .flatMap(file => this.#program.getSemanticDiagnostics(file))
      .map(({ file, messageText }) => `${file?.fileName}: ${ts.flattenDiagnosticMessageText(messageText, '\n')}`)
  }

  /** Prints an entry point's exports by name, and then its additions to the global types. */
  printEntryPoint(entryPoint: string, file: string): string[] {
    const exports = [...this.#exportsOf(file)].map(([name, symbol]) => {
      const earlier = this.#printed.get(symbol)
      if (earlier !== undefined) return `export { ${name} } from '${earlier}'`
      this.#printed.set(symbol, entryPoint)
      const alias = withoutSuffixes(symbol.name) === name ? '' : `// Exported as ${name}.\n`
      return alias + this.#print(symbol)
    })
    const globals = this.#program.getSourceFile(file)!.statements.filter(ts.isModuleDeclaration)
    return [...exports, ...globals.map(node => this.#printNode(node)).sort()]
  }

  /** Prints the types that the entry points printed so far mention, directly or not, but do not export. */
  printUnexported(): string[] {
    const printed: [name: string, text: string][] = []
    // Printing adds to the set, and the loop visits those additions too.
    for (const symbol of this.#mentioned)
      if (!this.#printed.has(symbol)) printed.push([withoutSuffixes(symbol.name), this.#print(symbol)])
    return printed.sort((a, b) => compare(a.join(' '), b.join(' '))).map(([, text]) => text)
  }

  /** Lists the properties of one of the default export's members, as `name: type`. */
  printFieldsOfDefault(file: string, member: string): string[] {
    const typeOf = (symbol: ts.Symbol) => this.#checker.getTypeOfSymbol(symbol)
    const typeText = (symbol: ts.Symbol) =>
      this.#checker.typeToString(typeOf(symbol), undefined, ts.TypeFormatFlags.NoTruncation)
    return typeOf(typeOf(this.#exportsOf(file).get('default')!).getProperty(member)!)
      .getProperties()
      .map(field => `${field.name}: ${withoutSuffixes(typeText(field))}`)
  }

  #exportsOf(file: string): Map<string, ts.Symbol> {
    const module = this.#checker.getSymbolAtLocation(this.#program.getSourceFile(file)!)!
    const exports = this.#checker.getExportsOfModule(module).sort((a, b) => compare(a.name, b.name))
    return new Map(exports.map(symbol => [symbol.name, this.#resolve(symbol)]))
  }

  #print(symbol: ts.Symbol): string {
    return this.#statementsOf(symbol)
      .map(node => this.#printNode(node))
      .join('\n')
  }

  #printNode(node: ts.Node): string {
    this.#collectMentions(node)
    return withoutSuffixes(printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile()))
      .replace(/^declare (?!global)|^ *(#private|private .*);\n/gm, '')
      .replace(/^ +/gm, indent => indent.slice(indent.length / 2))
  }

  #collectMentions(node: ts.Node): void {
    const symbol = ts.isIdentifier(node) ? this.#checker.getSymbolAtLocation(node) : undefined
    const target = symbol && this.#resolve(symbol)
    if (target !== undefined && this.#statementsOf(target).length > 0) this.#mentioned.add(target)
    node.forEachChild(child => this.#collectMentions(child))
  }

  /** Empty for members, parameters, and the types of other packages. */
  #statementsOf({ declarations = [] }: ts.Symbol): ts.Node[] {
    return declarations
      .map(node => (ts.isVariableDeclaration(node) ? node.parent.parent : node))
      .filter(node => !ts.isModuleDeclaration(node) && node.parent && this.#isOurs(node.parent))
  }

  #resolve(symbol: ts.Symbol): ts.Symbol {
    return symbol.flags & ts.SymbolFlags.Alias ? this.#checker.getAliasedSymbol(symbol) : symbol
  }

  #isOurs(node: ts.Node): boolean {
    return ts.isSourceFile(node) && node.fileName.startsWith(this.#folder)
  }
}

/** The bundler numbers names that clash, as in `Request$1`, in the order of their source files. */
const withoutSuffixes = (text: string): string => text.replace(/(?<=\w)\$\d+\b/g, '')

/** Ignores case where it can, and does not depend on the machine's locale. */
const compare = new Intl.Collator('en').compare
