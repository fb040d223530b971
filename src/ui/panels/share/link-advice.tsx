// Warns that a shared link may not work for its recipients, and offers alternatives.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { sentence } from '../../components/sentence.tsx';
import { parseRoute } from '../../navigation/address.ts';
import { lengthWarning, localWarning } from '../../platform/copy.ts';
import {
  enteredAddress,
  isPageLocal,
  linksLeadNowhere,
  setPublicAddress,
  usePublicAddress,
} from '../../platform/public-address.ts';
import { useClassFile } from './use-class-file.ts';

interface Props {
  readonly link: string;
  /** Saves the link's content as a file. */
  readonly save?: (() => void) | undefined;
  /** Whether the page already has its own button that saves a file for the class. */
  readonly hasClassFile?: boolean;
}

export function LinkAdvice({ link, save, hasClassFile = false }: Props): ReactNode {
  const tooLong = linksLeadNowhere() ? null : lengthWarning(link);
  const local = linksLeadNowhere()
    ? t('This Loom is a file on your computer, so a link to it would open nowhere else.')
    : localWarning(link);
  return (
    <>
      {isPageLocal() && (
        <div className="link-advice">
          {local !== null && <p className="link-warning">{local}</p>}
          {local !== null && !hasClassFile && <FileInstead link={link} />}
          <AddressField />
        </div>
      )}
      {tooLong !== null && (
        <div className="link-advice">
          <p className="link-warning">{tooLong}</p>
          {save !== undefined && (
            <Button icon="download" onClick={save}>
              {t('Save as a file')}
            </Button>
          )}
        </div>
      )}
    </>
  );
}

/** Advice for embed code. It does not offer a file or warn about length, because neither applies to an embed. */
export function EmbedAdvice(): ReactNode {
  if (!isPageLocal()) return null;
  return (
    <div className="link-advice">
      {!enteredAddress().ok && (
        <p className="link-warning">
          {t(
            'This Loom’s address works only on your computer. Your readers need a hosted Loom, so enter the address of one.',
          )}
        </p>
      )}
      <AddressField />
    </div>
  );
}

function FileInstead({ link }: Pick<Props, 'link'>): ReactNode {
  const { status, save } = useClassFile();
  const opens = link.replace(/^[^?#]*/, '');
  const route = parseRoute(opens);
  // Do not offer a class file for a student's submission, which has its own file format for the gradebook.
  if (route.screen === 'hand-in' || route.screen === 'work') return null;
  return (
    <>
      <Button
        look={linksLeadNowhere() ? 'primary' : ''}
        icon="download"
        onClick={() => save({ opens, lessons: [] }, `loom-${route.screen}`)}
      >
        {t('Save a file instead')}
      </Button>
      <p role="status">
        {status || t('It has all of Loom inside, and opens where the link would.')}
      </p>
    </>
  );
}

function AddressField(): ReactNode {
  const { typed } = usePublicAddress();
  const address = enteredAddress();
  const problem = address.ok || typed.trim() === '' ? null : address.reason;
  return (
    <>
      <label>
        {t('Address that others use')}
        <input
          className="input"
          inputMode="url"
          spellCheck={false}
          maxLength={200}
          placeholder={t('192.168.1.20 or https://example.org/loom/')}
          aria-invalid={problem !== null}
          value={typed}
          onChange={({ target }) => setPublicAddress(target.value)}
        />
      </label>
      <p aria-live="polite">
        {problem ??
          sentence(
            'Loom uses it for all links. To serve a class from this computer, run <code>loom serve 0.0.0.0</code> (in a checkout, <code>npm start 0.0.0.0</code>) and enter the network address that it prints.',
          )}
      </p>
    </>
  );
}
