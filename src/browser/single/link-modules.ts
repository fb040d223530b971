// Makes the single-file build's scripts importable from blobs. A blob URL cannot resolve relative imports, so each one is
// rewritten to another blob's URL.
// Untranslated file: its strings are generated code.

/** The build writes its imports only in these forms. `scripts/single-file.mjs` ensures that they have no cycles. */
const STATIC_IMPORT = /\b(from|import)"\.\/([\w.-]+\.js)"/g;
const DYNAMIC_IMPORT = /\bimport\(([`"])\.\/([\w.-]+\.js)\1\)/g;
/** Matches Vite's preload list for a dynamic import, which is useless here because nothing is downloaded. */
const PRELOADS = /\b__vite__mapDeps\(\[[\d,]*\]\)/g;
const SOURCE_MAP = /\/\/# sourceMappingURL=\S+\s*$/;

/** Returns a function that maps each script to one stable URL, so that a thread runs the script only once. */
export function moduleLinker(
  sourceOf: (name: string) => string,
  publish: (code: string) => string,
): (name: string) => string {
  const addresses = new Map<string, string>();
  const addressOf = (name: string): string => {
    const address = addresses.get(name) ?? publish(linked(name));
    addresses.set(name, address);
    return address;
  };
  const linked = (name: string): string =>
    sourceOf(name)
      .replace(SOURCE_MAP, `//# sourceURL=${name}`)
      .replaceAll(PRELOADS, '[]')
      // Resolve dynamic imports at run time, so that their scripts are unpacked only when needed.
      .replaceAll(DYNAMIC_IMPORT, 'import(loomFile.moduleAddress("$2"))')
      .replaceAll(STATIC_IMPORT, (_, word: string, next: string) => `${word}"${addressOf(next)}"`);
  return addressOf;
}
