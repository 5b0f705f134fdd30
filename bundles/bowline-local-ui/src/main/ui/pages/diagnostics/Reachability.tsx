import { useEffect, useRef, useState } from 'preact/hooks';
import type { HostCheck, HostRow, Problem } from '../../api';
import { sentence } from '../../format';
import { post, problem } from '../../http';
import { Button } from '../../parts/Button';
import { Card } from '../../parts/Card';
import { Chip, HealthCell, Why } from '../../parts/Chip';
import { Icon } from '../../parts/Icon';
import { Table } from '../../parts/Table';
import { self, useNow, useStore } from '../../store';
import { LastContact } from '../hosts/Row';

/** Browsers allow six connections per host, and the rest of the page needs some of them. */
const MAX_PARALLEL_CHECKS = 3;

type CheckState = 'busy' | HostCheck | { failed: Problem };

/** Shows the health of each host, and tests the connection to it on demand. */
export function Reachability() {
  useNow(5000);
  const state = useStore();
  const [checks, show] = useState<Record<string, CheckState>>({});
  const [busy, setBusy] = useState(false);
  const shown = useRef(true);
  useEffect(() => () => void (shown.current = false), []);
  const here = self(state)?.name ?? 'this host';
  const others = state.hosts.filter((host) => !host.self);
  const check = async (host: HostRow) => {
    const put = (what: CheckState) => show((now) => ({ ...now, [host.id]: what }));
    put('busy');
    try {
      const response = await post<HostCheck>(`/hosts/${host.id}/check`);
      put(response);
    } catch (error) {
      put({ failed: problem(error) });
    }
  };
  const checkAll = async () => {
    const waiting = [...others];
    const work = async () => {
      for (let host = waiting.shift(); host && shown.current; host = waiting.shift()) {
        await check(host);
      }
    };
    setBusy(true);
    await Promise.all(Array.from({ length: MAX_PARALLEL_CHECKS }, work));
    setBusy(false);
  };
  const viewer = state.session?.role === 'viewer' ? 'Viewers cannot run connection checks.' : null;
  const button = (
    <Button
      icon="pulse"
      reason={viewer ?? (others.length === 0 ? 'No other hosts are linked.' : null)}
      busy={busy}
      onClick={() => void checkAll()}
    >
      Check all
    </Button>
  );
  return (
    <Card title="Health and reachability" actions={button}>
      <Table
        label="Health and reachability"
        columns={['Host', 'Health', 'Last contact', `Connection from ${here}`]}
        actions
      >
        {state.hosts.map((host) => (
          <tr key={host.id} class={host.self ? 'mine' : undefined}>
            <th scope="row">
              {host.name} {host.self && <span class="tag">this host</span>}
              <small>{host.addresses.join(', ')}</small>
            </th>
            <td>
              <HealthCell cell={host.health} lastContact={host.lastContact} />
            </td>
            <td class="number" data-label="Last contact">
              <LastContact host={host} />
            </td>
            <td aria-live="polite">
              <CheckResult host={host} checks={checks[host.id]} />
            </td>
            <td class="end">
              <Button
                label={`Run check on ${host.name}`}
                busy={checks[host.id] === 'busy'}
                reason={host.self ? 'You are already connected to this host.' : viewer}
                onClick={() => void check(host)}
              >
                Run check
              </Button>
            </td>
          </tr>
        ))}
      </Table>
    </Card>
  );
}

function CheckResult({ host, checks }: { host: HostRow; checks: CheckState | undefined }) {
  if (host.self) return <>not applicable</>;
  if (!checks) return <span class="hint">not checked yet</span>;
  if (checks === 'busy') {
    return (
      <span class="hint">
        <Icon name="sync" spin /> connecting …
      </span>
    );
  }
  if ('failed' in checks) {
    const { title, detail, fix } = checks.failed;
    return (
      <Verdict good={false} text="Failed" reason={[title, detail ?? ''].map(sentence).join(' ')} fix={fix ?? ''} />
    );
  }
  return (
    <span class="tries">
      {checks.tries.map((one) => (
        <Verdict
          good={!one.failed}
          text={one.failed ? `${one.endpoint} unreachable` : `${one.endpoint} in ${one.millis} ms`}
          reason={one.failed ? sentence(one.failed.detail || one.failed.title) : ''}
          fix={one.failed?.fix ?? ''}
        />
      ))}
      {checks.standing && <small>{checks.standing}</small>}
    </span>
  );
}

function Verdict(props: { good: boolean; text: string; reason: string; fix: string }) {
  const { good, text, reason, fix } = props;
  return (
    <span class="cell">
      <Chip tone={good ? 'good' : 'bad'} icon={good ? 'check' : 'off'} text={text} />
      <Why cell={{ reason, fix }} />
    </span>
  );
}
