// The “Find the harm” dialog. The user picks a rule to break, and Loom searches random fault runs (storms) for a short
// reproduction of the resulting failure. (experiments.md#find-the-harm-of-a-rule)

import { useEffect, useId, useRef, useState } from 'react';
import {
  searchReproduction,
  type SearchProgress,
  type ReproductionAnswer,
} from '../../../browser/page/replays.ts';
import { t } from '../../../language/translate.ts';
import { clock } from '../../../projections/state/format.ts';
import { breakingNote, mutations } from '../../../projections/topics/rules/mutation-words.ts';
import { ruleGroups } from '../../../projections/topics/rules/rule-groups.ts';
import { Button } from '../../components/button.tsx';
import { Select } from '../../components/fields.tsx';
import { sentence } from '../../components/sentence.tsx';
import { Modal } from '../../components/modal.tsx';
import { copyEmbedCode } from '../../platform/embed-code.ts';
import { copy } from '../../platform/copy.ts';
import { useSession } from '../../state/cluster/live.ts';
import { asActor } from '../../state/lesson/staged-commands.ts';
import { onWorkbench } from '../../actions/screen-link.ts';
import { addressOf } from '../../platform/public-address.ts';
import { withReturnOffer } from '../../actions/return-offer.ts';
import { useRuleTools } from '../../state/selection/rule-tools.ts';

type State =
  | ReproductionAnswer
  | { readonly type: 'idle' | 'canceled' }
  | { readonly type: 'crashed'; readonly reason: string }
  | { readonly type: 'searching'; readonly progress: SearchProgress | null };

type Reproduction = Extract<ReproductionAnswer, { readonly type: 'reproduction' }>;

function useSearch() {
  const [state, setState] = useState<State>({ type: 'idle' });
  const running = useRef<AbortController | null>(null);
  /** The first seed that has not been tried for this rule. */
  const nextSeed = useRef(1);
  useEffect(() => () => running.current?.abort(), []);
  const start = async (rule: string): Promise<void> => {
    const { signal } = (running.current = new AbortController());
    const onProgress = (progress: SearchProgress | null) =>
      setState({ type: 'searching', progress });
    onProgress(null);
    try {
      const answer = await searchReproduction({ rule, from: nextSeed.current }, onProgress, signal);
      if (answer === null || signal.aborted) return;
      if ('storms' in answer) nextSeed.current += answer.storms;
      setState(answer);
    } catch (error) {
      if (!signal.aborted) setState({ type: 'crashed', reason: (error as Error).message });
    }
  };
  const cancel = (): void => {
    running.current?.abort();
    setState((now) => (now.type === 'searching' ? { type: 'canceled' } : now));
  };
  const reset = (): void => {
    running.current?.abort();
    nextSeed.current = 1;
    setState({ type: 'idle' });
  };
  return { state, start, cancel, reset };
}

export function ReproductionDialog({ onCloseAutoFocus }: { onCloseAutoFocus: () => void }) {
  const open = useRuleTools(({ isFinding }) => isFinding === true);
  const [rule, setRule] = useState('mut:M01');
  const { state, start, cancel, reset } = useSearch();
  const aboutId = useId();
  const isSearching = state.type === 'searching';
  // The last reproduction stays while “Find another” searches.
  const [last, setLast] = useState<Reproduction | null>(null);
  const shown = state.type === 'reproduction' ? state : isSearching ? last : null;
  if (shown !== last) setLast(shown);
  const groups = [
    { heading: t('Classic bugs'), options: mutations() },
    ...ruleGroups().map(({ heading, rules }) => ({
      heading,
      options: rules.map(({ id, words }) => [id, words] as const),
    })),
  ];
  const chosen = groups.flatMap(({ options }) => options).find(([id]) => id === rule)?.[1];
  const close = (): void => {
    cancel();
    useRuleTools.setState({ isFinding: false });
  };
  return (
    <Modal
      className="harm"
      title={t('Find the harm')}
      about={t(
        'Pick a rule to break. Loom tries random faults until something goes wrong, and then removes every step that the harm does not need. Your cluster is not changed.',
      )}
      open={open}
      onClose={close}
      onCloseAutoFocus={onCloseAutoFocus}
    >
      <div className="button-row harm-form">
        <label className="field">
          {t('Rule to break')}
          <span className="harm-choice">
            <Select
              options={groups}
              value={rule}
              aria-describedby={aboutId}
              onChange={(choice) => {
                setRule(choice);
                reset();
              }}
            />
            <span aria-hidden="true">{chosen}</span>
          </span>
        </label>
        {/* Use the same button in every state, so that it keeps the focus. */}
        <Button
          look={isSearching || state.type === 'reproduction' ? '' : 'primary'}
          onClick={() => (isSearching ? cancel() : void start(rule))}
        >
          {BUTTONS[state.type]?.() ?? t('Find a reproduction')}
        </Button>
      </div>
      <p id={aboutId} className="harm-aside">
        {breakingNote(rule)}
      </p>
      <p className="harm-status" role="status">
        {statusWords(state)}
      </p>
      {isSearching && (
        <p className="harm-aside button-row harm-progress">
          <progress className="notice-progress" aria-label={t('Searching')} />
          {state.progress && progressWords(state.progress)}
        </p>
      )}
      {shown !== null && <Steps key={state.type} reproduction={shown} onOpen={close} />}
    </Modal>
  );
}

