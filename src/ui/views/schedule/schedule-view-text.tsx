// Prints a lesson step's schedule in a handout, in textbook notation.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { notationOf } from '../../../scenes/step-schedule.ts';
import { MODE_TITLES } from '../../../schedules/pictures/grid-words.ts';
import { TextBoxes } from '../../drawing/text-boxes.tsx';
import type { TextProps } from '../../drawing/view-props.ts';

export function ScheduleViewText({ question: { schedule } }: TextProps): ReactNode {
  if (schedule === undefined) return null;
  return (
    <TextBoxes boxes={[[t('Schedule'), MODE_TITLES[schedule.mode](), [notationOf(schedule)]]]} />
  );
}
