import { useId } from 'preact/hooks';
import { ROLE_WORDS, type Candidate, type NodeRole, type NodeRequest } from '../../cluster';
import { because } from '../../parts/Button';
import { useStore } from '../../store';
import { missingRoleToLead } from './actions';

/** The role chosen for each host, keyed by host ID. Unselected hosts have no role. */
export type Roles = Record<string, NodeRole | undefined>;

/** Returns the selected roles, ignoring hosts that are no longer candidates. */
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

/**
 * Lets the user select a role for each host that is not yet in the cluster. Ineligible hosts are listed with the
 * reason.
 */
export function HostRoles({ hosts, roles, onRoles, locked }: Props) {
  const order = (host: Candidate) => (host.self ? 0 : host.unfit ? 2 : 1);
  const sorted = hosts.slice().sort((one, other) => order(one) - order(other));
  if (sorted.length === 0) return <p class="hint">All linked hosts are already in the cluster.</p>;
  return (
    <ul class="host-roles" aria-label="Hosts and roles">
      {sorted.map((host) => (
        <HostRole
          key={host.host}
          host={host}
          role={roles[host.host]}
          reason={host.unfit ? because(host.unfit) : host.self && locked ? locked : null}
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
  /** Why the host is ineligible, or why its role is fixed. */
  reason: string | null;
  fixed: boolean;
  onRole: (role: NodeRole | undefined) => void;
}

function HostRole({ host, role, reason, fixed, onRole }: RowProps) {
  const id = useId();
  const adminOnly = missingRoleToLead(useStore()) !== null && !fixed;
  return (
    <li class={reason && !role ? 'unfit' : undefined}>
      <span>
        <strong>{host.name}</strong> {host.self && <span class="tag">this host</span>}{' '}
        <small>{host.address}</small>
        {reason && (
          <span class="cell-why" id={`${id}-reason`}>
            {reason}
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
          disabled={fixed || (Boolean(reason) && !role)}
          aria-describedby={reason ? `${id}-reason` : undefined}
          onChange={(event) => onRole((event.currentTarget.value || undefined) as NodeRole)}
        >
          <option value="">{reason ? 'Not eligible' : 'Not in the cluster'}</option>
          <option value="control-plane" disabled={adminOnly}>
            {ROLE_WORDS['control-plane'] + (adminOnly ? ' (admins only)' : '')}
          </option>
          <option value="worker">{ROLE_WORDS.worker}</option>
        </select>
      </span>
    </li>
  );
}
