// The “What if” dialog, which reruns the cluster with one change and compares the result with the original run. The live
// cluster is paused while it is open.

import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { readRecording } from '../../../lab/recording/recording-format.ts';
import type { WhatIfChange } from '../../../lab/verbs/verb.ts';
import { actionsIn, changeProblem, forkOf } from '../../../lab/what-if/change.ts';
import type { PlayableWhatIf } from '../../../lab/what-if/frames.ts';
import type { WhatIfSide } from '../../../lab/what-if/what-if.ts';
import { keepWorld } from '../../../projections/state/copy-on-write.ts';
import { nodeName, seconds } from '../../../projections/state/format.ts';
import { reasonedRule } from '../../../projections/topics/rules/rule-reasons.ts';
import { commitMoment } from '../../../projections/topics/transactions/commit-step-words.ts';
import { rulesSwitchedBy } from '../../../scenes/rule-link.ts';
import type { Command } from '../../../sim/command.ts';
import { TIME_MAX, type Recording } from '../../../sim/recording.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { Modal } from '../../components/modal.tsx';
import { unbroken } from '../../drawing/words.ts';
import { t } from '../../../language/translate.ts';
import { closeLayer, isCurrent } from '../../navigation/navigate.ts';
import { listenToSpace, listenToKeys } from '../../navigation/keys.ts';
import { refuseLayer } from '../../actions/cluster-screen.ts';
import { useWhatIfRequest } from '../../actions/open-what-if.ts';
import { noteDone } from '../../actions/history-note.ts';
import { useLive, useSession } from '../../state/cluster/live.ts';
import { challengeBan } from '../../state/lesson/referee-store.ts';
import { useScene, isCaseOpen } from '../../state/lesson/scene-store.ts';
import { perspectiveOfRun } from '../../state/lesson/scene-perspective.ts';
import { unsolvedExercise } from '../../state/library/unsolved-rules.ts';
import { ChangeForm } from './change-form.tsx';
import { HistoryBands } from './history-bands.tsx';
import { HistoryPicture } from './history-picture.tsx';
import { useComparison, type ComparisonState } from './use-comparison.ts';
import { usePlayhead } from './use-playhead.ts';
import {
  castOf,
  changeInScene,
  isOwnRun,
  historyNameOf,
  opposite,
  runNameOf,
  SIDES,
  worldAt,
} from './what-if-model.ts';
import { showAnswer } from '../../state/selection/viewer-store.ts';
import type { Layers } from '../../navigation/route.ts';

const close = (): void => closeLayer('whatIf');

const EXTENSION: Micros = 5_000_000;
/** How much time the two timelines initially show after the change. The user can zoom out to see the rest. */
const ZOOMED: Micros = 15_000_000;

/** The 1-based number of the command to change (0 if the run has none), or a rule to switch off. */
type Subject = NonNullable<Layers['whatIf']>;

const firstChange = (subject: Subject): WhatIfChange =>
  typeof subject === 'number'
    ? { type: 'remove', index: subject - 1 }
    : { type: 'rule-off', ...subject };

/**
 * Extends the recording if a rule is switched off. Readers often pause right at the rule's decision, so the run would
 * otherwise end before the missing rule had any effect.
 */
const extendIfRuleOff = (recording: Recording, subject: Subject): Recording =>
  typeof subject === 'number' ? recording : extended(recording);

function extended(recording: Recording): Recording {
  const at = Math.min(TIME_MAX, (recording.end?.at ?? 0) + EXTENSION);
  return { ...recording, end: { at, after: null } };
}

/** Returns why the “What if” view cannot open, or null. The URL may name a command or time that this run does not have. */
function openingProblem(recording: Recording, subject: Subject): string | null {
  const problem = changeProblem(recording, firstChange(subject));
  if (typeof subject !== 'number') return problem;
  const isUnknown = subject === 0 ? actionsIn(recording).length > 0 : problem !== null;
  if (!isUnknown) return null;
  return t('This run has no command {number}, so What if cannot open.', { number: subject });
}

export function WhatIfView({ subject }: { subject: Subject }) {
  const session = useSession();
  const [read, setRead] = useState<ReturnType<typeof readRecording> | null>(null);
  useEffect(() => {
    const { playing } = session.state();
    session.stop();
    void session.exportRecording().then((text) => setRead(readRecording(text)));
    return () => {
      if (playing) session.play();
    };
  }, [session]);
  const problem = read?.ok === true ? openingProblem(read.recording, subject) : null;
  useEffect(() => {
    if (problem !== null) refuseLayer('whatIf', problem);
  }, [problem]);
  if (read === null || problem !== null) return null;
  if (read.ok && subject !== 0) return <Comparison given={read.recording} subject={subject} />;
  const about = read.ok
    ? t('There is nothing to change yet. Kill a store or write a key, and then ask again.')
    : read.reason;
  return (
    <Modal onClose={close} title={t('What if')} about={about} className="dialog-narrow">
      {null}
    </Modal>
  );
}

