// Reads the state of the static screen shown before the app loads. A script in index.html keeps it in `data-early`.

const { dataset } = document.documentElement;

export const hasEarlyScreen = (): boolean => ['shown', 'pressed'].includes(dataset['early'] ?? '');

export const wasPressedEarly = (): boolean => dataset['early'] === 'pressed';

export function removeEarlyScreen(): void {
  document.querySelector('.early')?.remove();
  delete dataset['early'];
}
