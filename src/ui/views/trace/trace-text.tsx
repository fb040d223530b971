// A trace's text form: its top rows with their times. The totals are left out, because they might answer the question.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { traceLines } from '../../../projections/topics/trace/trace-text.ts';
import { TextBoxes } from '../../drawing/text-boxes.tsx';
import type { TextProps } from '../../drawing/view-props.ts';

export function TraceText({ question: { trace } }: TextProps): ReactNode {
  if (trace === null) return <TextBoxes boxes={[[t('Trace'), t('empty'), []]]} />;
  // A single call says nothing until it is unfolded.
  const [only, ...others] = trace.spans;
  const top = only?.children.length && others.length === 0 ? only.children : trace.spans;
  const spans = top.map((span) => ({ ...span, children: [] }));
  return <TextBoxes boxes={[[trace.title, '', traceLines({ ...trace, spans })]]} />;
}
