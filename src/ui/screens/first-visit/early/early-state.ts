// What the script in index.html has noted in `data-early` about the first screen of the HTML.

const { dataset } = document.documentElement;

export const hasEarlyScreen = (): boolean => ['shown', 'pressed'].includes(dataset['early'] ?? '');

export const wasPressedEarly = (): boolean => dataset['early'] === 'pressed';

export function removeEarlyScreen(): void {
  document.querySelector('.early')?.remove();
  delete dataset['early'];
}
