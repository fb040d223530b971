// The button that closes a dialog, card or notice.

import { Button } from './button.tsx';

/** `label` is the accessible name, which says what the button closes. */
export const CloseButton = ({ closes, onClose }: { closes: string; onClose: () => void }) => (
  <Button look="bare small" icon="close" aria-label={closes} onClick={onClose} />
);
