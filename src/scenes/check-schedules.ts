// Validates the transaction schedules in a lesson's steps. Each must parse and, if the student is asked to find an
// interleaving with a wrong result, such an interleaving must exist.

import { t } from '../language/translate.ts';
import { ALL_MODES_MAX, listOrders } from '../schedules/notation/orders.ts';
import { playOrders } from '../schedules/runs/play-orders.ts';
import { editionOf, type Scene } from './scene-format.ts';
import type { SceneFinding } from './scene-warnings.ts';
import { planOfStep } from './step-schedule.ts';

export async function checkSchedules(scene: Scene): Promise<SceneFinding[]> {
  const findings: SceneFinding[] = [];
  for (const [i, { id: step, schedule }] of scene.script.entries()) {
    if (schedule === undefined) continue;
    const path = ['script', i, 'schedule'];
    const read = planOfStep(schedule, editionOf(scene));
    if (!read.ok) {
      const says = t('step {step}: its schedule cannot be read. {reason}', {
        step,
        reason: read.reason,
      });
      findings.push({ ok: false, says, path: [...path, 'text'] });
      continue;
    }
    const { orders } = listOrders(read.plan.schedule);
    // Skip long searches, because the editor runs this check on every edit. `loom schedule` can do the full search.
    if (schedule.show !== 'turns' || orders.length > ALL_MODES_MAX) continue;
    const results = await playOrders({ plan: read.plan, orders });
    if (results.some(({ outcome }) => outcome === 'wrong')) continue;
    const says = t(
      'step {step}: no order of its schedule goes wrong, so there is none to find. Choose another `mode`',
      { step },
    );
    findings.push({ ok: false, says, path });
  }
  return findings;
}
