// The bar above a lesson, the list of lessons, and the plain cluster.

import type { ReactNode } from 'react';
import { Button } from '../../kit/button.tsx';
import { Icon, Logo } from '../../kit/icon.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import { openHelp, openList, useRoute } from '../../navigation/navigate.ts';
import { beginTalk } from '../../player/talk.ts';
import { useScene } from '../../world/scene-store.ts';
import { ShareButton } from '../../controls/share.tsx';
import { ThemeButton } from '../../controls/theme-button.tsx';

interface Props {
  /** Null: there is nowhere to go back to. */
  readonly back?: string | null;
  readonly onBack?: () => void;
  /** Of a lesson, before its title. */
  readonly group?: string | undefined;
  readonly title?: string;
  readonly share?: boolean;
  readonly children?: ReactNode;
}

export function LearnBar({ back, onBack, group, title, share = false, children }: Props) {
  const challenge = useScene(({ scene }) => Boolean(scene?.challenge));
  const homework = useRoute(({ screen }) => screen === 'task');
  const { phone } = useScreenKind();
  return (
    <header className="top-bar learn-bar">
      <div className="top-left">
        <Logo />
        <span className="top-name">Loom</span>
        {back === undefined && title === undefined && (
          <span className="learn-about">a TiKV cluster in your browser</span>
        )}
        {typeof back === 'string' && (
          <>
            <span className="top-line" aria-hidden="true" />
            <button type="button" className="learn-back" onClick={onBack}>
              <Icon name="left" />
              {homework && back === 'Lessons' ? 'Assignment' : back}
            </button>
          </>
        )}
      </div>
      <div className="learn-title ellipsis">
        {group !== undefined && !phone && <span>{group} · </span>}
        {title !== undefined && <strong>{title}</strong>}
      </div>
      <div className="top-right">
        {children}
        {!phone && !challenge && (share || back === undefined) && (
          <Button look="plain" icon="stage" onClick={beginTalk}>
            Present
          </Button>
        )}
        {share && <ShareButton />}
        <ThemeButton />
        <Button look="plain" icon="help" onClick={() => openHelp()}>
          Help
        </Button>
      </div>
    </header>
  );
}

/** The bar of a page for teachers. */
export const TeachBar = ({ title }: { readonly title: string }) => (
  <LearnBar back="Lessons" onBack={openList} group="For teachers" title={title} />
);
