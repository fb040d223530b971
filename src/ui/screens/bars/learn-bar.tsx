// Renders the top bar of the first screen, lessons, rule exercises, assignments and the teachers' pages.

import { type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { deferred } from '../../components/deferred.ts';
import { lazily } from '../../components/lazy-component.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { openHelp, useRoute } from '../../navigation/navigate.ts';
import { startPresenting } from '../../actions/lesson/presentation.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { useOpenTask } from '../../state/lesson/task-store.ts';
import { LanguageButton } from '../../panels/top-bar/language-button.tsx';
import { ThemeButton } from '../../panels/top-bar/theme-button.tsx';
import type { NavLink } from '../../actions/lesson/exit-links.ts';
import { Brand } from '../first-visit/opening-parts.tsx';
import { Loading } from '../../components/loading.tsx';
import { TopButton } from '../../components/top-button.tsx';

const ShareButton = deferred(() => import('../../panels/share/share-button.tsx'), 'ShareButton');

const MoreMenu = lazily(() => import('../../panels/top-bar/appearance-menu.tsx'), 'AppearanceMenu');

interface Props {
  /** The back link, or null on a page without one. Screens that show the user's own cluster omit this prop. */
  readonly back?: NavLink | null;
  /** Shown before the title, as in “Stop 2”. A task shows its number instead. */
  readonly group?: string | undefined;
  readonly title?: string;
  /** Whether to offer the Share and Present buttons. */
  readonly share?: boolean;
  /** On a phone, combines the language and theme buttons into one menu. A title has the same effect. */
  readonly isCrowded?: boolean;
  readonly children?: ReactNode;
}

export function LearnBar(props: Props) {
  const { back, group, title, share = false, isCrowded = false, children } = props;
  const isChallenge = useScene(({ scene }) => Boolean(scene?.challenge));
  const { phone } = useScreenKind();
  const number = useOpenTask((task) => task?.number);
  const prefix = number === undefined ? group : t('Task {number}', { number });
  // Omit “Present” in the editor, which has its own button.
  const isEditor = useRoute(({ screen }) => screen === 'editor');
  return (
    <header className="top-bar learn-bar" data-phone={phone || undefined}>
      <div className="top-left">
        {!(phone && back) && (
          <Brand hasTagline={back === undefined && title === undefined && !phone} />
        )}
        {back && !phone && <span className="top-line" aria-hidden="true" />}
        {back && (
          <button type="button" className="learn-back" onClick={back.go}>
            <Icon name="left" />
            <span className={phone ? 'unseen' : undefined}>{back.words}</span>
          </button>
        )}
      </div>
      <div className="learn-title ellipsis">
        {prefix !== undefined && <span>{prefix} · </span>}
        {title !== undefined && <strong>{title}</strong>}
      </div>
      <div className="top-right">
        {children}
        {!phone && !isChallenge && !isEditor && share && (
          <Button look="plain" icon="stage" onClick={startPresenting}>
            {t('Present')}
          </Button>
        )}
        {share && <ShareButton />}
        {phone && (isCrowded || title !== undefined) ? (
          <Loading isSmall>
            <MoreMenu />
          </Loading>
        ) : (
          <>
            <LanguageButton />
            <ThemeButton />
          </>
        )}
        <TopButton icon="help" words={t('Help')} onClick={() => openHelp()} />
      </div>
    </header>
  );
}
