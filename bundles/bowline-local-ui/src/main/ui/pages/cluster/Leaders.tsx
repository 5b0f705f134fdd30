import { leads, type Cluster } from '../../cluster';
import { at, sentence } from '../../format';
import { Notice } from '../../parts/Notice';
import { leaderLost, nameOf, self, useStore } from '../../store';

/** Lists the cluster's leaders, and warns about an unsafe number of control-plane nodes. */
export function Leaders({ cluster }: { cluster: Cluster }) {
  const state = useStore();
  const me = self(state);
  if (cluster.state === 'deleting') {
    return (
      <Notice kind="warn">
        <strong>The cluster is being deleted</strong>
        <p>
          All hosts will return to Ready and stay linked. {nameOf(state, cluster.by)} will be the only
          leader.
        </p>
      </Notice>
    );
  }
  const here = cluster.nodes.some((node) => node.host === me?.id && leads(node));
  const onlyLeader = here && cluster.nodes.filter(leads).length === 1;
  return (
    <>
      {!onlyLeader && leaderLost(state) === 0 && (
        <Notice kind="info">
          <strong>Every control-plane node is a leader</strong>
          <p>
            {here
              ? 'You can upload content, change settings and link hosts on any of them: '
              : 'This host is not a leader. To upload content, change settings or link hosts, use one of these: '}
            {cluster.nodes.filter(leads).map((node, index) => (
              <>
                {index > 0 && ', '}
                <Name host={node.host} name={node.name} />
              </>
            ))}
            .
          </p>
        </Notice>
      )}
      {cluster.warning && (
        <Notice kind="warn">
          <strong>{sentence(cluster.warning)}</strong>
          <p class="fix">Add a control-plane node, or remove one.</p>
        </Notice>
      )}
    </>
  );
}

/** A link to another host's Local UI. */
function Name({ host, name }: { host: string; name: string }) {
  const row = useStore().hosts.find((one) => one.id === host);
  if (!row || row.self) return <b>{name}</b>;
  return (
    <a href={at(row.addresses[0], row.uiPort)} target="_blank" rel="noreferrer">
      {name}
    </a>
  );
}
