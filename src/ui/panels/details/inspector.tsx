// The selected thing: how it is doing, and then its fields under TiKV's names.

import { useState, type ReactNode } from 'react';
import { paragraph, perLanguage, t } from '../../../language/translate.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { DyingPanel } from '../selection/dying.tsx';
import { TransactionFacts } from '../selection/transaction.tsx';
import { Button } from '../../components/button.tsx';
import { CloseButton } from '../../components/close-button.tsx';
import { WhyButton } from '../why/why-button.tsx';
import { quorumModel } from '../../views/logs/quorum-model.ts';
import { QuorumRow } from '../../views/logs/quorum-row.tsx';
import { lookAtRows, lookInside } from '../../actions/open-inside.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { select, type Selection } from '../../state/selection/viewer-store.ts';
import { inspect } from './inspect.ts';
import { NOTHING, type Field, type Inspected, type InspectedTable, type Way } from './inspected.ts';
import { MergePart } from '../regions/merge-part.tsx';
import { TraceButton } from '../why/trace-button.tsx';
import { RegionFacts, SplitPart } from '../regions/region-parts.tsx';

/** How a chosen thing last was: a message that has arrived is still looked at. */
const lastSeen = perLanguage(() => new WeakMap<Selection, Inspected>());

function lookAt(
  world: World,
  now: Micros,
  region: RegionId,
  selection: Selection,
): Inspected | null {
  const found = inspect(world, region, selection, now);
  const last = lastSeen().get(selection);
  if (found !== null) lastSeen().set(selection, found);
  if (found !== null || last === undefined) return found;
  const isMessage = selection.type === 'message';
  const remark = isMessage
    ? t('It is not in flight at this moment.')
    : t('It does not exist at this moment.');
  return { ...last, remark };
}

interface InspectorProps {
  readonly selection: Selection;
  /** What can be done with the thing, for a screen that has no bar. */
  readonly buttons?: ReactNode;
}

/** These have Why on their bar. */
const WITH_BAR: readonly Selection['type'][] = ['node', 'link', 'message', 'region'];

export function Inspector({ selection, buttons }: InspectorProps) {
  const why = !WITH_BAR.includes(selection.type) && <WhyButton selection={selection} />;
  const hasTrace = selection.type === 'operation' || selection.type === 'transaction';
  const row = (
    <div className="inspector-actions">
      {buttons ?? why}
      {hasTrace && <TraceButton of={selection} />}
      <InsideButton of={selection} />
    </div>
  );
  if (selection.type === 'dying') return <DyingPanel client={selection.client} />;
  return <ThingInspector selection={selection} buttons={row} />;
}

/** The view `inside` has a store's term, vote and log, and a key's rows. */
function InsideButton({ of }: { readonly of: Selection }): ReactNode {
  const { source } = useLive();
  const isStore = of.type === 'node' && source.world.nodes[of.node]?.kind === 'store';
  if (of.type !== 'key' && !isStore) return null;
  const open = (): void => (of.type === 'key' ? lookAtRows(of) : lookInside({ store: of.node }));
  return (
    <Button look="small" icon="disk" onClick={open}>
      {t('Look inside')}
    </Button>
  );
}

function ThingInspector({ selection, buttons }: InspectorProps) {
  const found = useModel(
    (world, now, region) => lookAt(world, now, region, selection),
    [selection],
  );
  const inspected = found ?? unknown(selection);
  return (
    <section className="inspector" aria-label={t('Inspector')}>
      <header className="inspector-head">
        <h2 className="inspector-title">{inspected.title}</h2>
        <CloseButton closes={t('Close inspector')} onClose={() => select(null)} />
      </header>
      <p className="inspector-under">{inspected.under}</p>
      {inspected.remark !== null && <p className="inspector-remark">{inspected.remark}</p>}
      {inspected.entry !== null && <Quorum index={inspected.entry} />}
      {buttons}
      {selection.type === 'transaction' && <TransactionFacts startTs={selection.startTs} />}
      {selection.type === 'region' && <RegionParts region={selection.region} />}
      {inspected.fields.length > 0 && <Fields fields={inspected.fields} />}
      {inspected.tables.map((table) => (
        <Table key={table.title} table={table} />
      ))}
      {inspected.ways.length > 0 && <Ways ways={inspected.ways} />}
    </section>
  );
}

