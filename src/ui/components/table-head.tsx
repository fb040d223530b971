// Renders a table's header row.

import type { ReactNode } from 'react';

export const TableHead = ({ names }: { readonly names: readonly ReactNode[] }): ReactNode => (
  <thead>
    <tr>
      {names.map((name, i) => (
        <th key={i} scope="col">
          {name}
        </th>
      ))}
    </tr>
  </thead>
);
