// Turns the arguments of `npm test` into the steps to run.

/**
 * @typedef {'quick' | 'slow' | 'ci' | 'all'} Tier `ci` is the slow tier without its untagged tests.
 * @typedef {'types' | 'lint' | 'lint with types' | 'format' | 'dead code' | 'unit tests' | 'page tests' | 'other browsers'} StepName
 * @typedef {object} Plan
 * @property {Tier} tier
 * @property {StepName[][]} lanes Lanes run in parallel, and the steps of one lane run in order.
 * @property {string[]} args The arguments for Vitest and Playwright, such as part of a file's path.
 * @property {boolean} expectsTests Whether it is a failure if no test runs.
 */

export const USAGE =
  'Usage: npm test -- [checks | unit | node | browser | tour] [--tier quick | slow | ci | all] [FILTER…]';

/** @type {Record<Tier, StepName[]>} */
const CHECKS = {
  quick: ['types', 'lint', 'format'],
  slow: ['lint with types', 'dead code'],
  ci: ['lint with types', 'dead code'],
  all: ['types', 'lint with types', 'format', 'dead code'],
};

/** @type {Record<string, (tier: Tier) => StepName[]>} */
const PARTS = {
  checks: (tier) => CHECKS[tier],
  unit: () => ['unit tests'],
  node: (tier) => [...CHECKS[tier], 'unit tests'],
  browser: () => ['page tests'],
  tour: () => ['other browsers'],
};

/**
 * Without arguments, only the quick tier runs. A part or a filter selects from both tiers.
 * @param {string[]} argv @returns {Plan | null}
 */
export function planTests(argv) {
  const args = argv.flatMap((word) => (word.startsWith('--tier=') ? word.split('=') : [word]));
  let tier = args.length === 0 ? 'quick' : 'all';
  while (args.includes('--tier')) tier = args.splice(args.indexOf('--tier'), 2)[1] ?? '';
  if (tier !== 'quick' && tier !== 'slow' && tier !== 'ci' && tier !== 'all') return null;
  const part = Object.entries(PARTS).find(([name]) => name === args[0])?.[1];
  if (part !== undefined)
    return { tier, lanes: [part(tier)], args: args.slice(1), expectsTests: args[0] !== 'checks' };
  // The quick tier runs in two lanes, because its checks and page test leave a core idle. Slow steps need all cores.
  /** @type {StepName[][]} */
  const lanes =
    tier === 'quick'
      ? [[...CHECKS.quick, 'page tests'], ['unit tests']]
      : [[...CHECKS[tier], 'unit tests', 'page tests']];
  return { tier, lanes, args, expectsTests: true };
}
