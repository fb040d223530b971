// The chip of the invariants: how many are watched, and whether all hold. It opens the list of them, each with its sentence; a
// broken one shows the records that prove it, and each leads to its place.

import { Popover } from 'radix-ui';
import { Suspense, useRef, useState } from 'react';
import { capital, commas } from '../../../projections/state/format.ts';
import { invariantWords } from '../../../projections/rules/invariant-words.ts';
import { allJudges } from '../../../sim/judges/invariant-monitor.ts';
import { Button } from '../../kit/button.tsx';
import { Icon } from '../../kit/icon.tsx';
import { later } from '../../kit/later.ts';
import { useSessionState } from '../../world/live.ts';
import { BreakMenu } from './break-menu.tsx';
import { Witnesses } from './witnesses.tsx';

const ReproductionDialog = later(() => import('./reproduction-dialog.tsx'), 'ReproductionDialog');

/** `quorum-durability` → `Quorum durability` */
export const nameWords = (name: string): string => capital(name).replaceAll('-', ' ');

/** The catalogue: it is the same for every history. */
const INVARIANTS = allJudges().map(({ id, name }) => ({
  id,
  name: nameWords(name),
  says: () => invariantWords(name),
}));

export function InvariantsChip({ short }: { short: boolean }) {
  const { violations } = useSessionState();
  const broken = violations.length;
  const word = broken === 0 ? 'all hold' : `${broken} broken`;
  const says = `${INVARIANTS.length} rules watched, ${word}`;
  const chip = useRef<HTMLButtonElement>(null);
  // Null until it is first opened. After that it stays mounted, and keeps its reproduction.
  const [isFinding, setFinding] = useState<boolean | null>(null);
  return (
    <Popover.Root>
      {isFinding !== null && (
        <Suspense>
          <ReproductionDialog
            open={isFinding}
            onClose={() => setFinding(false)}
            onCloseAutoFocus={() => chip.current?.focus()}
          />
        </Suspense>
      )}
      <Popover.Trigger
        ref={chip}
        className={broken === 0 ? 'invariants-chip' : 'invariants-chip invariants-chip-broken'}
        aria-label={says}
        data-broken={broken}
      >
        <Icon name={broken === 0 ? 'check' : 'close'} />
        <span>{short ? INVARIANTS.length - broken : says}</span>
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          className="invariants-list floating"
          align="end"
          sideOffset={6}
          collisionPadding={8}
          aria-label="Watched rules"
        >
          <div className="invariants-head">
            <p>After every event Loom checks these {INVARIANTS.length} rules. It only watches.</p>
            <div className="invariants-actions">
              <BreakMenu />
              <Popover.Close asChild>
                <Button look="small" aria-haspopup="dialog" onClick={() => setFinding(true)}>
                  Find the harm
                </Button>
              </Popover.Close>
            </div>
          </div>
          <ul>
            {INVARIANTS.map((invariant) => {
              const found = violations.find(({ violation }) => violation.judge === invariant.id);
              return { invariant, found };
            })
              // Broken ones first, else as the catalogue has them.
              .toSorted((a, b) => Number(b.found !== undefined) - Number(a.found !== undefined))
              .map(({ invariant, found }) => (
                <li
                  key={invariant.id}
                  className={found === undefined ? 'invariant' : 'invariant invariant-broken'}
                >
                  <Icon name={found === undefined ? 'check' : 'close'} />
                  <div>
                    <p className="invariant-name">
                      {invariant.name}
                      <span className="invariant-id">{invariant.id}</span>
                      <span className="invariant-word">
                        {found === undefined ? 'holds' : 'broken'}
                      </span>
                    </p>
                    <p className="invariant-says">{invariant.says()}</p>
                    {found !== undefined && (
                      <>
                        <p className="invariant-found">
                          Record {commas(found.violation.record)}: {found.violation.text}
                        </p>
                        <Witnesses objection={found} />
                      </>
                    )}
                  </div>
                </li>
              ))}
          </ul>
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
