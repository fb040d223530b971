// Estimates how much memory data takes, so that buffers can be limited by size. The estimate is the same in every host.

/** The bytes of an object's or a string's header, and of one field, element or number. */
const HEADER = 16;
const SLOT = 4;

/** The approximate bytes of plain data, Maps and Sets. A shared part counts each time. The data must have no cycles. */
export function sizeOf(value: unknown): number {
  if (typeof value === 'string') return SLOT + value.length;
  if (typeof value !== 'object' || value === null) return SLOT;
  let size = SLOT + HEADER;
  if (Array.isArray(value) || value instanceof Map || value instanceof Set)
    for (const item of value) size += sizeOf(item);
  else for (const name in value) size += sizeOf((value as Record<string, unknown>)[name]);
  return size;
}
