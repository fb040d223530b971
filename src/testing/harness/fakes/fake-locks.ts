// A minimal fake of the browser's lock manager. Locks are exclusive, and are granted in request order.

export function fakeLocks(): LockManager {
  const tails = new Map<string, Promise<unknown>>();
  const held = new Set<string>();
  const request = (name: string, _options: unknown, use: (lock: object) => Promise<unknown>) => {
    const turn = (tails.get(name) ?? Promise.resolve()).then(async () => {
      held.add(name);
      await use({ name });
      held.delete(name);
    });
    tails.set(name, turn);
    return turn;
  };
  const query = () => Promise.resolve({ held: [...held].map((name) => ({ name })) });
  return { request, query } as unknown as LockManager;
}
