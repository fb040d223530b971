// The CodeMirror editor for a student's rule. It highlights and completes fact names, and underlines errors.

import { acceptCompletion, type CompletionContext } from '@codemirror/autocomplete';
import { EditorState } from '@codemirror/state';
import { Decoration, EditorView, keymap, placeholder } from '@codemirror/view';
import { LONGEST_RULE } from '../../../base/flat-rule.ts';
import { checkAnswer, type Exercise } from '../../../exercises/exercise.ts';
import { t } from '../../../language/translate.ts';
import { editorBasics } from '../../components/code-editor.ts';

export const PROMPT_ID = 'rule-prompt';
export const MISTAKE_ID = 'rule-mistake';

interface RuleEditorOptions {
  readonly changed: (text: string) => void;
  readonly test: () => void;
}

const FACT = Decoration.mark({ class: 'rule-fact' });
const ERROR = Decoration.mark({ class: 'rule-wrong' });

const marks = (exercise: Exercise) =>
  EditorView.decorations.compute(['doc'], ({ doc }) => {
    const text = doc.toString();
    const found = [...text.slice(0, LONGEST_RULE).matchAll(/[A-Za-z_$][\w$]*/g)]
      .filter(([word]) => exercise.facts.some(({ name }) => name === word))
      .map(({ 0: word, index }) => FACT.range(index, index + word.length));
    const checked = checkAnswer(exercise, text);
    if (!checked.ok && text.trim() !== '') {
      // Underline at least one character, even if the error is at the very end of the text.
      const to = Math.min(text.length, Math.max(checked.problem.to, checked.problem.from + 1));
      found.push(ERROR.range(Math.min(checked.problem.from, to - 1), to));
    }
    return Decoration.set(found, true);
  });

const completions = (exercise: Exercise) => (context: CompletionContext) => {
  const word = context.matchBefore(/[A-Za-z_]\w*/);
  const options = [
    ...exercise.facts.map(({ name, about }) => ({ label: name, detail: about, boost: 1 })),
    ...['true', 'false', 'null'].map((label) => ({ label })),
  ];
  const isComplete = options.some(({ label }) => label === word?.text);
  if ((word === null || isComplete) && !context.explicit) return null;
  return { from: word?.from ?? context.pos, options };
};

export function newRuleEditor(
  parent: HTMLElement,
  exercise: Exercise,
  text: string,
  { changed, test }: RuleEditorOptions,
): EditorView {
  const extensions = [
    // Without an open completion list, Tab moves focus out of the editor as usual.
    keymap.of([{ key: 'Tab', run: acceptCompletion }]),
    editorBasics(completions(exercise), changed, test),
    marks(exercise),
    placeholder(t('Type a rule, or click a fact')),
    EditorView.contentAttributes.of({
      'aria-labelledby': PROMPT_ID,
      'aria-describedby': MISTAKE_ID,
      tabindex: '0',
    }),
  ];
  const selection = { anchor: text.length };
  return new EditorView({
    parent,
    state: EditorState.create({ doc: text, selection, extensions }),
  });
}

/** Inserts a fact or operator at the cursor, with a leading space where needed. */
export function insertWord(view: EditorView, word: string): void {
  const { from } = view.state.selection.main;
  const isTight = from === 0 || word === ')' || /[\s(!]/.test(view.state.sliceDoc(from - 1, from));
  view.dispatch(view.state.replaceSelection(isTight ? word : ` ${word}`), { scrollIntoView: true });
  view.focus();
}

/** Replaces the text as an edit that can be undone. */
export function replaceText(view: EditorView, text: string): void {
  if (view.state.doc.toString() === text) return;
  view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } });
}
