// The deck at the bottom of the screen: transport above, the timeline below.

import { typeScale, useSize } from '../../kit/use-size.ts';
import { TimelineView } from './timeline-view.tsx';
import { Clock, Transport } from './transport.tsx';

export function TimelineDeck({ phone }: { phone: boolean }) {
  const [ref, size] = useSize<HTMLDivElement>();
  return (
    <section className="deck" aria-label="Time">
      <div className="deck-head">
        <Transport short={phone} />
        <Clock short={phone} />
      </div>
      <div className="deck-timeline" ref={ref}>
        {size !== null && (
          <TimelineView
            width={size.width / typeScale()}
            height={size.height / typeScale()}
            labelled={!phone}
          />
        )}
      </div>
    </section>
  );
}
