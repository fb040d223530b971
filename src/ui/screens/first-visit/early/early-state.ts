// Reads the state of the static first screen, which the script in index.html records in `data-early`.

const { dataset } = document.documentElement;

export const hasEarlyScreen = (): boolean => ['shown', 'pressed'].includes(dataset['early'] ?? '');

export const wasPressedEarly = (): boolean => dataset['early'] === 'pressed';

export function removeEarlyScreen(): void {
  document.querySelector('.early')?.remove();
  delete dataset['early'];
}
