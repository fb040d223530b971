// Prints a trace's top-level rows and their times in a handout. It omits the totals, which might answer the question.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { traceLines } from '../../../projections/topics/trace/trace-text.ts';
import { TextBoxes } from '../../drawing/text-boxes.tsx';
import type { TextProps } from '../../drawing/view-props.ts';

export function TraceText({ question: { trace } }: TextProps): ReactNode {
  if (trace === null) return <TextBoxes boxes={[[t('Trace'), t('empty'), []]]} />;
  // If the trace has a single root span, print its children instead, because the root alone is not informative.
  const [only, ...others] = trace.spans;
  const top = only?.children.length && others.length === 0 ? only.children : trace.spans;
  const spans = top.map((span) => ({ ...span, children: [] }));
  return <TextBoxes boxes={[[trace.title, '', traceLines({ ...trace, spans })]]} />;
}
