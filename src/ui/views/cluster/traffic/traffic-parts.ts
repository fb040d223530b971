// The cluster picture's parts for traffic. Get them from `useTraffic`, because a direct import would load them eagerly.

export { TRAFFIC as topic } from '../../../../projections/pictures/cluster/traffic/traffic-topic.ts';
export { RateCard, RateRowName } from './rate-rows.tsx';
export { TrafficActors } from './traffic-actors.tsx';
export { planTraffic, rowsThatFit } from './traffic-layout.ts';
export { trafficLines } from './traffic-lines.ts';
export { countBoxes, StoreLoads } from './store-loads.tsx';
