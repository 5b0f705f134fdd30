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

/** Checks at a time: a browser keeps six connections to a host, and the pages need some. */
const AT_ONCE = 3;

type Seen = 'busy' | HostCheck | { failed: Problem };

/** Health of each host, and whether it answers this one now. */
export function Reachability() {
  useNow(5000);
  const state = useStore();
  const [seen, show] = useState<Record<string, Seen>>({});
  const [busy, setBusy] = useState(false);
  const shown = useRef(true);
  useEffect(() => () => void (shown.current = false), []);
  const here = self(state)?.name ?? 'this host';
  const others = state.hosts.filter((host) => !host.self);
  const check = async (host: HostRow) => {
    const put = (what: Seen) => show((now) => ({ ...now, [host.id]: what }));
    put('busy');
    try {
      const answer = await post<HostCheck>(`/hosts/${host.id}/check`);
      put(answer);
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
    await Promise.all(Array.from({ length: AT_ONCE }, work));
    setBusy(false);
  };
  const viewer = state.session?.role === 'viewer' ? 'A viewer may not dial hosts.' : null;
  const button = (
    <Button
      icon="pulse"
      reason={viewer ?? (others.length === 0 ? 'This host is linked to no other.' : null)}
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
        columns={['Host', 'Health', 'Last contact', `Dialled from ${here}`]}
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
              <Answer host={host} seen={seen[host.id]} />
            </td>
            <td class="end">
              <Button
                label={`Run check of ${host.name}`}
                busy={seen[host.id] === 'busy'}
                reason={host.self ? 'This page comes from this very host.' : viewer}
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

function Answer({ host, seen }: { host: HostRow; seen: Seen | undefined }) {
  if (host.self) return <>this page came from it</>;
  if (!seen) return <span class="hint">not checked yet</span>;
  if (seen === 'busy') {
    return (
      <span class="hint">
        <Icon name="sync" spin /> dialling …
      </span>
    );
  }
  if ('failed' in seen) {
    const { title, detail, fix } = seen.failed;
    return (
      <Verdict good={false} text="No answer" reason={[title, detail ?? ''].map(sentence).join(' ')} fix={fix ?? ''} />
    );
  }
  return (
    <span class="tries">
      {seen.tries.map((one) => (
        <Verdict
          good={!one.failed}
          text={one.failed ? `${one.endpoint} silent` : `${one.endpoint} in ${one.millis} ms`}
          reason={one.failed ? sentence(one.failed.detail || one.failed.title) : ''}
          fix={one.failed?.fix ?? ''}
        />
      ))}
      {seen.standing && <small>{seen.standing}</small>}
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