const BUTTONS: Partial<Record<State['type'], () => string>> = {
  searching: () => t('Cancel'),
  reproduction: () => t('Find another'),
  none: () => t('Keep looking'),
};

function progressWords({ storms, runs, commands }: SearchProgress): string {
  if (commands === null)
    return t('{storms, plural, one {# storm} other {# storms}} so far', { storms });
  return t(
    '{commands, plural, one {# command} other {# commands}} left after {runs, number} tries',
    { commands, runs },
  );
}

/** Returns the search's status. Screen readers announce it, so it changes only with the phase and omits the running counts. */
function statusWords(state: State): string {
  switch (state.type) {
    case 'idle':
      return '';
    case 'canceled':
      return t('You canceled the search.');
    case 'crashed':
      return t('The search stopped with an error: {reason}', { reason: state.reason });
    case 'searching':
      return (state.progress?.commands ?? null) === null
        ? t('Running storms…')
        : t('A storm did harm. Shrinking it…');
    case 'harmless':
      return t('Breaking only this rule does no harm. {why}', { why: state.why });
    case 'none':
      return state.failure === null
        ? t(
            '{storms, plural, one {# storm} other {# storms}} found no harm. It may take a rare order of events.',
            { storms: state.storms },
          )
        : t(
            'A storm failed, but passed every safety check, so there is nothing to shrink: {failure}',
            { failure: state.failure },
          );
    case 'reproduction': {
      const count = state.steps.filter(({ line }) => line !== null).length;
      return count === 0
        ? t('This does harm without a single command.')
        : t('Found a reproduction with {count, plural, one {# command} other {# commands}}.', {
            count,
          });
    }
  }
}

function Steps({ reproduction, onOpen }: { reproduction: Reproduction; onOpen: () => void }) {
  const session = useSession();
  const [isCopied, setCopied] = useState(false);
  const { cluster, steps, harm, link } = reproduction;
  const copyLink = async (fragment: string): Promise<void> => {
    const text = addressOf(onWorkbench(fragment));
    setCopied(
      await copy({ text, title: t('Link to this reproduction'), link: {}, feedback: 'caller' }),
    );
  };
  return (
    <>
      <p className="harm-aside">{cluster}</p>
      <ol className="harm-steps" aria-label={t('The reproduction')}>
        {steps.map(({ at, words, line }, index) => (
          <li key={index} className={line === null ? 'harm-meanwhile' : undefined}>
            <span className="harm-time">{clock(at)} s</span>
            <span>{words}</span>
            {line !== null && <code>{line}</code>}
          </li>
        ))}
        <li className="harm-done">
          <span className="harm-time">{clock(harm.at)} s</span>
          <span>
            {sentence('<strong>{headline}.</strong> {text}', {
              headline: harm.headline,
              text: harm.text,
            })}
          </span>
        </li>
      </ol>
      {link.ok ? (
        <div className="dialog-actions">
          <Button
            onClick={() => copyEmbedCode(addressOf(onWorkbench(link.fragment)), harm.headline)}
          >
            {t('Copy embed code')}
          </Button>
          <Button aria-live="polite" onClick={() => void copyLink(link.fragment)}>
            {isCopied ? t('Copied') : t('Copy link')}
          </Button>
          <Button
            look="primary"
            onClick={() => {
              onOpen();
              void withReturnOffer(session, () =>
                asActor(session, 'storm', () => session.openLink(link.fragment)),
              );
            }}
          >
            {t('Open')}
          </Button>
        </div>
      ) : (
        <p className="harm-aside">
          {t('This reproduction is too long for a link. Try to find another.')}
        </p>
      )}
    </>
  );
}
