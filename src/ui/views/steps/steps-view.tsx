// The Transactions view, which shows transactions step by step. It picks the table's layout for its width, and keeps the
// newest row in view.

import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { bytesOfPrintable } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import { freeNames } from '../../../projections/explanations/actions/key-kinds.ts';
import { stepsHeadline } from '../../../projections/explanations/actions/steps-headline.ts';
import type { StepsTable } from '../../../projections/pictures/steps/steps-table.ts';
import type { World } from '../../../projections/state/world.ts';
import { unitsOf } from '../../../projections/topics/attempts/units.ts';
import { verdictWords } from '../../../projections/topics/attempts/verdict-words.ts';
import { ALL_CLIENTS } from '../../../sim/cluster-config.ts';
import type { Command } from '../../../sim/command.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { actAll } from '../../actions/act.ts';
import { offersSchedules, openAsSchedule } from '../../actions/open-schedule.ts';
import { Button } from '../../components/button.tsx';
import type { ViewProps } from '../../drawing/view-props.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { isOnBench } from '../../navigation/route.ts';
import { useLive, useModel, useSessionState } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';
import { useHeadline } from '../../state/selection/view-words.ts';
import { narration } from '../../state/view/narration.ts';
import { useBrokenInvariants } from '../../state/view/use-violations.ts';
import { useLiveParts } from './live-parts.tsx';
import { Field, Prompt } from './prompt-form.tsx';
import { StepsColumns } from './steps-columns.tsx';
import { stepsLayout } from './steps-layout.ts';
import { StepsList } from './steps-list.tsx';
import { useTableOptions } from './table-options.ts';
import { MIN_COLUMNS_WIDTH, SCALE_MIN, SCROLLBAR } from './table-parts.ts';
import { hidesVerdict, useTable } from './use-table.ts';

/** How many more of the older transactions each click reveals. */
const OLDER_AT_ONCE = 10;
/** A presented table shrinks this far to keep its first rows in view, and scrolls only after that. */
const PRESENTED_FIT_MIN = 0.72;
/** The height of the column headings, with the margins around the rows. */
const HEADS_HEIGHT = 46;

const hasOwnSteps = (world: World): boolean => unitsOf(world).some(({ isSetup }) => !isSetup);

export function StepsView(props: ViewProps): ReactNode {
  const broken = useBrokenInvariants();
  const canAct = useRoute(isOnBench);
  const isSecret = useScene(hidesVerdict);
  const isChallenge = useScene(({ scene }) => Boolean(scene?.challenge));
  const keepsRegions = Boolean(useSessionState().playground) || isChallenge;
  useHeadline(
    useModel(
      (world, now) => {
        // Skip the headline if the table is empty and has no buttons, because it would tell the user to press one.
        const hasHeadline = !isSecret && (canAct || hasOwnSteps(world));
        return (
          (hasHeadline && stepsHeadline(world, narration(world, now, broken), keepsRegions)) || {}
        );
      },
      [broken, canAct, isSecret, keepsRegions],
    ),
  );
  return <Table key={useSessionState().cluster?.id} {...props} />;
}

