import type { HostState, OnHost, Setting } from '../../config';
import { many } from '../../format';
import { Chip, type Tone, Why } from '../../parts/Chip';
import type { IconName } from '../../parts/Icon';

const STYLES: Record<HostState, [Tone, IconName, string]> = {
  applied: ['good', 'check', 'Applied'],
  kept: ['warn', 'warn', 'Not applied'],
  pending: ['busy', 'clock', 'Pending'],
  failed: ['bad', 'cross', 'Failed'],
};

/** Groups the hosts by state. For hosts that have not applied the setting, shows the reason. */
export function HostStates({ setting }: { setting: Setting }) {
  return (
    <ul class="host-states">
      {groupByState(setting.hosts).map((hosts) => {
        const [tone, icon, word] = STYLES[hosts[0].state];
        const none = hosts[0].state === 'kept' && hosts.length === setting.hosts.length && hosts.length > 1;
        const where = setting.scope === 'host' ? '' : ` on ${none ? 'any host' : names(hosts, setting.hosts.length)}`;
        return (
          <li class="cell">
            <Chip tone={tone} icon={icon} text={word + where} />
            <Why cell={hosts[0]} />
          </li>
        );
      })}
    </ul>
  );
}

function names(hosts: OnHost[], all: number): string {
  if (hosts.length === all && all > 1) return `all ${all} hosts`;
  return hosts.length < 3 ? hosts.map((host) => host.name).join(', ') : many(hosts.length, 'host');
}

function groupByState(hosts: OnHost[]): OnHost[][] {
  const found = new Map<string, OnHost[]>();
  hosts.forEach((host) => {
    const key = `${host.state} ${host.reason}`;
    found.set(key, (found.get(key) ?? []).concat(host));
  });
  return Array.from(found.values());
}
