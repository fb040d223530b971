// Decides whether a version may be released.

export const NOTES = 'src/manual/releases.md';

const VERSION = /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)$/;

/**
 * Returns the reason for a refusal with its remedy, or null. The current version may be prepared again until it is tagged.
 * @param {string} version
 * @param {{ current: string, tags: string[], notes: string }} checkout
 * @returns {string | null}
 */
export function releaseProblem(version, { current, tags, notes }) {
  if (!VERSION.test(version))
    return 'Give one version with three numbers, as in: npm run release -- 1.2.0';
  if (version.localeCompare(current, 'en', { numeric: true }) < 0)
    return `${version} is lower than the current version, ${current}. Choose a higher one.`;
  if (tags.includes(`v${version}`))
    return `The tag v${version} already exists, and a release never changes. Choose a higher version.`;
  const hasNotes = notes.split(/^## /m).some((section) => {
    const [heading, ...text] = section.trim().split(/\r?\n/);
    return heading === version && text.length > 0;
  });
  return hasNotes ? null : `${version} has no notes. Write them under “## ${version}” in ${NOTES}.`;
}
