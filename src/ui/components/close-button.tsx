// The button that closes a dialog, card or notice.

import { Button } from './button.tsx';

/** `closes` is the accessible name, such as “Close help”. */
export const CloseButton = ({ closes, onClose }: { closes: string; onClose: () => void }) => (
  <Button look="bare small" icon="close" aria-label={closes} onClick={onClose} />
);
