import { drawMix } from './storm/swarm-mix.ts';
import { runSwarmOnce } from './storm/swarm-storm.ts';
import { writeFileSync } from 'node:fs';
export async function main(): Promise<void> {}
const [from = 101, count = 10] = process.argv.slice(2).map(Number);
const broken = process.argv[4] ? [process.argv[4]] : [];
for (let seed = from, n = 0; n < count; seed++) {
  if (!drawMix(seed).drawn.includes('lost-majority')) continue;
  n++;
  const t = process.cpuUsage();
  try {
    const r = await runSwarmOnce(seed, broken);
    const u = process.cpuUsage(t);
    console.log(
      seed,
      Math.round(u.user / 1000),
      r.counts.records,
      r.breaches.slice(0, 2).join(' | ').slice(0, 330),
    );
    if (r.breaches.length) writeFileSync(`/tmp/st-${seed}.json`, JSON.stringify(r.recording));
  } catch (e) {
    console.log(seed, 'THROW', (e as Error).stack?.slice(0, 600));
  }
}
