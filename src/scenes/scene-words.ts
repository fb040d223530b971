// Renders a scene's texts: translates them, fills in `{{$name}}`, and parses links to items in the picture.

import type { Value } from '../base/expression.ts';
import { clipped, escapeControls } from '../base/printable.ts';
import { ownedText, type LocalizedText } from '../language/authored.ts';
import { paragraph, t } from '../language/translate.ts';
import type { Wording } from '../projections/explanations/narrator/narration.ts';
import { commas, listed, nodeName } from '../projections/state/format.ts';
import { yesOrNo } from '../projections/topics/rules/written-words.ts';
import { parseNodeId } from '../tikv/ids.ts';
import { UNEXPLAINED_SAY, WITHHELD_SAY, type Scene, type SceneStep } from './scene-format.ts';

/** The scene that a text belongs to. Its id is used to look up translations of built-in scenes. */
type Owner = Pick<Scene, 'id'>;

/** Returns one of a scene's texts in the reader's language, with its placeholders and highlight links still in place. */
export function sceneText({ id }: Owner, text: LocalizedText): string {
  if (text === WITHHELD_SAY)
    return t('The picture shows what the cluster did. Your teacher has the answer.');
  if (text === UNEXPLAINED_SAY) return t('The picture shows what the cluster did.');
  return ownedText('scene', id, text);
}

export const sceneTitle = (scene: Pick<Scene, 'id' | 'title'>): string =>
  sceneText(scene, scene.title);

/** Returns a function that renders a scene's texts in the reader's language, with these bound values. */
export const sceneTextRenderer =
  (scene: Owner, bound: Readonly<Record<string, Value>> = {}) =>
  (text: LocalizedText): string =>
    renderSceneText(sceneText(scene, text), bound);

/** Renders the title and text of a step that was played. */
export function stepWords(
  scene: Owner,
  { texts, bound }: { readonly texts: StepTexts; readonly bound: Readonly<Record<string, Value>> },
): { readonly title: string | null; readonly say: string } {
  const say = sceneTextRenderer(scene, bound);
  return { title: texts.title === null ? null : say(texts.title), say: say(texts.say) };
}

export interface StepTexts {
  readonly title: LocalizedText | null;
  readonly say: LocalizedText;
}

/** Returns the texts that the author gave a step, ready to be rendered. `say` is empty if there is none. */
export function authoredTexts({ chapter, title, say, verbatim }: SceneStep): StepTexts {
  const shown = (text: LocalizedText): LocalizedText => (verbatim ? asWritten(text) : text);
  const heading = title === null ? chapter && asWritten(chapter) : shown(title);
  return { title: heading ?? null, say: shown(say ?? '') };
}

/** Returns the texts of a step that has no `say`, and shows Loom's own headline instead. */
export function narratedTexts(step: SceneStep, { what, then }: Wording): StepTexts {
  const { title } = authoredTexts(step);
  return title === null && then !== null
    ? { title: asWritten(what), say: asWritten(then) }
    : { title, say: asWritten(paragraph([what, then])) };
}

const PLACEHOLDER = /\{\{\s*(\$[A-Za-z]\w*)\s*\}\}/g;

/** Matches a placeholder, or a character that `asWritten` has protected. No author can write the second form. */
const INSERTION = new RegExp(`${PLACEHOLDER.source}|\\{\\{'(.)'\\}\\}`, 'g');

/** Returns a text that renders as these very characters, in each of its languages. */
export function asWritten(text: LocalizedText): LocalizedText {
  const protect = (words: string): string => words.replace(/[{}\]]/g, "{{'$&'}}");
  if (typeof text === 'string') return protect(text);
  return Object.fromEntries(Object.entries(text).map(([code, words]) => [code, protect(words)]));
}

/** Whether rendering would change or refuse this text. */
export const hasMarkup = (text: string): boolean => /\{\{|\}\}/.test(text) || MARK.test(text);

/** Returns the variable names in a text's `{{$name}}` placeholders. */
export const boundNames = (text: string): string[] =>
  [...text.matchAll(PLACEHOLDER)].map(([, name = '']) => name);

/** Returns the text's placeholder syntax error, or null. */
export function textProblem(text: string): string | null {
  const rest = text.replace(PLACEHOLDER, '');
  return rest.includes('{{') || rest.includes('}}')
    ? t("Put one bound name between '{{' and '}}', such as '{{$term}}'.")
    : null;
}

/** The maximum length of one value in a sentence. */
const LONGEST = 200;

/** Matches a highlight link such as `[the entry](entry:7)`. Only known kinds match, so other brackets remain plain text. */
const MARK =
  /\[([^[\]]+)\]\((pd\d?|(?:store|timer|log|client|region|link|entry|message|key|lock|txn|term|mark):[^()\s]+)\)/;

/** A span of text. `ref` names the item in the picture that it is styled to match, if any. */
export interface SceneTextSpan {
  readonly text: string;
  readonly ref: string | null;
}

/** Splits an unrendered text into plain spans and highlight links. */
export function textSpansOf(text: string): SceneTextSpan[] {
  // `split` keeps the captured groups, so the pieces repeat in threes: plain text, a link's text, and the link's ref.
  const pieces = text.split(MARK);
  return pieces.flatMap((piece, i) => {
    if (i % 3 === 2 || piece === '') return [];
    return { text: piece, ref: i % 3 === 1 ? (pieces[i + 1] ?? null) : null };
  });
}

/** Splits a text into spans and fills in its bound values. */
export const markedText = (text: string, bound: Readonly<Record<string, Value>>): SceneTextSpan[] =>
  textSpansOf(text).map(({ text: words, ref }) => ({
    text: withValues(words, bound),
    ref: ref && plainText(ref, bound),
  }));

/** Renders a text as a plain string, filling in its placeholders and removing its highlight links. */
export const renderSceneText = (text: string, bound: Readonly<Record<string, Value>>): string =>
  markedText(text, bound)
    .map((span) => span.text)
    .join('');

/** Fills in a text's placeholders, formatting node names and numbers as the UI does. */
const withValues = (text: string, bound: Readonly<Record<string, Value>>): string =>
  text.replace(
    INSERTION,
    (_, name: string, character?: string) =>
      character ?? clipped(formatValue(bound[name] ?? null), LONGEST),
  );

/** Fills in bound values without formatting them, for use in references and console lines. */
export const plainText = (text: string, bound: Readonly<Record<string, Value>>): string =>
  text.replace(PLACEHOLDER, (_, name: string) => {
    const value = bound[name] ?? null;
    return typeof value === 'string' || typeof value === 'number' ? `${value}` : '';
  });

function formatValue(value: Value): string {
  if (value === null) return t('nothing');
  if (typeof value === 'string')
    return parseNodeId(value) === null ? escapeControls(value) : nodeName(value);
  if (typeof value === 'number')
    return Number.isSafeInteger(value)
      ? formatInteger(value)
      : `${Math.round(value * 1000) / 1000}`;
  if (typeof value === 'boolean') return yesOrNo(value);
  if (Array.isArray(value)) return listed(value.map(formatValue));
  return t('an object');
}

/** Formats a number with thousands separators, unless it is below 10,000 and so may be an id. */
const formatInteger = (value: number): string =>
  Math.abs(value) < 10_000 ? `${value}` : commas(value);
