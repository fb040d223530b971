// Maps each view to its components. The view names are in `projections/pictures/views/view-table.ts`.
// (architecture.md#adding-a-view)

import type { ComponentType, ReactNode } from 'react';
import { familyOf, type ViewName } from '../../projections/pictures/views/names.ts';
import { later } from '../components/later.ts';
import { Loading } from '../components/loading.tsx';
import type { TextProps, ViewProps } from '../drawing/view-props.ts';
import { FigureText } from './figures/figure-text.tsx';
import { InsideText } from './inside/inside-text.tsx';
import type { PictureProps } from './keys/picture-parts.tsx';

interface ScreenProps extends ViewProps {
  /** Each screen frames the cluster picture in its own way, and loads that frame with its own code. */
  readonly Cluster?: ComponentType<ViewProps>;
}

interface ViewParts {
  /** A function instead of a component, so that switching between views with the same frame preserves the frame and the focus. */
  readonly draw: (props: ScreenProps) => ReactNode;
  /** The text version for handouts. It defaults to the cluster's. */
  readonly Text?: ComponentType<TextProps>;
  /** The content of the side panel below the headline. */
  readonly Panel?: ComponentType;
  /** Like `Panel`, but shown only while an event is selected. A view of events lists no transactions there. */
  readonly EventPanel?: ComponentType;
}

const KeyPicture = later(() => import('./keys/key-picture.tsx'), 'KeyPicture');
const ClientMapText = later(() => import('./keys/keys-text.tsx'), 'ClientMapText');
const MapText = later(() => import('./keys/keys-text.tsx'), 'MapText');
const RowsOnDiskText = later(() => import('./keys/keys-text.tsx'), 'RowsOnDiskText');
const TraceText = later(() => import('./trace/trace-text.tsx'), 'TraceText');

const plain = (Drawing: ComponentType<ViewProps>, rest?: Omit<ViewParts, 'draw'>): ViewParts => ({
  draw: (props) => <Drawing {...props} />,
  ...rest,
});

const CLUSTER: ViewParts = { draw: ({ Cluster, ...props }) => Cluster && <Cluster {...props} /> };

const figure = (Figure: ComponentType<ViewProps>): ViewParts => plain(Figure, { Text: FigureText });

const ofKeys = (
  Text: ComponentType<TextProps>,
  Drawing: ComponentType<PictureProps>,
): ViewParts => ({
  draw: (props) => <KeyPicture {...props} View={Drawing} />,
  Text,
});

export const VIEW_PARTS: Readonly<Record<ViewName, ViewParts>> = {
  logs: figure(later(() => import('./figures/logs/logs-drawing.tsx'), 'LogsView')),
  election: figure(later(() => import('./figures/election/election-drawing.tsx'), 'ElectionView')),
  majority: figure(later(() => import('./figures/majority/majority-drawing.tsx'), 'MajorityView')),
  timestamps: figure(
    later(() => import('./figures/timestamps/timestamps-drawing.tsx'), 'TimestampsView'),
  ),
  race: figure(later(() => import('./figures/race/race-drawing.tsx'), 'RaceView')),
  merge: figure(later(() => import('./figures/merge/merge-drawing.tsx'), 'MergeView')),
  freshness: figure(later(() => import('./figures/freshness/freshness-view.tsx'), 'FreshnessView')),
  ring: CLUSTER,
  weave: CLUSTER,
  inside: plain(
    later(() => import('./inside/inside-view.tsx'), 'InsideView'),
    { Text: InsideText },
  ),
  steps: plain(
    later(() => import('./steps/steps-view.tsx'), 'StepsView'),
    { Text: later(() => import('./steps/steps-text.tsx'), 'StepsText') },
  ),
  schedule: plain(
    later(() => import('./schedule/schedule-view.tsx'), 'ScheduleView'),
    { Text: later(() => import('./schedule/schedule-view-text.tsx'), 'ScheduleViewText') },
  ),
  map: ofKeys(
    MapText,
    later(() => import('./keys/map-view.tsx'), 'MapView'),
  ),
  versions: ofKeys(
    RowsOnDiskText,
    later(() => import('./keys/rows-on-disk-view.tsx'), 'RowsOnDiskView'),
  ),
  'range-or-hash': ofKeys(
    MapText,
    later(() => import('./keys/range-or-hash-view.tsx'), 'RangeOrHashView'),
  ),
  'client-map': ofKeys(
    ClientMapText,
    later(() => import('./keys/client-map-view.tsx'), 'ClientMapView'),
  ),
  spacetime: plain(
    later(() => import('./messages/messages-view.tsx'), 'MessagesView'),
    { EventPanel: later(() => import('./messages/messages-panel.tsx'), 'MessagesPanel') },
  ),
  calls: plain(later(() => import('./calls/program-stage.tsx'), 'CallsView')),
  trace: plain(
    later(() => import('./trace/trace-view.tsx'), 'TraceView'),
    { Text: TraceText },
  ),
  compare: plain(
    later(() => import('./commit-paths/compare-view.tsx'), 'CompareView'),
    { Panel: later(() => import('./commit-paths/compare-panel.tsx'), 'ComparePanel') },
  ),
};

/** Each frame has its own boundary, because React would keep the last view mounted while the next one loads. */
export const View = (props: ScreenProps): ReactNode => (
  <Loading key={familyOf(props.name) ?? props.name} shows={props.name}>
    {VIEW_PARTS[props.name].draw(props)}
  </Loading>
);
