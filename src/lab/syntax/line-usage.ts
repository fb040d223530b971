// Narrows the usage text of a console command with several forms to those that match the typed line.

/** For `operator add transfer-leader r1`, returns only `operator add transfer-leader|… REGION STORE`. */
export function usageFor(usage: string, words: readonly string[]): string {
  const [verb = '', ...rest] = usage.split(' ');
  const ways = rest
    .join(' ')
    .split(' | ')
    .map((way) => (way.startsWith(`${verb} `) ? way.slice(verb.length + 1) : way));
  const fitting = ways.filter((way) => beginsAs(way.split(' '), words));
  return fitting.length === 0 || fitting.length === ways.length
    ? usage
    : fitting.map((way) => `${verb} ${way}`).join(' | ');
}

/** Lowercase words are literal, with `|` between alternatives. Capitals are placeholders. */
const beginsAs = (way: readonly string[], words: readonly string[]): boolean =>
  words.every((word, i) => {
    const choice = way[i];
    return choice === undefined || /[A-Z[]/.test(choice) || choice.split('|').includes(word);
  });