function Table({ width, height, scale, phone, isPresented }: ViewProps): ReactNode {
  const [options, setOptions] = useTableOptions();
  const table = useTable(options);
  const canAct = useRoute(isOnBench);
  const { rows, hiddenKeys, hiddenTransactions, verdict } = table;
  const scroller = useRef<HTMLDivElement>(null);
  const newest = useModel((world) => world.transactions.log.at(-1)?.n, []);
  // Scroll to the bottom only when this value changes, so that expanding a row does not scroll.
  const scrollKey = [newest, rows.at(-1)?.step, height].join();
  const followed = useRef('');
  useLayoutEffect(() => {
    if (scroller.current === null || followed.current === scrollKey) return;
    followed.current = scrollKey;
    scroller.current.scrollTop = scroller.current.scrollHeight;
  }, [scrollKey]);
  // The columns shrink to fit, because scrolling sideways would hide a client and its buttons.
  const needed = stepsLayout(table, 0);
  const widthFit = Math.min(1, width / (needed.width + SCROLLBAR));
  const heightFit = isPresented
    ? Math.max(PRESENTED_FIT_MIN, height / (needed.height + HEADS_HEIGHT))
    : 1;
  const isList = phone || (!isPresented && (width < MIN_COLUMNS_WIDTH || widthFit < SCALE_MIN));
  const Layout = isList ? StepsList : StepsColumns;
  const fit = isList ? 1 : Math.min(widthFit, heightFit);
  const live = useLive();
  const hasSteps = useModel(hasOwnSteps, []);
  const everyOrder = hasSteps && offersSchedules(live) && (
    <Button look="text" onClick={() => void openAsSchedule(live)}>
      {t('Try every order')}
    </Button>
  );
  const parts = useLiveParts(
    table,
    {
      canAct,
      onFold: (step, isOpen) =>
        setOptions({ ...options, folds: { ...options.folds, [step]: isOpen } }),
    },
    <Adders
      table={table}
      onKey={(key) => setOptions({ ...options, keys: [...(options.keys ?? []), key] })}
    >
      {!isList && everyOrder}
    </Adders>,
  );
  const older = hiddenTransactions + hiddenKeys > 0 && (
    <p className="steps-older">
      {hiddenTransactions > 0 && (
        <Button
          look="text"
          onClick={() => setOptions({ ...options, older: (options.older ?? 0) + OLDER_AT_ONCE })}
        >
          {t('{count, plural, one {# earlier transaction} other {# earlier transactions}}', {
            count: hiddenTransactions,
          })}
        </Button>
      )}
      {hiddenKeys > 0 && (
        <span>
          {t('{count, plural, one {# key is} other {# keys are}} left out', { count: hiddenKeys })}
        </span>
      )}
    </p>
  );
  return (
    <div
      ref={scroller}
      className="steps-view"
      role="region"
      aria-label={t('Transactions')}
      tabIndex={canAct ? undefined : 0}
      style={{ width: width / fit, height: height / fit, scale: `${scale * fit}` }}
    >
      <Layout {...parts} width={width / fit - SCROLLBAR} older={older} after={everyOrder} />
      <PictureVerdict verdict={verdict === null ? '' : verdictWords(verdict)[0]} />
    </div>
  );
}

const joinCommand = (node: NodeId): Command => ({ type: 'join', node, labels: [] });

interface AddersProps {
  readonly table: StepsTable;
  readonly onKey: (key: Bytes) => void;
  readonly children: ReactNode;
}

function Adders({ table, onKey, children }: AddersProps): ReactNode {
  const { session, source } = useLive();
  const [proposed, propose] = useState<string | null>(null);
  const [hasPrompted, setHasPrompted] = useState(false);
  const node = ALL_CLIENTS.find((client) => !table.clients.includes(client));
  // Clients must join in order, so first add any that have a column but have not joined yet, such as c2.
  const join = (last: NodeId): Promise<void> =>
    actAll(
      session,
      [joinCommand(last)],
      table.clients.filter((each) => !(each in source.world.nodes)).map(joinCommand),
    );
  const prompt = (): void => {
    setHasPrompted(true);
    for (const name of freeNames(source.world))
      if (table.stacks.every(({ key }) => key !== name)) return propose(name);
  };
  const add = (name: string): void => {
    if (name !== '') onKey(bytesOfPrintable(name));
    propose(null);
  };
  if (proposed !== null)
    return (
      <Prompt
        title={t('Show which key?')}
        onCancel={() => propose(null)}
        onSubmit={(typed) => add(typed('key'))}
      >
        <Field name="key" label={t('key')} defaultValue={proposed} autoFocus />
        <Button look="primary small" type="submit">
          {t('Show')}
        </Button>
      </Prompt>
    );
  return (
    <>
      <Button look="text" autoFocus={hasPrompted} onClick={prompt}>
        {t('+ Key')}
      </Button>
      {node !== undefined && (
        <Button look="text" onClick={() => void join(node)}>
          {t('+ Client')}
        </Button>
      )}
      {children}
    </>
  );
}
