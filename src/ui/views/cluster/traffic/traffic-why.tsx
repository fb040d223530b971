// Makes a figure of the traffic a button that asks where the time goes. Where Why cannot open, it stays plain text.

import type { ComponentProps, ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { useRoute } from '../../../navigation/navigate.ts';
import { useLive } from '../../../state/cluster/live.ts';
import { useScene } from '../../../state/lesson/scene-store.ts';
import { useIsFixed } from '../parts/row-name.tsx';

/** Present has no panel for Why, but a challenge keeps its own screen there. */
function useHasWhy(): boolean {
  const isPresent = useRoute(({ present }) => present === true);
  const isChallenge = useScene(({ scene }) => Boolean(scene?.challenge));
  return !useIsFixed() && (!isPresent || isChallenge);
}

interface Props extends Pick<ComponentProps<'span'>, 'style' | 'tabIndex' | 'title' | 'children'> {
  readonly className: string;
  /** The figure in words, which begin the button's name. */
  readonly says: string;
  readonly isPlain?: boolean;
}

export function TrafficWhy({ className, says, isPlain, tabIndex, ...shared }: Props): ReactNode {
  const live = useLive();
  if (!useHasWhy() || isPlain) return <span className={className} {...shared} />;
  // An embed has no Why, so this file must not load it.
  const ask = async (): Promise<void> =>
    (await import('../../../actions/open-why.ts')).askWhy(live, { type: 'traffic' });
  return (
    <button
      type="button"
      className={`${className} traffic-why`}
      title={t('Where does the time go?')}
      aria-label={t('{figure}: where does the time go?', { figure: says })}
      tabIndex={tabIndex}
      onClick={() => void ask()}
      {...shared}
    />
  );
}
