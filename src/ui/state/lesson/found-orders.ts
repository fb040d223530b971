// The wrong orders that the student has found in lessons. Later steps with the same schedule show that order, also in the
// lessons that follow.

import { create } from 'zustand';
import { recall, remember } from '../../platform/memory.ts';
import { stepShown, useScene } from './scene-store.ts';

const KEY = 'found-orders';

/** Each order is stored under the `text` of its step's schedule. */
const useFoundOrders = create<Readonly<Record<string, unknown>>>()(
  () => recall('sessionStorage', KEY) ?? {},
);

export function noteWrongOrder(text: string, order: string): void {
  useFoundOrders.setState({ [text]: order });
  remember('sessionStorage', KEY, useFoundOrders.getState());
}

export const useFoundOrder = (text: string): string | null =>
  useFoundOrders(({ [text]: order }) => (typeof order === 'string' ? order : null));

/** The step on the screen asks for a wrong order, and the student has found none yet. */
export function useAwaitsOrder(): boolean {
  const schedule = useScene((state) => stepShown(state)?.schedule);
  return useFoundOrder(schedule?.text ?? '') === null && schedule?.show === 'turns';
}
