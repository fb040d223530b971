// Prints the table of steps in a handout. The verdict is omitted, because it might answer the question.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { stepsTable } from '../../../projections/pictures/steps/steps-table.ts';
import { rowLines, stackText } from '../../../projections/pictures/steps/steps-text.ts';
import { LINES_MAX, TextBoxes } from '../../drawing/text-boxes.tsx';
import type { TextProps } from '../../drawing/view-props.ts';

export function StepsText({ question: { world } }: TextProps): ReactNode {
  const table = stepsTable(world, world.at);
  return (
    <TextBoxes
      boxes={[
        [t('Steps'), '', rowLines(table).slice(-LINES_MAX)],
        [t('Keys'), '', table.stacks.map(stackText)],
      ]}
    />
  );
}
