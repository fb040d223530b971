// Renders Tune's four controls. They lie over the timeline, so that the whole picture stays in view while they change it.

import { useEffect, useId, useRef, type KeyboardEvent, type ReactNode } from 'react';
import { printTry } from '../../../lab/commands/print-try-request.ts';
import { t } from '../../../language/translate.ts';
import { offerOf } from '../../../projections/explanations/actions/offers.ts';
import { commas } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { effectSentence } from '../../../projections/topics/tune/effect-words.ts';
import {
  TUNE_CONTROLS,
  TUNE_VALUES,
  tuneName,
  tuneValueWords,
  tuningOf,
  type TuneControl,
} from '../../../projections/topics/tune/tuning.ts';
import { runLine } from '../../actions/tools.ts';
import { focusByArrows } from '../../components/arrow-focus.ts';
import { Button } from '../../components/button.tsx';
import { useModel, useSession } from '../../state/cluster/live.ts';
import { closeTune } from '../../state/selection/panels.ts';

interface TuneOption {
  readonly value: number;
  readonly isOn: boolean;
  /** Why the value cannot work, or null if it can. */
  readonly refusal: string | null;
}

/** Lists the offered values. A value that was set in the console takes its place among them. */
function optionsOf(world: World, control: TuneControl): TuneOption[] {
  const current = tuningOf(world)[control];
  return [...new Set([...TUNE_VALUES[control], current])]
    .toSorted((a, b) => a - b)
    .map((value) => {
      const offer = value === current ? null : offerOf(world, { type: 'tune', control, value });
      return { value, isOn: value === current, refusal: offer?.ok === false ? offer.reason : null };
    });
}

/** Esc closes the panel, and returns the focus to the button that opens it. */
function closeOnEscape(event: KeyboardEvent): void {
  if (event.key !== 'Escape') return;
  event.preventDefault();
  closeTune();
  document.querySelector<HTMLElement>('.tune-button')?.focus();
}

export function TunePanel(): ReactNode {
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    panel.current?.querySelector<HTMLElement>('[aria-pressed="true"]')?.focus();
    // On a short phone, the last control would otherwise be below the edge.
    panel.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <section ref={panel} className="tune-panel" aria-label={t('Tune')} onKeyDown={closeOnEscape}>
      {TUNE_CONTROLS.map((control) => (
        <Control key={control} control={control} />
      ))}
    </section>
  );
}

function Control({ control }: { readonly control: TuneControl }): ReactNode {
  const session = useSession();
  const id = useId();
  const options = useModel((world) => optionsOf(world, control), [control]);
  const effect = useModel((world) => effectSentence(control, tuningOf(world)), [control]);
  return (
    <div className="tune-control" role="group" aria-label={tuneName(control)} aria-describedby={id}>
      <h2>{tuneName(control)}</h2>
      <div className="tune-values" onKeyDown={focusByArrows('button')}>
        {options.map(({ value, isOn, refusal }) => (
          <Button
            key={value}
            look="small"
            aria-label={tuneValueWords(control, value)}
            aria-pressed={isOn}
            // A value that cannot work can still be pressed, so that a touch screen shows the reason too.
            aria-disabled={refusal !== null}
            title={refusal ?? undefined}
            tabIndex={isOn ? 0 : -1}
            onClick={({ detail }) => {
              if (isOn || detail > 1) return;
              void runLine(session, printTry({ type: 'tune', control, value }));
            }}
          >
            {/* Five sizes fit in a row only if just one of them says “keys”. */}
            {control === 'region-size' && !isOn ? commas(value) : tuneValueWords(control, value)}
          </Button>
        ))}
      </div>
      <p id={id} className="fine-print">
        {effect}
      </p>
    </div>
  );
}
