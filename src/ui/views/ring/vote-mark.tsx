// The mark of one vote: filled if it was given, half filled on its way, struck if refused, and dashed if no answer will come.

import type { Vote } from '../../../projections/raft/vote.ts';

interface Props {
  readonly state: Vote['state'];
  readonly radius: number;
}

export function VoteMark({ state, radius: r }: Props) {
  if (state === 'has') return <circle r={r} fill="var(--election)" />;
  return (
    <>
      <circle r={r - 0.75} className={state === 'none' ? 'vote-none' : 'vote-ring'} />
      {state === 'coming' && <path d={`M0 ${-r}A${r} ${r} 0 0 0 0 ${r}Z`} fill="var(--election)" />}
      {state === 'refused' && <path d={`M${-r * 0.5} 0H${r * 0.5}`} className="vote-ring" />}
    </>
  );
}
