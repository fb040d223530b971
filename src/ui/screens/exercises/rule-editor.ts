// The editor of a rule: its facts are colored and completed, and a mistake is underlined.

import {
  acceptCompletion,
  autocompletion,
  completionKeymap,
  type CompletionContext,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { EditorState, Prec } from '@codemirror/state';
import { Decoration, EditorView, keymap, placeholder, tooltips } from '@codemirror/view';
import { LONGEST_RULE } from '../../../base/flat-rule.ts';
import { checkAnswer, type Exercise } from '../../../exercises/exercise.ts';
import { t } from '../../../language/translate.ts';

export const PROMPT_ID = 'rule-prompt';
export const MISTAKE_ID = 'rule-mistake';

export interface EditorWishes {
  changed(text: string): void;
  test(): void;
}

const FACT = Decoration.mark({ class: 'rule-fact' });
const WRONG = Decoration.mark({ class: 'rule-wrong' });

const marks = (exercise: Exercise) =>
  EditorView.decorations.compute(['doc'], ({ doc }) => {
    const text = doc.toString();
    const found = [...text.slice(0, LONGEST_RULE).matchAll(/[A-Za-z_$][\w$]*/g)]
      .filter(([word]) => exercise.facts.some(({ name }) => name === word))
      .map(({ 0: word, index }) => FACT.range(index, index + word.length));
    const checked = checkAnswer(exercise, text);
    if (!checked.ok && text.trim() !== '') {
      // A mistake at the end of the text has no characters of its own.
      const to = Math.min(text.length, Math.max(checked.problem.to, checked.problem.from + 1));
      found.push(WRONG.range(Math.min(checked.problem.from, to - 1), to));
    }
    return Decoration.set(found, true);
  });

const completions = (exercise: Exercise) => (context: CompletionContext) => {
  const word = context.matchBefore(/[A-Za-z_]\w*/);
  const options = [
    ...exercise.facts.map(({ name, about }) => ({ label: name, detail: about, boost: 1 })),
    ...['true', 'false', 'null'].map((label) => ({ label })),
  ];
  const isWhole = options.some(({ label }) => label === word?.text);
  if ((word === null || isWhole) && !context.explicit) return null;
  return { from: word?.from ?? context.pos, options };
};

export function newRuleEditor(
  parent: HTMLElement,
  exercise: Exercise,
  text: string,
  wishes: EditorWishes,
): EditorView {
  const extensions = [
    Prec.highest(
      keymap.of([
        { key: 'Mod-Enter', run: () => (wishes.test(), true) },
        // Without an open list, Tab leaves the editor, as everywhere.
        { key: 'Tab', run: acceptCompletion },
      ]),
    ),
    keymap.of([...completionKeymap, ...defaultKeymap, ...historyKeymap]),
    history(),
    marks(exercise),
    EditorView.lineWrapping,
    placeholder(t('Type a rule, or click a fact')),
    tooltips({ parent: document.body }),
    autocompletion({
      override: [completions(exercise)],
      icons: false,
      optionClass: () => 'console-option',
      tooltipClass: () => 'console-options',
    }),
    EditorView.updateListener.of((update) => {
      if (update.docChanged) wishes.changed(update.state.doc.toString());
    }),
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

/** Types a fact or a sign at the cursor, with a space before it where one belongs. */
export function insertWord(view: EditorView, word: string): void {
  const { from } = view.state.selection.main;
  const isTight = from === 0 || word === ')' || /[\s(!]/.test(view.state.sliceDoc(from - 1, from));
  view.dispatch(view.state.replaceSelection(isTight ? word : ` ${word}`), { scrollIntoView: true });
  view.focus();
}

/** Undo brings the old text back. */
export function replaceText(view: EditorView, text: string): void {
  if (view.state.doc.toString() === text) return;
  view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } });
}