function Comparison({ given, subject }: { given: Recording; subject: Subject }) {
  const [recording, setRecording] = useState(() => extendIfRuleOff(given, subject));
  const customTitle = useWhatIfRequest(({ request }) =>
    request?.number === subject && isCurrent(request.visit) ? request.question : null,
  );
  const [change, setChange] = useState(firstChange(subject));
  const [shown, setShown] = useState<WhatIfSide | 'both'>('other');
  const [isZoomed, setZoomed] = useState(true);
  const [chosen, setChosen] = useState<NodeId | null>(null);
  const scene = useScene();
  const comparison = useComparison(recording, change, perspectiveOfRun(scene));
  const { result: compared, progress, failure } = comparison;
  const result = useMemo(
    () => compared && { ...compared, ...changeInScene(scene, recording, compared.change) },
    [scene, recording, compared],
  );
  // `fork` is the time at which the original run (`yours`) and the changed run (`other`) diverge.
  const { fork, end } = result ?? { fork: forkOf(recording, change), end: recording.end?.at ?? 0 };
  const zoomedEnd = Math.max(fork, result?.change.type === 'move' ? result.change.at : 0) + ZOOMED;
  const until = isZoomed ? Math.min(end, zoomedEnd) : end;
  const { at, playing, go } = usePlayhead(fork, until);
  const { question, noun } = changeInScene(scene, recording, change);
  const backLabel = isOwnRun(scene) ? t('Back to your run') : t('Back to the lesson’s run');
  const isInitialChange = change.type === 'remove' && change.index + 1 === subject;
  const title = isInitialChange ? (customTitle ?? question) : question;
  useEffect(
    () =>
      listenToKeys('what-if', ({ altKey, key }) =>
        altKey && (key === 'ArrowLeft' || key === 'ArrowRight')
          ? () => setShown(key === 'ArrowLeft' ? 'yours' : 'other')
          : null,
      ),
    [],
  );
  const playBoth = (): void => {
    setShown('both');
    go(playing ? at : fork, !playing);
  };
  useEffect(() => listenToSpace(() => result !== null && playBoth(), '.what-if'));
  const runLonger = (): void => {
    setRecording(extended(recording));
    go(null, false);
  };
  return (
    <Modal
      onClose={close}
      title={unbroken(title)}
      className="dialog-page what-if"
      closes={t('Close What if')}
    >
      <div className="what-if-words">
        <Answer result={result} progress={progress} failure={failure} />
        <BigButton
          isPrimary
          icon={playing ? 'pause' : 'play'}
          disabled={result === null}
          onClick={playBoth}
        >
          {playing ? t('Pause') : t('Play both from {noun}', { noun })}
        </BigButton>
        <BigButton onClick={close}>
          {result === null && failure === null ? t('Cancel') : backLabel}
        </BigButton>
        {result !== null && <Details result={result} />}
      </div>
      <div className="what-if-tools">
        {change.type === 'rule-off' ? (
          <p className="what-if-form">
            {t('The rule is off on every node from {time} on.', { time: seconds(fork) })}
          </p>
        ) : (
          <ChangeForm recording={recording} change={change} onChange={setChange} />
        )}
        <div className="what-if-more">
          {result !== null && (
            <KeepButtons result={result} isStale={progress !== null} at={at} chosen={chosen} />
          )}
          <Button onClick={runLonger}>{t('Run both 5 s longer')}</Button>
          {end > zoomedEnd && (
            <Button aria-pressed={!isZoomed} onClick={() => setZoomed(!isZoomed)}>
              {t('Show up to {time}', { time: seconds(end) })}
            </Button>
          )}
        </div>
      </div>
      {result === null ? (
        <CurrentPicture />
      ) : (
        <>
          <Pictures result={result} shown={shown} at={at} chosen={chosen} onChoose={setChosen} />
          <HistoryBands
            result={result}
            until={until}
            at={at}
            shown={shown}
            onSeek={(to) => go(to, false)}
            onShow={setShown}
          />
        </>
      )}
    </Modal>
  );
}

function Answer({ result, progress, failure }: ComparisonState) {
  return (
    <div className="what-if-answer" data-stale={progress !== null || undefined}>
      <p role="status">
        {failure === null
          ? unbroken(result?.sentence ?? t('Running both histories…'))
          : t('The two histories could not be compared: {failure}', { failure })}
      </p>
      {progress !== null && (
        <progress aria-label={t('Progress of the comparison')} value={progress} />
      )}
    </div>
  );
}

function Details({ result: { change, more, dropped, end } }: { result: PlayableWhatIf }) {
  const list = (head: string, lines: readonly string[]): ReactNode =>
    lines.length > 0 && (
      <section className="what-if-note">
        <h3>{head}</h3>
        <ul>
          {lines.map((line, i) => (
            <li key={i}>{unbroken(line)}</li>
          ))}
        </ul>
      </section>
    );
  return (
    <>
      {change.type === 'step' && (
        <p className="what-if-note">
          {t('Here the client is set to die {commitMoment}.', {
            commitMoment: commitMoment(change.step),
          })}
        </p>
      )}
      {list(t('Also'), more)}
      {change.type === 'rule-off' && <RuleReason name={change.rule} />}
      {list(t('Left out, because it no longer applies'), dropped)}
      <p className="what-if-note">{t('Both histories end at {time}.', { time: seconds(end) })}</p>
    </>
  );
}

