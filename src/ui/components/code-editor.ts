// The CodeMirror extensions that all of Loom's editors share: undo, standard keys, completion, and Mod-Enter to run.

import { autocompletion, completionKeymap, type CompletionSource } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { Prec, type Extension } from '@codemirror/state';
import { EditorView, keymap, tooltips } from '@codemirror/view';

export const editorBasics = (
  complete: CompletionSource,
  onChange: (text: string) => void,
  onRun: () => void,
): Extension => [
  Prec.highest(keymap.of([{ key: 'Mod-Enter', run: () => (onRun(), true) }])),
  keymap.of([...completionKeymap, ...defaultKeymap, ...historyKeymap]),
  history(),
  EditorView.lineWrapping,
  tooltips({ parent: document.body }),
  autocompletion({
    override: [complete],
    icons: false,
    optionClass: () => 'console-option',
    tooltipClass: () => 'console-options',
  }),
  EditorView.updateListener.of((update) => {
    if (update.docChanged) onChange(update.state.doc.toString());
  }),
];
