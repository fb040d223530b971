// The chip of the rules: how many are watched, and whether all hold. It opens the list of them, each with its sentence; a
// broken one shows the records that prove it, and each leads to its place.

import { Popover } from 'radix-ui';
import { Suspense, useRef, useState } from 'react';
import { capital, commas } from '../../../projections/state/format.ts';
import { invariantWords } from '../../../projections/words/invariant-words.ts';
import { allJudges } from '../../../sim/judges/invariant-monitor.ts';
import { Button } from '../../kit/button.tsx';
import { Icon } from '../../kit/icon.tsx';
import { later } from '../../kit/later.ts';
import { useSessionState } from '../../session/live.ts';
import { BreakMenu } from './break-menu.tsx';
import { Witnesses } from './witnesses.tsx';

const ReproductionDialog = later(() => import('./reproduction-dialog.tsx'), 'ReproductionDialog');

/** `quorum-durability` → `Quorum durability` */
export const nameWords = (name: string): string => capital(name).replaceAll('-', ' ');

/** The catalogue: it is the same for every history. */
const RULES = allJudges().map(({ id, name }) => ({
  id,
  name: nameWords(name),
  says: () => invariantWords(name),
}));

export function RulesChip({ short }: { short: boolean }) {
  const { violations } = useSessionState();
  const broken = violations.length;
  const word = broken === 0 ? 'all hold' : `${broken} broken`;
  const says = `${RULES.length} rules watched, ${word}`;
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
        className={broken === 0 ? 'rules-chip' : 'rules-chip rules-chip-broken'}
        aria-label={says}
        data-broken={broken}
      >
        <Icon name={broken === 0 ? 'check' : 'close'} />
        <span>{short ? RULES.length - broken : says}</span>
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          className="rules-list floating"
          align="end"
          sideOffset={6}
          collisionPadding={8}
          aria-label="Watched rules"
        >
          <div className="rules-head">
            <p>After every event Loom checks these {RULES.length} rules. It only watches.</p>
            <div className="rules-actions">
              <BreakMenu />
              <Popover.Close asChild>
                <Button look="small" aria-haspopup="dialog" onClick={() => setFinding(true)}>
                  Find the harm
                </Button>
              </Popover.Close>
            </div>
          </div>
          <ul>
            {RULES.map((rule) => {
              const found = violations.find(({ violation }) => violation.judge === rule.id);
              return { rule, found };
            })
              // Broken ones first, else as the catalogue has them.
              .toSorted((a, b) => Number(b.found !== undefined) - Number(a.found !== undefined))
              .map(({ rule, found }) => (
                <li key={rule.id} className={found === undefined ? 'rule' : 'rule rule-broken'}>
                  <Icon name={found === undefined ? 'check' : 'close'} />
                  <div>
                    <p className="rule-name">
                      {rule.name}
                      <span className="rule-id">{rule.id}</span>
                      <span className="rule-word">{found === undefined ? 'holds' : 'broken'}</span>
                    </p>
                    <p className="rule-says">{rule.says()}</p>
                    {found !== undefined && (
                      <>
                        <p className="rule-found">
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
