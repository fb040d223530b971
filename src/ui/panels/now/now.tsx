// Now: the most important fact about the cluster, what is worth trying, and the last three things that happened.

import { useLayoutEffect, useRef, useState } from 'react';
import { t } from '../../../language/translate.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { WholeLines } from '../../components/whole-lines.tsx';
import { Phrased } from '../../components/phrased.tsx';
import { unbroken } from '../../drawing/words.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { useView } from '../../state/view/use-view.ts';
import { ActivityLines } from '../what-happened/activity-list.tsx';
import { MergePart } from '../regions/merge-part.tsx';
import { Attention, SplitPart } from '../regions/region-parts.tsx';
import { SixActions, Suggestion } from './suggestions.tsx';
import { useNarration } from '../../state/view/use-narration.ts';
import { useViewBody } from './view-now.tsx';
import { WatchedNote } from './watched-note.tsx';

export function Now() {
  const { what, then, aside } = useNarration();
  const { phone } = useScreenKind();
  const [isHeld, setHeld] = useState(false);
  const { body, isWhole } = useViewBody(then);
  const note = useScene(({ watched }) => watched?.note ?? null);
  return (
    <section className="job now" aria-label={t('Now')} data-whole={isWhole || undefined}>
      <WholeLines className="job-body">
        {note !== null && <WatchedNote note={note} />}
        <p className="job-label">{t('Now')}</p>
        <Words what={what} then={then} isHeld={isHeld} />
        {!isWhole && note === null && (
          <div
            className="now-suggestions"
            onPointerEnter={({ pointerType }) => setHeld(pointerType === 'mouse')}
            onPointerLeave={() => setHeld(false)}
          >
            <Suggestion />
          </div>
        )}
        {aside !== null && <p className="job-note now-aside">{unbroken(aside)}</p>}
        {useView() === 'weave' && !isWhole && <RegionNews />}
        {body}
        {!isWhole && (
          <section className="now-happened" aria-label={t('What happened')}>
            <h3 className="job-label">{t('What happened')}</h3>
            <ActivityLines most={3} />
          </section>
        )}
      </WholeLines>
      {!phone && <SixActions />}
    </section>
  );
}

interface WordsProps {
  readonly what: string;
  readonly then: string | null;
  /** The pointer is on a button below, so the words keep their height. */
  readonly isHeld: boolean;
}

/** Longer words are set smaller while their height is held. The last size keeps the smallest type at 12 px. */
const SIZES = [1, 0.93, 0.86, 0.8];

function Words({ what, then, isHeld }: WordsProps) {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const box = ref.current;
    if (box === null || !isHeld) return undefined;
    box.style.height = `${box.offsetHeight}px`;
    return () => box.removeAttribute('style');
  }, [isHeld]);
  useLayoutEffect(() => {
    const box = ref.current;
    if (box === null || !isHeld) return;
    for (const size of SIZES) {
      box.style.setProperty('--fit', String(size));
      if (box.scrollHeight <= box.clientHeight) return;
    }
  });
  return (
    <div className="now-words" ref={ref}>
      <h2 className="job-headline">
        <Phrased text={unbroken(what)} />
      </h2>
      {then !== null && <p className="job-text">{unbroken(then)}</p>}
    </div>
  );
}

/** What the picture of all Regions has no room to say. */
function RegionNews() {
  const focus = useViewer(({ region }) => region);
  return (
    <>
      <Attention />
      <SplitPart focus={focus} />
      <MergePart focus={focus} />
    </>
  );
}
