import { useId } from 'preact/hooks';
import { ROLE_WORDS, type Candidate, type NodeRole, type NodeRequest } from '../../cluster';
import { because } from '../../parts/Button';
import { useStore } from '../../store';
import { notYoursToLead } from './actions';

/** The role that is chosen for each host, by id; none for a host that is not chosen. */
export type Roles = Record<string, NodeRole | undefined>;

/** What was chosen for hosts that are still there. */
export const nodeRequests = (roles: Roles, hosts: Candidate[]): NodeRequest[] =>
  hosts.flatMap(({ host }) => {
    const role = roles[host];
    return role ? [{ host, role }] : [];
  });

interface Props {
  hosts: Candidate[];
  roles: Roles;
  onRoles: (roles: Roles) => void;
  /** Why the role of this host cannot be changed. */
  locked?: string;
}

/** The free hosts, each with the role it is to have; those that can get none say why. */
export function HostRoles({ hosts, roles, onRoles, locked }: Props) {
  const order = (host: Candidate) => (host.self ? 0 : host.unfit ? 2 : 1);
  const sorted = hosts.slice().sort((one, other) => order(one) - order(other));
  if (sorted.length === 0) return <p class="hint">Every linked host is in the cluster already.</p>;
  return (
    <ul class="host-roles" aria-label="Hosts and roles">
      {sorted.map((host) => (
        <HostRole
          key={host.host}
          host={host}
          role={roles[host.host]}
          why={host.unfit ? because(host.unfit) : host.self && locked ? locked : null}
          fixed={host.self && Boolean(locked)}
          onRole={(role) => onRoles({ ...roles, [host.host]: role })}
        />
      ))}
    </ul>
  );
}

interface RowProps {
  host: Candidate;
  role: NodeRole | undefined;
  /** Why it can get no role, or keeps the one that it has. */
  why: string | null;
  fixed: boolean;
  onRole: (role: NodeRole | undefined) => void;
}

function HostRole({ host, role, why, fixed, onRole }: RowProps) {
  const id = useId();
  const adminOnly = notYoursToLead(useStore()) !== null && !fixed;
  return (
    <li class={why && !role ? 'unfit' : undefined}>
      <span>
        <strong>{host.name}</strong> {host.self && <span class="tag">this host</span>}{' '}
        <small>{host.address}</small>
        {why && (
          <span class="cell-why" id={`${id}-why`}>
            {why}
          </span>
        )}
      </span>
      <span class="select">
        <label class="unseen" for={id}>
          Role of {host.name}
        </label>
        <select
          id={id}
          value={role ?? ''}
          disabled={fixed || (Boolean(why) && !role)}
          aria-describedby={why ? `${id}-why` : undefined}
          onChange={(event) => onRole((event.currentTarget.value || undefined) as NodeRole)}
        >
          <option value="">{why ? 'Not possible' : 'Not in the cluster'}</option>
          <option value="control-plane" disabled={adminOnly}>
            {ROLE_WORDS['control-plane'] + (adminOnly ? ' (admins only)' : '')}
          </option>
          <option value="worker">{ROLE_WORDS.worker}</option>
        </select>
      </span>
    </li>
  );
}
