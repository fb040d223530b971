// The deck at the bottom of the screen: the controls of time, and the timeline beside them.

import { t } from '../../../language/translate.ts';
import { typeScale, useSize } from '../../components/use-size.ts';
import { TimelineView } from './timeline-view.tsx';
import { Transport } from './transport.tsx';

export function TimeControls({ phone }: { readonly phone: boolean }) {
  const [ref, size] = useSize<HTMLDivElement>();
  return (
    <section className="deck" aria-label={t('Time')}>
      <Transport />
      <div className="deck-timeline" ref={ref}>
        {size !== null && size.width > 0 && (
          <TimelineView
            width={size.width / typeScale()}
            height={size.height / typeScale()}
            phone={phone}
          />
        )}
      </div>
    </section>
  );
}
