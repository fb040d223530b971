// The cluster picture's parts for traffic. Get them from `useTraffic`, because a direct import would load them eagerly.

export { TRAFFIC as topic } from '../../../../projections/pictures/cluster/traffic/traffic-topic.ts';
export { ClientsCard } from './clients-card.tsx';
export { RequestFlow } from './request-flow.tsx';
export { StoreLoads } from './store-loads.tsx';
export { planActors } from './traffic-layout.ts';
