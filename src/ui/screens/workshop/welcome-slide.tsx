// The first slide, which tells the participants how to open the assignment.

import { useMemo, type ReactNode } from 'react';
import { assignmentTitle, type Assignment } from '../../../grading/assignment.ts';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { lazily } from '../../components/lazy-component.ts';
import { Loading } from '../../components/loading.tsx';
import { openingAddress } from '../../navigation/page-meta.ts';
import { copy } from '../../platform/copy.ts';
import {
  enteredAddress,
  isPageLocal,
  linkBase,
  usePublicAddress,
} from '../../platform/public-address.ts';
import { joinLinkOf, type JoinLink } from './join-link.ts';
import { NumberedSteps, SlideFrame } from '../present/slide-frame.tsx';

const QrCode = lazily(() => import('./qr-code.tsx'), 'QrCode');

function howToOpen(joinLink: JoinLink | null): string {
  if (joinLink === null) return t('Open the class file from your teacher in a browser.');
  if (joinLink.isTypeable) return t('Scan the code, or open the address below.');
  return joinLink.isScannable
    ? t('Scan the code, or open the link or class file from your teacher.')
    : t('Open the link or class file from your teacher.');
}

export function WelcomeSlide({ assignment }: { readonly assignment: Assignment }): ReactNode {
  usePublicAddress();
  const base = isPageLocal() && !enteredAddress().ok ? null : linkBase();
  // A manually entered URL may point to a standard Loom, which would not open this class file's assignment automatically.
  const opening = isPageLocal() ? undefined : openingAddress();
  const joinLink = useMemo(
    () => (base === null ? null : joinLinkOf(assignment, base, opening)),
    [assignment, base, opening],
  );
  const steps = [
    howToOpen(joinLink),
    t('Enter your name.'),
    t('Wait until a slide says which tasks to do.'),
  ];
  return (
    <SlideFrame title={assignmentTitle(assignment)}>
      <div className="slide-split">
        <NumberedSteps steps={steps} />
        {joinLink?.isScannable && (
          <div className="slide-code">
            <Loading>
              <QrCode text={joinLink.link} />
            </Loading>
          </div>
        )}
      </div>
      {joinLink && <Address {...joinLink} />}
    </SlideFrame>
  );
}

function Address({ link, isTypeable }: JoinLink): ReactNode {
  if (isTypeable) return <p className="slide-address">{link}</p>;
  const title = t('Copy the link');
  return (
    <p className="slide-note">
      {t('The link to this assignment is too long to type.')}
      <Button icon="link" onClick={() => void copy({ text: link, title, link: {} })}>
        {title}
      </Button>
    </p>
  );
}
