// Generates the manual's table of the gRPC calls that the playground supports, from its service definitions.

import { PD_SERVICES, STORE_SERVICES } from '../playground/services.ts';
import { code, codes, table, type ManualParts } from './markup.ts';

export const playgroundParts = (): ManualParts => ({
  calls: table(
    ['Port', 'Service', 'Calls that work'],
    Object.entries({ PD: PD_SERVICES, Store: STORE_SERVICES }).flatMap(([port, services]) =>
      Object.entries(services).map(([service, methods]) => {
        const working = Object.keys(methods).filter((rpc) => methods[rpc]?.request !== null);
        return [port, code(service), codes(working.toSorted())];
      }),
    ),
  ),
});
