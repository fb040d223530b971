// The parts of the cluster picture that are needed only under traffic. Get them from `useTraffic`, because a direct
// import would load them immediately.

export { TRAFFIC as topic } from '../../../../projections/pictures/cluster/traffic/traffic-topic.ts';
export { RateCard, RateRowName } from './rate-rows.tsx';
export { TrafficActors } from './traffic-actors.tsx';
export { planTraffic, rowsThatFit } from './traffic-layout.ts';
export { trafficLines } from './traffic-lines.ts';
export { countBoxes, StoreLoads } from './store-loads.tsx';
