// A step's schedule in a handout, as a textbook writes it.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { exampleNamed } from '../../../schedules/examples.ts';
import { MODE_TITLES } from '../../../schedules/pictures/grid-words.ts';
import { TextBoxes } from '../../drawing/text-boxes.tsx';
import type { TextProps } from '../../drawing/view-props.ts';

export function ScheduleViewText({ question: { schedule } }: TextProps): ReactNode {
  if (schedule === undefined) return null;
  const text = exampleNamed(schedule.text)?.text ?? schedule.text;
  return <TextBoxes boxes={[[t('Schedule'), MODE_TITLES[schedule.mode](), [text]]]} />;
}
