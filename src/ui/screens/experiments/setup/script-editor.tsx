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
  readonly problem: EditorProblem | undefined;
  readonly onChange: (text: string) => void;
  readonly onRun: () => void;
}

export function ScriptEditor({ text, problem, onChange, onRun }: ScriptEditorProps): ReactNode {
  const container = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const initialText = useEffectEvent(() => text);
  const changed = useEffectEvent(onChange);
  const run = useEffectEvent(onRun);
  useEffect(() => {
    if (container.current === null) return undefined;
    const editor = newYamlEditor(container.current, initialText(), {
      label: t('Script'),
      changed: (now) => changed(now),
      play: () => run(),
    });
    view.current = editor;
    return () => editor.destroy();
  }, []);
  useEffect(() => {
    if (view.current !== null) showProblems(view.current, problem === undefined ? [] : [problem]);
  }, [problem]);
  return <div ref={container} className="setup-script" />;
}
