// Renders the bar at the bottom of the screen, with the playback controls and the timeline.

import { t } from '../../../language/translate.ts';
import { Curves } from './curve-strip.tsx';
import { Loading } from '../../components/loading.tsx';
import { typeScale, useSize } from '../../components/use-size.ts';
import { TimelineView } from './timeline-view.tsx';
import { Transport } from './transport.tsx';
import { useHasCurves } from './use-curves.ts';

export function TimeControls({ phone }: { readonly phone: boolean }) {
  const [ref, size] = useSize<HTMLDivElement>();
  const hasCurves = useHasCurves();
  const Timeline = hasCurves ? Curves : TimelineView;
  return (
    <section className="deck" aria-label={t('Time')} data-curves={hasCurves || undefined}>
      <Transport />
      <div className="deck-timeline" ref={ref}>
        {size !== null && size.width > 0 && (
          <Loading isSmall>
            <Timeline
              width={size.width / typeScale()}
              height={size.height / typeScale()}
              phone={phone}
            />
          </Loading>
        )}
      </div>
    </section>
  );
}
