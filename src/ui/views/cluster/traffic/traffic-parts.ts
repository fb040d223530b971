// What the picture needs only under traffic. Get it from `useTraffic`, because an import would load it at once.

export { TRAFFIC as topic } from '../../../../projections/pictures/cluster/traffic/traffic-topic.ts';
export { RateCard, RateRowName } from './rate-rows.tsx';
export { TrafficActors } from './traffic-actors.tsx';
export { planTraffic, rowsThatFit } from './traffic-layout.ts';
export { trafficLines } from './traffic-lines.ts';
export { countBoxes, StoreLoads } from './store-loads.tsx';
