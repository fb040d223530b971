// The first slide, which tells the participants how to open the assignment.

import { useMemo, type ReactNode } from 'react';
import { assignmentTitle, type Assignment } from '../../../grading/assignment.ts';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { later } from '../../components/later.ts';
import { Loading } from '../../components/loading.tsx';
import { openingAddress } from '../../navigation/page-meta.ts';
import { copy } from '../../platform/copy.ts';
import {
  enteredAddress,
  isPageLocal,
  linkBase,
  usePublicAddress,
} from '../../platform/public-address.ts';
import { invitationTo, type Invitation } from './invitation.ts';
import { NumberedSteps, SlideFrame } from '../present/slide-frame.tsx';

const QrCode = later(() => import('./qr-code.tsx'), 'QrCode');

function howToOpen(invitation: Invitation | null): string {
  if (invitation === null) return t('Open the class file from your teacher in a browser.');
  if (invitation.isTypeable) return t('Scan the code, or open the address below.');
  return invitation.isScannable
    ? t('Scan the code, or open the link or class file from your teacher.')
    : t('Open the link or class file from your teacher.');
}

export function WelcomeSlide({ assignment }: { readonly assignment: Assignment }): ReactNode {
  usePublicAddress();
  const base = isPageLocal() && !enteredAddress().ok ? null : linkBase();
  // A manually entered URL may point to a standard Loom, which would not open this class file's assignment automatically.
  const opening = isPageLocal() ? undefined : openingAddress();
  const invitation = useMemo(
    () => (base === null ? null : invitationTo(assignment, base, opening)),
    [assignment, base, opening],
  );
  const steps = [
    howToOpen(invitation),
    t('Enter your name.'),
    t('Wait until a slide says which tasks to do.'),
  ];
  return (
    <SlideFrame title={assignmentTitle(assignment)}>
      <div className="slide-split">
        <NumberedSteps steps={steps} />
        {invitation?.isScannable && (
          <div className="slide-code">
            <Loading>
              <QrCode text={invitation.link} />
            </Loading>
          </div>
        )}
      </div>
      {invitation && <Address {...invitation} />}
    </SlideFrame>
  );
}

function Address({ link, isTypeable }: Invitation): ReactNode {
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
