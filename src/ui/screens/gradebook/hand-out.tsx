// The options for distributing an assignment to a class: a file that includes all of Loom, a link, or a SCORM package.

import { useState, type ReactNode } from 'react';
import { writeAssignmentLink } from '../../../grading/assignment-link.ts';
import { fileNameOf, type Assignment } from '../../../grading/assignment.ts';
import { classContent } from '../../../grading/class-file.ts';
import { scormPackage } from '../../../grading/scorm.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { isCustomTask } from '../../../lessons/tasks.ts';
import { packingFailure } from '../../actions/save-for-class.ts';
import { download } from '../../actions/report-and-save.ts';
import { BigButton } from '../../components/big-button.tsx';
import { CopyField } from '../../components/fields.tsx';
import { LinkAdvice } from '../../panels/share/link-advice.tsx';
import { useClassFile } from '../../panels/share/use-class-file.ts';
import { Button } from '../../components/button.tsx';
import { navigate } from '../../navigation/navigate.ts';
import { copy } from '../../platform/copy.ts';
import { readOwnFile } from '../../platform/own-files.ts';
import { addressOf, linksLeadNowhere, usePublicAddress } from '../../platform/public-address.ts';
import { revisionFileName, saveAssignment } from './assignments-store.ts';
import { chooseAssignment } from './gradebook-store.ts';

interface Props {
  readonly assignment: Assignment;
}

const secrecyWords = ({ tasks }: Assignment): string =>
  paragraph([
    tasks.every(isCustomTask)
      ? null
      : t(
          'Students can look up the answers to built-in tasks in any copy of Loom. For an exam, write your own.',
        ),
    tasks.some(isCustomTask)
      ? t('The file and the link leave out the solutions of your own tasks.')
      : null,
    tasks.some((task) => task.kind === 'rule' && isCustomTask(task))
      ? t('A determined student can work out your own exercise’s rule from the file or the link.')
      : null,
    tasks.some((task) => task.kind === 'puzzle' && task.isOwn)
      ? t('A determined student can have Loom search for your own puzzle’s solution.')
      : null,
  ]);

export function HandOut({ assignment }: Props): ReactNode {
  const { status: message, save } = useClassFile();
  const grade = (): void => {
    chooseAssignment(assignment.id);
    navigate({ screen: 'teachers', page: 'gradebook' });
  };
  return (
    <>
      <BigButton
        isPrimary
        icon="download"
        onClick={() => save(classContent(assignment, []), revisionFileName(assignment))}
      >
        {t('Save for my class')}
      </BigButton>
      <p className="desk-note" role="status">
        {message || t('One file with Loom and the tasks. It needs no server.')}
      </p>
      <p className="desk-note">{secrecyWords(assignment)}</p>
      <div className="teach-line">
        <Button icon="download" onClick={() => saveAssignment(assignment)}>
          {t('Save your file')}
        </Button>
        <Button icon="inbox" onClick={grade}>
          {t('Open the gradebook')}
        </Button>
      </div>
      <p className="desk-note">
        {t(
          'Keep your file to yourself. It has the whole assignment, for grading in another browser.',
        )}
      </p>
      <LinkAndScormOptions assignment={assignment} />
    </>
  );
}

function LinkAndScormOptions({ assignment }: Props): ReactNode {
  usePublicAddress();
  const [message, setMessage] = useState('');
  const [wasTried, setTried] = useState(false);
  const encoded = writeAssignmentLink(assignment);
  const address = encoded.ok ? addressOf(encoded.fragment) : '';
  const copyLink = async (): Promise<void> => {
    setTried(true);
    if (!encoded.ok || linksLeadNowhere()) return setMessage(encoded.ok ? '' : encoded.reason);
    const link = { text: address, title: t('Link for the class'), link: {} };
    return setMessage((await copy({ ...link, feedback: 'caller-warns' })) ? t('Copied.') : '');
  };
  const pack = async (): Promise<void> => {
    setMessage(t('Packing the page.'));
    try {
      const zip = await scormPackage(assignment, readOwnFile);
      download(zip as Uint8Array<ArrayBuffer>, `${fileNameOf(assignment)}.zip`, 'application/zip');
      setMessage(t('Saved. Upload it to your course as a SCORM package.'));
    } catch (error) {
      setMessage(packingFailure(error));
    }
  };
  return (
    <>
      <div className="teach-line">
        <Button icon="link" onClick={() => void copyLink()}>
          {t('Copy the link for the class')}
        </Button>
        <Button icon="download" onClick={() => void pack()}>
          {t('Save a SCORM package')}
        </Button>
      </div>
      <p className="desk-note" role="status">
        {message}
      </p>
      {encoded.ok && !linksLeadNowhere() && (
        <CopyField label={t('Link for the class')} text={address} />
      )}
      {encoded.ok && (wasTried || !linksLeadNowhere()) && (
        <LinkAdvice link={address} hasClassFile />
      )}
    </>
  );
}
