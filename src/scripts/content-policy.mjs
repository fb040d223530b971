// Builds the page's content security policy, which allows only the page's own files.
import { createHash } from 'node:crypto';

/**
 * Returns a policy that allows the inline scripts in `html`, and script and style files from `sources`.
 * @param {string} html
 * @param {string} sources
 * @returns {string}
 */
export const contentPolicy = (html, sources) =>
  [
    "default-src 'none'",
    `script-src ${sources} ${inlineScriptHashes(html).join(' ')}`,
    `worker-src ${sources}`,
    // Allow inline styles, because components set widths and positions in `style` attributes.
    `style-src ${sources} 'unsafe-inline'`,
    "font-src 'self' data:",
    "img-src 'self' data: blob:",
    // Allow `data:` because image export fetches the fonts, which are data URLs in the single-file build.
    "connect-src 'self' data:",
  ].join('; ');

/** Browsers hash an inline script after normalizing its line endings. @param {string} html @returns {string[]} */
function inlineScriptHashes(html) {
  const scripts = html.replaceAll('\r\n', '\n').match(/(?<=<script>).*?(?=<\/script>)/gs) ?? [];
  return scripts.map(
    (script) => `'sha256-${createHash('sha256').update(script).digest('base64')}'`,
  );
}

/** Only the built page has the policy, because hot reload needs inline scripts. @returns {import('vite').Plugin} */
export const ownFilesOnly = () => ({
  name: 'own-files-only',
  apply: 'build',
  transformIndexHtml: (html) => [
    {
      tag: 'meta',
      attrs: { 'http-equiv': 'Content-Security-Policy', content: contentPolicy(html, "'self'") },
      injectTo: 'head-prepend',
    },
  ],
});
