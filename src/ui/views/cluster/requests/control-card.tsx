// Draws the card of the Requests control. The card keeps the control's place while its code loads.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import type { Demand } from '../../../../projections/pictures/cluster/demand.ts';
import { lazily } from '../../../components/lazy-component.ts';
import { Loading } from '../../../components/loading.tsx';
import type { Box } from '../../../drawing/geometry.ts';
import { CONTROL } from '../grid/control-strip.ts';
import { styleOf } from '../parts/place.ts';

const RequestsControl = lazily(() => import('./requests-control.tsx'), 'RequestsControl');

interface Props {
  readonly box: Box;
  readonly steers: Demand['type'];
}

export const ControlCard = ({ box, steers }: Props): ReactNode => (
  <div className="requests-card" style={styleOf(box)} role="group" aria-label={t('Requests')}>
    <Loading whileLoading={<strong>{t('Requests')}</strong>}>
      <RequestsControl steers={steers} isButton={box.width <= CONTROL.button} />
    </Loading>
  </div>
);
