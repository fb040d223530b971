// A picture that has nothing to show yet: what will be here, and a button that makes it.

import { runLines } from '../../actions/tools.ts';
import { Button } from '../../components/button.tsx';
import { useLive } from '../../state/cluster/live.ts';
import { mayOfferLines } from '../../state/lesson/referee-store.ts';

interface Props {
  /** The console lines that the button runs. */
  readonly lines: readonly string[];
  readonly button: string;
  readonly children: string;
}

export function EmptyPicture({ lines, button, children }: Props) {
  const { session, source } = useLive();
  return (
    <div className="empty-picture">
      <p>{children}</p>
      {mayOfferLines(source.world, lines) && (
        <Button look="primary" icon="send" onClick={() => void runLines(session, lines)}>
          {button}
        </Button>
      )}
    </div>
  );
}
