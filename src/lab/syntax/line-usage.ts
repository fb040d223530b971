// Narrows the usage text of a console command with several forms to those that match the typed line.

/** For `operator add transfer-leader r1`, returns only `operator add transfer-leader|… REGION STORE`. */
export function usageFor(usage: string, words: readonly string[]): string {
  const [verb = '', ...rest] = usage.split(' ');
  const forms = rest
    .join(' ')
    .split(' | ')
    .map((form) => (form.startsWith(`${verb} `) ? form.slice(verb.length + 1) : form));
  const fitting = forms.filter((form) => matchesForm(form.split(' '), words));
  return fitting.length === 0 || fitting.length === forms.length
    ? usage
    : fitting.map((form) => `${verb} ${form}`).join(' | ');
}

/** Whether any word is a keyword of the usage. Without one, a mistyped line gives no hint of the form that was meant. */
export const hasKeyword = (usage: string, words: readonly string[]): boolean =>
  usage
    .split(/[ |[\]]/)
    .slice(1)
    .some((literal) => words.includes(literal));

/** Checks typed words against a usage form, in which lowercase words are literals (or `a|b`) and capitals are placeholders. */
const matchesForm = (form: readonly string[], words: readonly string[]): boolean =>
  words.every((word, i) => {
    const choice = form[i];
    return choice === undefined || /[A-Z[]/.test(choice) || choice.split('|').includes(word);
  });
