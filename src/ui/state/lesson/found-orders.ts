// Remembers the transaction interleavings (orders) with which the student produced a wrong result, so that later steps
// and lessons can show the same one.

import { create } from 'zustand';
import { readLocal, writeLocal } from '../../platform/web-storage.ts';
import { stepShown, useScene } from './scene-store.ts';
import { ownedNow, useOwnedName } from './task-store.ts';

const KEY = 'found-orders';

/** Each order is stored under the owned name of its step's schedule `text`. */
const useFoundOrders = create<Readonly<Record<string, unknown>>>()(
  () => readLocal('sessionStorage', KEY) ?? {},
);

export function noteWrongOrder(text: string, order: string): void {
  useFoundOrders.setState({ [ownedNow(text)]: order });
  writeLocal('sessionStorage', KEY, useFoundOrders.getState());
}

export function useFoundOrder(text: string): string | null {
  const name = useOwnedName(text);
  return useFoundOrders(({ [name]: order }) => (typeof order === 'string' ? order : null));
}

/** Whether the current step asks for an interleaving that gives a wrong result, and the student has not found one yet. */
export function useAwaitsOrder(): boolean {
  const schedule = useScene((state) => stepShown(state)?.schedule);
  return useFoundOrder(schedule?.text ?? '') === null && schedule?.show === 'turns';
}
