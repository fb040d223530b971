// The compiler runs these checks: `tsc` fails if a line under `@ts-expect-error` compiles.
import { expectTypeOf, test } from 'vitest';
import type { AllFields, RequiredField, DeepRequired } from './all-fields.ts';

type Peer = { readonly id: number; readonly store: number };
type Witness = Peer & { readonly isWitness?: true };

test('AllFields fails to compile if a field is not listed', () => {
  expectTypeOf<AllFields<Witness, 'id store' | 'isWitness'>>().toEqualTypeOf<Witness>();
  // @ts-expect-error `store` is missing.
  expectTypeOf<AllFields<Peer, 'id'>>();
  // @ts-expect-error An optional field counts too.
  expectTypeOf<AllFields<Witness, 'id store'>>();
  // @ts-expect-error So does a field that only one member of a union has.
  expectTypeOf<AllFields<Peer | Witness, 'id store'>>();
});

test('DeepRequired requires optional fields at any depth', () => {
  type Region = DeepRequired<{ readonly peers: readonly Witness[] }>;
  expectTypeOf({ peers: [{ id: 1, store: 1, isWitness: true as const }] }).toExtend<Region>();
  expectTypeOf({ peers: [{ id: 1, store: 1 }] }).not.toExtend<Region>();
  expectTypeOf<RequiredField<Witness>>().toEqualTypeOf<'id' | 'store'>();
});
