// What the first screen's cluster can do without for a moment: the judges and links. Every other cluster waits for them.

export { linkToNow, linkToPast } from '../../lab/links.ts';
export { readLink, writeLink } from '../../lab/recording/moment-link.ts';
export { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
