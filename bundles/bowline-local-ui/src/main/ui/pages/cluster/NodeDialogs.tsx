import type { ClusterNode } from '../../cluster';
import { useGet } from '../../hooks';
import { Copy } from '../../parts/Copy';
import { Dialog } from '../../parts/Dialog';
import { LogDialog } from '../../parts/LogDialog';
import { ProblemNotice } from '../../parts/Notice';
import { NODES } from './actions';

interface Props {
  node: ClusterNode;
  onClose: () => void;
}

/** What the programs of a node write. */
export function NodeLogs({ node, onClose }: Props) {
  return <LogDialog name={node.name} path={`${NODES}/${node.host}/logs`} onClose={onClose} />;
}

/** The secrets by which a deployer reaches what a node runs. */
export function NodeCredentials({ node, onClose }: Props) {
  const [answer, failed] = useGet<{ credentials: Record<string, string> }>(`${NODES}/${node.host}/credentials`);
  const found = answer && Object.entries(answer.credentials);
  return (
    <Dialog wide title={`Credentials of ${node.name}`} onClose={onClose}>
      <ProblemNotice problem={failed} />
      {found?.length === 0 && <p>What this node runs has no credentials.</p>}
      {found?.map(([name, text]) => (
        <details class="file" key={name}>
          <summary>{name}</summary>
          <Copy text={text} label={`Copy ${name}`} />
          <pre class="output">{text}</pre>
        </details>
      ))}
    </Dialog>
  );
}
