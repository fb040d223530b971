// The CodeMirror YAML editor for lessons and experiments. It offers completions and shows each error below its line.

import type { CompletionContext } from '@codemirror/autocomplete';
import { EditorState, StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, lineNumbers, WidgetType } from '@codemirror/view';
import type { Completions } from '../../lab/console/completions.ts';
import { t } from '../../language/translate.ts';
import { editorBasics } from './code-editor.ts';

interface EditorOptions {
  /** The editor's accessible name. */
  readonly label: string;
  complete?(text: string, cursor: number): Completions;
  changed(text: string): void;
  /** Called on Mod-Enter. */
  play(): void;
}

/** An error or warning, with its 1-based line number. */
export interface EditorProblem {
  readonly line: number;
  readonly message: string;
  /** A warning does not prevent the lesson from playing. */
  readonly isWarning?: boolean;
}

const setProblems = StateEffect.define<readonly EditorProblem[]>();

class Message extends WidgetType {
  readonly #text: string;

  constructor(text: string) {
    super();
    this.#text = text;
  }

  override eq(other: Message): boolean {
    return other.#text === this.#text;
  }

  override toDOM(): HTMLElement {
    const element = document.createElement('div');
    element.className = 'editor-message';
    element.textContent = this.#text;
    return element;
  }
}

const problemField = StateField.define({
  create: () => Decoration.none,
  update(marks, { effects, changes, state }) {
    const effect = effects.findLast((each) => each.is(setProblems));
    if (effect === undefined) return marks.map(changes);
    const all = effect.value.flatMap(({ line: number, message, isWarning }) => {
      const line = state.doc.line(Math.min(Math.max(1, number), state.doc.lines));
      const widget = new Message(
        isWarning === true ? t('Warning: {message}', { message }) : message,
      );
      return [
        Decoration.line({ class: 'editor-wrong' }).range(line.from),
        Decoration.widget({ widget, block: true, side: 1 }).range(line.to),
      ];
    });
    return Decoration.set(all, true);
  },
  provide: (field) => EditorView.decorations.from(field),
});

const completionSource = (config: EditorOptions) => (context: CompletionContext) => {
  const { state, pos, explicit } = context;
  if (config.complete === undefined) return null;
  const { from, to, options } = config.complete(state.doc.toString(), pos);
  if (options.length === 0 || (from === to && !explicit)) return null;
  return {
    from,
    to,
    filter: false,
    options: options.map(({ text, means }) => ({ label: text, detail: means })),
  };
};

/** Overrides CodeMirror's colors in a theme, because its unlayered defaults would beat our layered style sheet. */
const COLORS = EditorView.theme({
  '.cm-gutters': { border: '0', backgroundColor: 'var(--raised)', color: 'var(--muted)' },
  '.cm-content': { caretColor: 'var(--ink)' },
});

export function newYamlEditor(
  parent: HTMLElement,
  text: string,
  config: EditorOptions,
): EditorView {
  const extensions = [
    // Tab is left unbound, so that it moves focus out of the editor as usual.
    editorBasics(
      completionSource(config),
      (typed) => config.changed(typed),
      () => config.play(),
    ),
    lineNumbers(),
    COLORS,
    problemField,
    EditorView.editorAttributes.of({ class: 'yaml-editor' }),
    EditorView.contentAttributes.of({
      'aria-label': config.label,
      spellcheck: 'false',
      tabindex: '0',
    }),
  ];
  return new EditorView({ parent, state: EditorState.create({ doc: text, extensions }) });
}

export const showProblems = (view: EditorView, problems: readonly EditorProblem[]): void =>
  view.dispatch({ effects: setProblems.of(problems) });