/** An event has only its sentence, and a thing that was never seen has not even that. */
const unknown = ({ type, via }: Selection): Inspected => ({
  ...NOTHING,
  title: type === 'event' ? t('Event') : t('Details'),
  under: via?.text ?? '',
  remark: type === 'event' ? null : t('It does not exist at this moment.'),
});

const RegionParts = ({ region }: { readonly region: RegionId }) => (
  <>
    <SplitPart focus={region} />
    <MergePart focus={region} />
    <RegionFacts region={region} />
  </>
);

/** Kept from one chosen thing to the next. */
let explains = false;

function Fields({ fields }: { fields: readonly Field[] }) {
  const [explained, setExplained] = useState(explains);
  const toggle = () => {
    explains = !explained;
    setExplained(explains);
  };
  return (
    <>
      <dl className={explained ? 'fields fields-explained' : 'fields'}>
        {fields.map((field) => (
          <div
            key={field.name}
            className="field-pair"
            title={explained ? undefined : hintOf(field)}
          >
            <dt>{breakable(field.name)}</dt>
            <dd>
              {field.value}
              {field.real !== null && (
                <span className="field-real">{t('TiKV: {real}', { real: field.real })}</span>
              )}
              {explained && <span className="field-means">{field.means}</span>}
            </dd>
          </div>
        ))}
      </dl>
      <Button look="text" className="fields-explain" aria-pressed={explained} onClick={toggle}>
        {explained ? t('Hide explanations') : t('Explain these fields')}
      </Button>
    </>
  );
}

/** `region_epoch.conf_ver` may go on in the next line behind each sign. */
const breakable = (name: string): ReactNode[] =>
  name.split(/(?<=[._])/).flatMap((part, i) => (i === 0 ? [part] : [<wbr key={i} />, part]));

const hintOf = ({ means, real }: Field): string =>
  real === null ? means : paragraph([means, t('A default TiKV: {real}.', { real })]);

const Ways = ({ ways }: { ways: readonly Way[] }) => (
  <ul className="ways" aria-label={t('Related things')}>
    {ways.map((way) => (
      <li key={way.words}>
        <Button look="chip" className="way" onClick={() => select(way.to)}>
          {way.words}
        </Button>
      </li>
    ))}
  </ul>
);

export function Table({ table }: { table: InspectedTable }) {
  if (table.rows.length === 0) return null;
  const numeric = (i: number) => (table.numeric.includes(i) ? 'numeric' : undefined);
  return (
    <table className="inspector-table">
      <caption>{table.title}</caption>
      <thead>
        <tr>
          {table.heads.map((head, i) => (
            <th key={head} scope="col" className={numeric(i)}>
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.rows.map(({ key, cells, to }) => (
          <tr key={key}>
            {cells.map((cell, i) => (
              <td key={i} className={numeric(i)}>
                {i === 0 && to !== undefined ? (
                  <Button look="text" className="row-way" onClick={() => select(to)}>
                    {cell}
                  </Button>
                ) : (
                  cell
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Quorum({ index }: { index: number }) {
  const model = useModel((world, _now, region) => quorumModel(world, region, index), [index]);
  if (model === null)
    return (
      <p className="inspector-remark">
        {t('There is no leader, so nothing can be committed now.')}
      </p>
    );
  return (
    <div className="inspector-quorum">
      <p className="job-answer">{model.head}</p>
      <QuorumRow model={model} />
    </div>
  );
}
