import type { SettingPlan } from '../../config';
import { Notice } from '../../parts/Notice';

/** Warns about the hosts that will not apply a planned change, with one notice per reason. */
export function NotApplied({ plan }: { plan: SettingPlan }) {
  const reasons = Array.from(new Set(plan.notApplied.map((host) => host.reason)));
  return (
    <>
      {reasons.map((reason) => {
        const hosts = plan.notApplied.filter((host) => host.reason === reason);
        const where = hosts.length === plan.hosts.length ? 'any host' : hosts.map((host) => host.name).join(', ');
        return (
          <Notice kind="warn">
            <strong>This setting will not be applied on {where}.</strong> {reason}
            <p class="fix">{hosts[0].fix}</p>
          </Notice>
        );
      })}
    </>
  );
}
