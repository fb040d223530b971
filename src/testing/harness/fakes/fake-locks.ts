// Enough of a browser's lock manager for tests: exclusive locks, waited for in order.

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
