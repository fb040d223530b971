// Why a link may not open for the people who get it, and what to do about it.

import { Button } from '../kit/button.tsx';
import { lengthWarning, localWarning } from '../platform/copy.ts';
import {
  isLocalHost,
  readPublicAddress,
  setPublicAddress,
  usePublicAddress,
} from '../platform/public-address.ts';

interface Props {
  readonly link: string;
  /** Saves the link's content as a file. */
  readonly save?: (() => void) | undefined;
}

export function LinkAdvice({ link, save }: Props) {
  const long = lengthWarning(link);
  return (
    <>
      {isLocalHost(location.hostname) && <AddressField warning={localWarning(link)} />}
      {long !== null && (
        <div className="link-advice">
          <p className="link-warning">{long}</p>
          {save !== undefined && (
            <Button icon="download" onClick={save}>
              Save as a file
            </Button>
          )}
        </div>
      )}
    </>
  );
}

function AddressField({ warning }: { warning: string | null }) {
  const { typed } = usePublicAddress();
  const read = readPublicAddress(typed, location);
  const problem = read.ok || typed.trim() === '' ? null : read.reason;
  return (
    <div className="link-advice">
      {warning !== null && <p className="link-warning">{warning}</p>}
      <label>
        Address that others use
        <input
          className="input"
          inputMode="url"
          spellCheck={false}
          maxLength={200}
          placeholder="192.168.1.20 or https://example.org/loom/"
          aria-invalid={problem !== null}
          value={typed}
          onChange={({ target }) => setPublicAddress(target.value)}
        />
      </label>
      <p aria-live="polite">
        {problem ?? (
          <>
            Loom remembers it for all links. To serve a class from this computer, run{' '}
            <code>npm start 0.0.0.0</code> and enter the network address that it prints.
          </>
        )}
      </p>
    </div>
  );
}
