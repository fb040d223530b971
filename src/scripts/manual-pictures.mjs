// A Vite plugin for `NAME.webp?picture` imports, which give an image's size and its path in the build. Vite's `?url` has
// no size and is relative to the script, which is a blob URL in the single-file build.
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';

const QUERY = /\?picture$/;

/** A lossless WebP stores its width and height, each minus one, in 14 bits. @param {Buffer} webp */
function sizeOf(webp) {
  const bits = webp.readUInt32LE(21);
  return { width: (bits & 0x3fff) + 1, height: ((bits >>> 14) & 0x3fff) + 1 };
}

/** @returns {import('vite').Plugin} */
export const manualPictures = () => ({
  name: 'manual-pictures',
  enforce: 'pre',
  load: {
    filter: { id: QUERY },
    handler(id) {
      const file = id.replace(QUERY, '');
      const name = basename(file);
      const source = readFileSync(file);
      if (source.toString('latin1', 8, 16) !== 'WEBPVP8L')
        throw new Error(`${file} is not a lossless WebP. Make it with: npm run pictures`);
      const path =
        this.environment.mode === 'build'
          ? this.getFileName(this.emitFile({ type: 'asset', name, source }))
          : `manual/pictures/${name}`;
      const code = `export default ${JSON.stringify({ path, ...sizeOf(source) })};`;
      return { code, moduleType: 'js' };
    },
  },
});
