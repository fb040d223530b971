// The placeholder for a picture with nothing to show yet. It says what will appear, and has a button that creates it.

import { runLinesAndPlay } from '../../actions/tools.ts';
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
        <Button look="primary" icon="send" onClick={() => void runLinesAndPlay(session, lines)}>
          {button}
        </Button>
      )}
    </div>
  );
}