interface KeepHistoryProps {
  readonly result: PlayableWhatIf;
  readonly isStale: boolean;
  readonly at: Micros;
  readonly chosen: NodeId | null;
}

/** The buttons that switch the cluster to the other history, optionally killing or restarting a node at the playhead. */
function KeepButtons({ result, isStale, at, chosen }: KeepHistoryProps) {
  const session = useSession();
  const [isBusy, setBusy] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const keep = async (command: Command | null): Promise<void> => {
    setBusy(true);
    const done = await session.histories.adopt(result.recording, result.name);
    setBusy(false);
    if (!done.ok) return setRefusal(done.reason);
    close();
    noteDone(session, 'begun', done);
    if (command === null) return undefined;
    const answer =
      at >= result.end
        ? await session.give(command)
        : (await session.histories.actAt({ at, records: null }, { command })).answer;
    return answer?.ok === false ? showAnswer(answer.reason, true) : undefined;
  };
  const world = worldAt(result.other, at);
  const node = chosen === null ? undefined : world.nodes[chosen];
  const type = node?.status === 'down' ? 'restart' : 'kill';
  const isOffered =
    node !== undefined &&
    node.status !== 'destroyed' &&
    challengeBan(world, { commands: [{ type, node: node.id }] }) === null;
  return (
    <>
      <Button disabled={isStale || isBusy} onClick={() => void keep(null)}>
        {t('Keep this history')}
      </Button>
      {isOffered && (
        <Button
          icon={type}
          disabled={isStale || isBusy}
          onClick={() => void keep({ type, node: node.id })}
        >
          {t(
            '{type, select, restart {Keep it and restart {node} at {time}} other {Keep it and kill {node} at {time}}}',
            { type, node: nodeName(node.id), time: seconds(at) },
          )}
        </Button>
      )}
      {refusal !== null && <p role="alert">{refusal}</p>}
    </>
  );
}

/**
 * Keeps the cluster on screen, as it is now, until the first comparison is ready. It is also `aria-hidden`, because
 * Playwright's role locators ignore `inert`, and a script must wait for the picture that it can operate.
 */
function CurrentPicture() {
  const { source } = useLive();
  const [world] = useState(() => keepWorld(source.live));
  const name = runNameOf(useScene());
  return (
    <div className="what-if-pictures" data-shown="yours" data-cast="all">
      <section aria-hidden inert>
        <h3>
          {name} <span>{seconds(world.at)}</span>
        </h3>
        <HistoryPicture
          world={world}
          beside={world}
          besideName={null}
          chosen={null}
          onChoose={() => undefined}
          at={world.at}
          cast="all"
        />
      </section>
    </div>
  );
}

interface PicturesProps extends Omit<KeepHistoryProps, 'isStale'> {
  readonly shown: WhatIfSide | 'both';
  readonly onChoose: (node: NodeId) => void;
}

function Pictures({ result, shown, at, chosen, onChoose }: PicturesProps) {
  const scene = useScene();
  const runName = isOwnRun(scene) ? t('your run') : t('the lesson’s run');
  const oppositeNames = { yours: t('what if'), other: runName };
  const cast = useMemo(() => castOf(result), [result]);
  const ref = useRef<HTMLDivElement>(null);
  // On a phone, the button that plays both histories is below the pictures, so scroll them back into view.
  useEffect(() => {
    if (shown === 'both') ref.current?.scrollIntoView({ block: 'nearest' });
  }, [shown]);
  return (
    <div ref={ref} className="what-if-pictures" data-shown={shown} data-cast={cast}>
      {(shown === 'both' ? SIDES : [shown]).map((side) => (
        <section key={side} aria-label={historyNameOf(scene, result, side)}>
          <h3>
            {historyNameOf(scene, result, side)} <span>{seconds(at)}</span>
          </h3>
          <HistoryPicture
            world={worldAt(result[side], at)}
            beside={worldAt(result[opposite(side)], at)}
            besideName={shown === 'both' ? null : oppositeNames[side]}
            chosen={side === 'other' ? chosen : null}
            onChoose={onChoose}
            at={at}
            cast={cast}
          />
        </section>
      ))}
    </div>
  );
}

/**
 * Says why a switched-off rule exists, unless that would spoil a puzzle or an exercise. A run may go just as well
 * without the rule, so the comparison alone could suggest that it is useless. `name` is a rule or mutation id.
 */
function RuleReason({ name }: { readonly name: string }): ReactNode {
  const isSecret = useScene(isCaseOpen);
  const [rule] = rulesSwitchedBy(name);
  if (rule === undefined || isSecret || unsolvedExercise(rule) !== null) return null;
  return (
    <section className="what-if-note">
      <h3>{t('Why the rule exists')}</h3>
      <p>{reasonedRule(rule)}</p>
    </section>
  );
}
