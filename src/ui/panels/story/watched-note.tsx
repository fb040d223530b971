// Describes a run that was opened from a chart, with buttons to ask about its outcome.

import { useEffect, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { askWhy } from '../../actions/open-why.ts';
import { openOdds } from '../../actions/open-odds.ts';
import { Button } from '../../components/button.tsx';
import { CloseButton } from '../../components/close-button.tsx';
import { isPhoneNow } from '../../components/use-size.ts';
import { unbroken } from '../../drawing/words.ts';
import { useLive } from '../../state/cluster/live.ts';
import type { RunNote } from '../../state/lesson/scene-store.ts';
import { closeSide } from '../../state/selection/panels.ts';

export function WatchedNote({ note }: { readonly note: RunNote }): ReactNode {
  const live = useLive();
  const { title, text, subject, outcome, close } = note;
  useCloseOnPlay();
  return (
    <section className="watched-note" aria-label={t('This run')}>
      <h2 className="small-heading">{unbroken(title)}</h2>
      <CloseButton closes={t('Close the note about this run')} onClose={close} />
      <p className="job-note">{unbroken(text)}</p>
      {subject !== null && (
        <div>
          <Button look="small" onClick={() => askWhy(live, subject)}>
            {t('Why?')}
          </Button>
          {outcome !== null && (
            <Button look="small" icon="target" onClick={() => openOdds(live.session, outcome)}>
              {t('When was it decided?')}
            </Button>
          )}
        </div>
      )}
    </section>
  );
}

/** Closes the bottom sheet on a phone when playback starts, because the note hides the headline and half of the diagram. */
function useCloseOnPlay(): void {
  const { source } = useLive();
  useEffect(() => {
    let wasReplaying = source.looking?.replaying === true;
    return source.subscribe(() => {
      const isReplaying = source.looking?.replaying === true;
      if (isReplaying && !wasReplaying && isPhoneNow()) closeSide('now');
      wasReplaying = isReplaying;
    });
  }, [source]);
}
