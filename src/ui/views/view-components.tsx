// Maps each view to its components. The view names are in `projections/pictures/views/view-table.ts`.
// (architecture.md#adding-a-view)

import type { ComponentType, ReactNode } from 'react';
import { familyOf, type ViewName } from '../../projections/pictures/views/names.ts';
import { KeepsPicture, LastPicture } from '../components/last-picture.tsx';
import { lazily } from '../components/lazy-component.ts';
import { Loading } from '../components/loading.tsx';
import type { TextProps, ViewProps } from '../drawing/view-props.ts';
import { FigureText } from './figures/printed-figure.tsx';
import { InsideText } from './inside/inside-text.tsx';
import type { PictureProps } from './keys/picture-parts.tsx';

interface ScreenProps extends ViewProps {
  /** The screen supplies its own cluster component, because each screen lays it out differently and bundles it separately. */
  readonly Cluster?: ComponentType<ViewProps>;
}

interface ViewParts {
  /** A render function rather than a component, so that a shared wrapper stays mounted and keeps focus when the view changes. */
  readonly draw: (props: ScreenProps) => ReactNode;
  /** The text version for printed handouts. Defaults to a description of the cluster. */
  readonly Text?: ComponentType<TextProps>;
  /** The content of the side panel below the headline. */
  readonly Panel?: ComponentType;
  /** Like `Panel`, but shown only while an event is selected. */
  readonly EventPanel?: ComponentType;
}

const KeyPicture = lazily(() => import('./keys/key-picture.tsx'), 'KeyPicture');
const ClientMapText = lazily(() => import('./keys/keys-text.tsx'), 'ClientMapText');
const MapText = lazily(() => import('./keys/keys-text.tsx'), 'MapText');
const RowsOnDiskText = lazily(() => import('./keys/keys-text.tsx'), 'RowsOnDiskText');
const TraceText = lazily(() => import('./trace/printed-trace.tsx'), 'TraceText');

const plain = (Drawing: ComponentType<ViewProps>, rest?: Omit<ViewParts, 'draw'>): ViewParts => ({
  draw: (props) => <Drawing {...props} />,
  ...rest,
});

const CLUSTER: ViewParts = { draw: ({ Cluster, ...props }) => Cluster && <Cluster {...props} /> };

const figure = (Figure: ComponentType<ViewProps>): ViewParts => plain(Figure, { Text: FigureText });

const keysView = (
  Text: ComponentType<TextProps>,
  Drawing: ComponentType<PictureProps>,
): ViewParts => ({
  draw: (props) => <KeyPicture {...props} View={Drawing} />,
  Text,
});

export const VIEW_PARTS: Readonly<Record<ViewName, ViewParts>> = {
  logs: figure(lazily(() => import('./figures/logs/logs-drawing.tsx'), 'LogsView')),
  election: figure(lazily(() => import('./figures/election/election-drawing.tsx'), 'ElectionView')),
  majority: figure(lazily(() => import('./figures/majority/majority-drawing.tsx'), 'MajorityView')),
  timestamps: figure(
    lazily(() => import('./figures/timestamps/timestamps-drawing.tsx'), 'TimestampsView'),
  ),
  race: figure(lazily(() => import('./figures/race/race-drawing.tsx'), 'RaceView')),
  merge: figure(lazily(() => import('./figures/merge/merge-drawing.tsx'), 'MergeView')),
  freshness: figure(
    lazily(() => import('./figures/freshness/freshness-view.tsx'), 'FreshnessView'),
  ),
  ring: CLUSTER,
  weave: CLUSTER,
  inside: plain(
    lazily(() => import('./inside/inside-view.tsx'), 'InsideView'),
    { Text: InsideText },
  ),
  steps: plain(
    lazily(() => import('./steps/steps-view.tsx'), 'StepsView'),
    { Text: lazily(() => import('./steps/printed-steps.tsx'), 'StepsText') },
  ),
  schedule: plain(
    lazily(() => import('./schedule/schedule-view.tsx'), 'ScheduleView'),
    { Text: lazily(() => import('./schedule/schedule-view-text.tsx'), 'ScheduleViewText') },
  ),
  map: keysView(
    MapText,
    lazily(() => import('./keys/map-view.tsx'), 'MapView'),
  ),
  versions: keysView(
    RowsOnDiskText,
    lazily(() => import('./keys/rows-on-disk-view.tsx'), 'RowsOnDiskView'),
  ),
  'range-or-hash': keysView(
    MapText,
    lazily(() => import('./keys/range-or-hash-view.tsx'), 'RangeOrHashView'),
  ),
  'client-map': keysView(
    ClientMapText,
    lazily(() => import('./keys/client-map-view.tsx'), 'ClientMapView'),
  ),
  spacetime: plain(
    lazily(() => import('./messages/messages-view.tsx'), 'MessagesView'),
    { EventPanel: lazily(() => import('./messages/messages-panel.tsx'), 'MessagesPanel') },
  ),
  calls: plain(lazily(() => import('./calls/program-stage.tsx'), 'CallsView')),
  trace: plain(
    lazily(() => import('./trace/trace-view.tsx'), 'TraceView'),
    { Text: TraceText },
  ),
  compare: plain(
    lazily(() => import('./commit-paths/compare-view.tsx'), 'CompareView'),
    { Panel: lazily(() => import('./commit-paths/compare-panel.tsx'), 'ComparePanel') },
  ),
};

/** Key the Suspense boundary by view family. Otherwise React would keep the old view mounted while the next one loads. */
export const View = (props: ScreenProps): ReactNode => (
  <KeepsPicture awaited={props.name}>
    <Loading
      key={familyOf(props.name) ?? props.name}
      shows={props.name}
      whileLoading={<LastPicture />}
    >
      {VIEW_PARTS[props.name].draw(props)}
    </Loading>
  </KeepsPicture>
);
