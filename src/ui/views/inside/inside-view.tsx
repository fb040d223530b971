// The Inside view, which shows one replica's memory and, below it, what its store has on disk.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { replicasOf } from '../../../projections/topics/cluster/selectors.ts';
import { insideOf, type ReplicaInside } from '../../../projections/pictures/inside/inside.ts';
import { timeLeft } from '../../../projections/pictures/cluster/cards.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { heldRegions } from '../../../projections/pictures/inside/held-regions.ts';
import type { World } from '../../../projections/state/world.ts';
import { roleLabel } from '../../../projections/topics/raft/replica-words.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { showRegion, showWholeCluster } from '../../actions/table/one-region-actions.ts';
import { issueAll } from '../../actions/apply-tool.ts';
import { Button } from '../../components/button.tsx';
import { Choice } from '../../components/choice.tsx';
import { lookInside } from '../../actions/open-inside.ts';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { RegionName } from '../../drawing/region-name.tsx';
import { StoreCard } from '../../drawing/store-card.tsx';
import type { ViewProps } from '../../drawing/view-props.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { isOnBench } from '../../navigation/route.ts';
import { useLive, useModel, useStageModel } from '../../state/cluster/live.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';
import { Crumb } from '../controls/picture-switch.tsx';
import { OnDisk } from './on-disk.tsx';
import { useReplica, useReplicaDisk } from './use-replica.ts';

export function InsideView({ width, height, scale }: ViewProps): ReactNode {
  const { query, choose, isInLesson } = useReplica();
  const disk = useReplicaDisk(query);
  const inside = useModel((world) => disk && insideOf(world, disk), [disk]);
  const { store, region } = query;
  const title = t('Inside {name}', { name: nodeName(store) });
  const isNarrow = width < 620;
  const isAmple = height > 720 && width > 900;
  return (
    <section
      className="inside"
      aria-label={title}
      data-view="inside"
      data-narrow={isNarrow || undefined}
      data-room={height < 560 || isNarrow ? 'tight' : isAmple ? 'ample' : 'usual'}
      style={{ width: width * scale, height: height * scale }}
    >
      {!isInLesson && (
        <PictureHead
          title={
            <span className="region-title">
              <Crumb onClick={showWholeCluster}>{t('Cluster')}</Crumb>
              <Crumb onClick={() => showRegion(region)}>{t('Region {region}', { region })}</Crumb>
              {title}
            </span>
          }
        />
      )}
      {inside === null ? (
        <p className="inside-nothing">{t('Reading the disk…')}</p>
      ) : (
        <StoreCard look={inside.isDown ? 'down' : 'follower'} className="inside-store">
          <PictureVerdict verdict={inside.verdict} />
          <InsideHeader inside={inside} choose={choose} isInLesson={isInLesson} />
          {inside.emptyMessage === null ? (
            <>
              <Memory inside={inside} />
              <OnDisk
                key={[inside.store, inside.region, disk?.around].join()}
                inside={inside}
                initialKey={disk?.around}
                width={width}
              />
            </>
          ) : (
            <p className="inside-nothing">{inside.emptyMessage}</p>
          )}
        </StoreCard>
      )}
    </section>
  );
}

type RegionChoice = [id: string, name: string, role: string];

/** Lists the store's Regions. The open Region stays in the list even after its replica has moved away. */
function regionChoices(world: World, store: NodeId, open: RegionId): RegionChoice[] {
  const choices = heldRegions(world, store).map(({ region, keys, status }): RegionChoice => [
    `${region}`,
    [t('Region {region}', { region }), keys].filter(Boolean).join(' · '),
    roleLabel(status),
  ]);
  if (choices.some(([id]) => id === `${open}`)) return choices;
  return [[`${open}`, t('Region {region}', { region: open }), t('no replica')], ...choices];
}

interface HeaderProps {
  readonly inside: ReplicaInside;
  readonly choose: (store: NodeId) => void;
  readonly isInLesson: boolean;
}

function InsideHeader({ inside, choose, isInLesson }: HeaderProps): ReactNode {
  const { store, region, keys, isDown, emptyMessage } = inside;
  const stores = useModel((world) => replicasOf(world, region).map((each) => each.store), [region]);
  const regions = useModel((world) => regionChoices(world, store, region), [store, region]);
  const hasChoice = !isInLesson && regions.length > 1;
  const live = useLive();
  const hasPowerButton = useRoute(isOnBench) && emptyMessage === null;
  const name = nodeName(store);
  return (
    <div className="store-card-head inside-head">
      <strong data-names={`store:${store}`}>{name}</strong>
      {hasChoice && (
        <span data-names={`region:r${region}`}>
          <Choice
            label={t('Region')}
            value={`${region}`}
            options={regions}
            onChoose={(chosen) => lookInside({ store, region: Number(chosen) })}
          />
        </span>
      )}
      {!hasChoice && keys !== null && (
        <RegionName keys={keys} region={region} data-names={`region:r${region}`} />
      )}
      {hasPowerButton && (
        <Button
          look="small"
          icon={isDown ? 'restart' : 'kill'}
          onClick={() => issueAll(live, [{ type: isDown ? 'restart' : 'kill', node: store }])}
        >
          {isDown ? t('Restart {name}', { name }) : t('Cut {name}’s power', { name })}
        </Button>
      )}
      <span role="group" aria-label={t('Stores')}>
        {stores.map((each) => (
          <Button
            key={each}
            look="small"
            aria-pressed={each === store}
            onClick={() => choose(each)}
          >
            {nodeName(each)}
          </Button>
        ))}
      </span>
    </div>
  );
}

function Memory({ inside }: { readonly inside: ReplicaInside }): ReactNode {
  return (
    <div className="inside-box inside-memory" data-names="mark:memory">
      <h3>
        {t('In memory')} <span>{t('gone after a power cut')}</span>
      </h3>
      <p>
        <b>{inside.role}</b>
        <Timer inside={inside} />
        <span>{inside.waiting}</span>
      </p>
    </div>
  );
}

function Timer({ inside: { store, region } }: { readonly inside: ReplicaInside }): ReactNode {
  const time = useStageModel(
    (world, now) => {
      const replica = world.replicas[store]?.[region];
      const left = replica && timeLeft(world, replica, now, true);
      return left && { isLease: left.kind === 'lease', percent: Math.round(left.share * 100) };
    },
    [store, region],
  );
  if (!time) return null;
  return (
    <span
      className="inside-timer"
      data-tone={time.isLease ? 'commit' : 'election'}
      data-names={`timer:${store}`}
    >
      {time.isLease ? t('Lease') : t('Election timer')}
      <i style={{ backgroundSize: `${time.percent}% 100%` }} />
    </span>
  );
}
