// Makes the build's scripts importable from blobs. A blob has no folder, so each relative import becomes another blob's address.
// Untranslated file: it writes code.

/** The build writes its imports only in these forms. `scripts/single-file.mjs` ensures that they have no cycles. */
const STATIC_IMPORT = /\b(from|import)"\.\/([\w.-]+\.js)"/g;
const DYNAMIC_IMPORT = /\bimport\(([`"])\.\/([\w.-]+\.js)\1\)/g;
/** Vite's list of files to preload for a dynamic import. There is no network to wait for. */
const PRELOADS = /\b__vite__mapDeps\(\[[\d,]*\]\)/g;
const SOURCE_MAP = /\/\/# sourceMappingURL=\S+\s*$/;

/** Returns a function that gives each script one address, so that a thread runs it only once. */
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
      // A script that is imported later is also unpacked later.
      .replaceAll(DYNAMIC_IMPORT, 'import(loomFile.moduleAddress("$2"))')
      .replaceAll(STATIC_IMPORT, (_, word: string, next: string) => `${word}"${addressOf(next)}"`);
  return addressOf;
}
