// Checks that a version is not lower than the current one, and that it has release notes.

export const NOTES = 'src/manual/releases.md';

/**
 * Returns why this version cannot be released and how to fix that, or null if it can.
 * The current version may be prepared again until it is committed.
 * @param {string} version
 * @param {{ current: string, notes: string }} checkout
 * @returns {string | null}
 */
export function releaseProblem(version, { current, notes }) {
  if (version.localeCompare(current, 'en', { numeric: true }) < 0)
    return `${version} is lower than the current version, ${current}. Choose a higher one.`;
  const hasNotes = notes.split(/^## /m).some((section) => {
    const [heading, ...text] = section.trim().split(/\r?\n/);
    return heading === version && text.length > 0;
  });
  return hasNotes ? null : `${version} has no notes. Write them under “## ${version}” in ${NOTES}.`;
}
