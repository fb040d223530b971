// Reads a script's `view` and `point` lines, which take what a demo's `view` and `point` do, into a lesson's terms.

import { closestWord } from '../base/closest-word.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { argumentsOf, type StoryLine } from '../lab/syntax/story-line.ts';
import { paragraph, t } from '../language/translate.ts';
import {
  PICTURES,
  resolveView,
  type DemoView,
  type Picture,
} from '../projections/pictures/views/names.ts';
import { series } from '../projections/state/format.ts';
import { ACCOUNTS_SHOWN } from './scene-format.ts';

export interface StoryView {
  readonly picture: Picture;
  readonly keys?: readonly string[];
}

/** The lessons' names for the views that demos call something else. */
const PICTURE_OF: Readonly<Partial<Record<DemoView, Picture>>> = {
  auto: 'regions',
  ring: 'regions',
  weave: 'cluster',
  keys: 'bank',
  calls: 'program',
};

/** A step's `schedule` is a field that no script line can fill. */
const NAMES = [...PICTURES.filter((name) => name !== 'schedule'), ...Object.keys(PICTURE_OF)];

export function readView(line: StoryLine): Read<{ readonly view: StoryView }> {
  const [typed = '', ...keys] = argumentsOf(line);
  const name = typed.toLowerCase();
  if (!NAMES.includes(name)) {
    const near = closestWord(name, NAMES);
    return refuse(
      paragraph([
        t('A story has no view `{name}`.', { name: typed.slice(0, 40) }),
        near === null ? null : t('Did you mean `{word}`?', { word: near }),
        t('Use one of: {words}.', { words: series(NAMES.toSorted()) }),
      ]),
    );
  }
  const picture = PICTURE_OF[name as DemoView] ?? (name as Picture);
  if (resolveView(picture).pins !== 'given')
    return keys.length === 0
      ? { ok: true, view: { picture } }
      : refuse(t('The view {name} takes no keys.', { name }));
  return keys.length > 0 && keys.length <= ACCOUNTS_SHOWN
    ? { ok: true, view: { picture, keys } }
    : refuse(
        t('The view {name} needs 1 to {most} keys, such as: view {name} ann bob', {
          name,
          most: ACCOUNTS_SHOWN,
        }),
      );
}

const KIND_OF: Readonly<Record<string, string>> = { s: 'store', c: 'client', r: 'region' };

/**
 * Returns the line's highlights. A store, a client, a Region or the leader may be named as in a console line, and so may
 * a key that is among the `words` of the script's commands.
 */
export const refsOf = (line: StoryLine, words: ReadonlySet<string>): string[] =>
  argumentsOf(line).map((word) => {
    const name = word.toLowerCase();
    // Untranslated: this is an expression.
    if (name === 'leader') return 'store:{leader()}';
    if (/^pd\d?$/.test(name)) return name;
    const kind = KIND_OF[/^([scr])\d+$/.exec(name)?.[1] ?? ''];
    if (kind !== undefined) return `${kind}:${name}`;
    return words.has(word) && !word.includes(':') ? `key:${word}` : word;
  });
