// Turns a traffic statistic into a button that opens the “Why?” panel on latency. Without that panel, it is plain text.

import type { ComponentProps, ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { useRoute } from '../../../navigation/navigate.ts';
import { isEmbedScreen } from '../../../navigation/opening-query.ts';
import { useLive } from '../../../state/cluster/live.ts';
import { useScene } from '../../../state/lesson/scene-store.ts';
import { useDetached } from '../../../state/selection/detached.ts';

/** Checks whether the “Why?” panel is available. Presentation mode has it only in challenges, which keep their usual screen. */
function useHasWhy(): boolean {
  const isPresent = useRoute(({ present }) => present === true);
  const isChallenge = useScene(({ scene }) => Boolean(scene?.challenge));
  return useDetached() === null && !isEmbedScreen() && (!isPresent || isChallenge);
}

interface Props extends Pick<ComponentProps<'span'>, 'style' | 'tabIndex' | 'title' | 'children'> {
  readonly className: string;
  /** The statistic as text, used as the start of the button's accessible name. */
  readonly text: string;
  readonly isPlain?: boolean;
}

export function TrafficWhy({ className, text, isPlain, tabIndex, ...shared }: Props): ReactNode {
  const live = useLive();
  if (!useHasWhy() || isPlain) return <span className={className} {...shared} />;
  // Import this lazily, so that embeds, which have no “Why?” panel, never load it.
  const ask = async (): Promise<void> =>
    (await import('../../../actions/open-why.ts')).askWhy(live, { type: 'traffic' });
  return (
    <button
      type="button"
      className={`${className} traffic-why`}
      title={t('Where does the time go?')}
      aria-label={t('{figure}: where does the time go?', { figure: text })}
      tabIndex={tabIndex}
      onClick={() => void ask()}
      {...shared}
    />
  );
}
