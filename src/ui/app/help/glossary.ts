// Builds the glossary page in the user's language. It takes its order and anchors from the English page, which is
// generated from the same terms.

import { inEnglish, paragraph, t } from '../../../language/translate.ts';
import { TERMS } from '../../../projections/topics/wording/terms.ts';
import type { Page } from './markdown.ts';
import { translatedTitle } from './titles.ts';

export const GLOSSARY = 'glossary.md';

function formsOf(heading: string): string[] {
  const term = TERMS[heading.toLowerCase()]?.();
  return (term?.forms ?? term?.labelForms)?.split('|') ?? [];
}

/** Returns a term's translated heading. It includes the English name, which papers and TiKV's code use. */
function headingFor(english: string): string {
  const [name = english] = formsOf(english);
  const englishForms = [english, ...inEnglish(() => formsOf(english))];
  return englishForms.some((form) => form.toLowerCase() === name.toLowerCase())
    ? english
    : t('{name} ({english})', { name, english });
}

/** The Markdown of the translated page. */
export function glossarySource({ title, sections }: Page): string {
  const entries = sections.flatMap(({ heading }) => {
    const term = TERMS[heading.toLowerCase()]?.();
    return term === undefined ? [] : [`## ${headingFor(heading)}`, paragraph([term.is, term.why])];
  });
  return [`# ${translatedTitle(title)}`, ...entries].join('\n\n');
}

/** Returns the comma-separated search names for the term at this anchor. */
export function namesAt(anchor: string): string {
  const term = Object.keys(TERMS).find((each) => each.replaceAll(' ', '-') === anchor);
  return term === undefined ? '' : [term, ...formsOf(term)].join();
}
