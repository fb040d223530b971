// Edits an experiment's whole file as YAML, and shows any error right below its line.

import type { EditorView } from '@codemirror/view';
import { useEffect, useEffectEvent, useRef, type ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import {
  newYamlEditor,
  showProblems,
  type EditorProblem,
} from '../../../components/yaml-editor.ts';

interface ScriptEditorProps {
  readonly text: string;
  /** The error to show in the editor, if any. */
  readonly wrong: EditorProblem | undefined;
  readonly onChange: (text: string) => void;
  readonly onRun: () => void;
}

export function ScriptEditor({ text, wrong, onChange, onRun }: ScriptEditorProps): ReactNode {
  const place = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const firstText = useEffectEvent(() => text);
  const changed = useEffectEvent(onChange);
  const run = useEffectEvent(onRun);
  useEffect(() => {
    if (place.current === null) return undefined;
    const editor = newYamlEditor(place.current, firstText(), {
      label: t('Script'),
      changed: (now) => changed(now),
      play: () => run(),
    });
    view.current = editor;
    return () => editor.destroy();
  }, []);
  useEffect(() => {
    if (view.current !== null) showProblems(view.current, wrong === undefined ? [] : [wrong]);
  }, [wrong]);
  return <div ref={place} className="setup-script" />;
}
