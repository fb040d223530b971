// Checks the narrator's headlines about key events in a run against the journal.

import type { Claim } from '../../../projections/explanations/narrator/narration.ts';
import type { JournalFacts } from './journal-facts.ts';

type TurningPoint = Extract<
  Claim,
  { type: 'tie' | 'gap' | 'stranded' | 'discarded' | 'retried' | 'caught-up' | 'asked' }
>;

/** Whether the journal supports the claim. */
export function isTurningPoint(facts: JournalFacts, claim: TurningPoint): boolean {
  const isInRegion = ({ event }: { event: { region: number } }): boolean =>
    'region' in claim && event.region === claim.region;
  const wins = facts.all('raft/became-leader').filter(isInRegion);
  switch (claim.type) {
    // Several stores were candidates in a term that nobody won.
    case 'tie': {
      const candidacies = facts
        .all('raft/became-candidate')
        .filter((each) => isInRegion(each) && each.event.term === claim.term);
      return (
        claim.stores.length > 1 &&
        claim.stores.every((store) => candidacies.some(({ node }) => node === store)) &&
        wins.every(({ event }) => event.term !== claim.term)
      );
    }
    // The interval runs from a command, a crash or a step-down to the next election win.
    case 'gap': {
      const causes = [
        ...facts.all('command/given'),
        ...facts.all('node/killed'),
        ...facts.all('node/panicked'),
        ...facts.all('raft/became-follower').filter(isInRegion),
      ];
      return (
        causes.some(({ at }) => at === claim.from) &&
        wins.find(({ at }) => at > claim.from)?.at === claim.to
      );
    }
    // The store was the first to log the entry. It is stranded until it is committed there, or discarded by a
    // truncation or a snapshot.
    case 'stranded':
    case 'discarded': {
      const { store, index, term } = claim;
      const logged = facts
        .all('raft/appended')
        .find(
          (each) =>
            isInRegion(each) &&
            each.event.entries.some((entry) => entry.index === index && entry.term === term),
        );
      if (logged?.node !== store) return false;
      const later = [
        ...facts.all('raft/truncated').filter(({ event }) => event.from <= index),
        ...facts.all('raft/snapshot-restored'),
        ...facts.all('raft/committed').filter(({ event }) => event.index >= index),
      ].filter((each) => isInRegion(each) && each.node === store && each.at >= logged.at);
      const [outcome] = later.toSorted((a, b) => a.at - b.at);
      return claim.type === 'stranded'
        ? outcome === undefined
        : outcome !== undefined && outcome.event.type !== 'raft/committed';
    }
    case 'retried':
      return facts
        .all('raftstore/proposed')
        .some(
          (each) =>
            isInRegion(each) && each.event.client === claim.client && each.event.term > claim.term,
        );
    case 'caught-up': {
      const isSince = ({ node, at }: { node: string; at: number }): boolean =>
        node === claim.store && at >= claim.since && at <= claim.at;
      const entries = facts
        .all('raft/appended')
        .filter(isSince)
        .flatMap(({ event }) => event.entries);
      return (
        entries.length >= claim.entries &&
        facts.all('raft/snapshot-restored').filter(isSince).length >= claim.snapshots
      );
    }
    case 'asked':
      return [...facts.all('client/lock-met'), ...facts.all('client/lock-settled')].some(
        ({ event }) =>
          event.op === claim.op &&
          event.lockTs === claim.holder &&
          ('status' in event ? event.status : null) === claim.status,
      );
  }
}
