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

/** Shows the output of a node's programs. */
export function NodeLogs({ node, onClose }: Props) {
  return <LogDialog name={node.name} path={`${NODES}/${node.host}/logs`} onClose={onClose} />;
}

/** Shows the credentials that a deployer needs to access a node's programs. */
export function NodeCredentials({ node, onClose }: Props) {
  const [response, failed] = useGet<{ credentials: Record<string, string> }>(`${NODES}/${node.host}/credentials`);
  const found = response && Object.entries(response.credentials);
  return (
    <Dialog wide title={`Credentials for ${node.name}`} onClose={onClose}>
      <ProblemNotice problem={failed} />
      {found?.length === 0 && <p>This node has no credentials.</p>}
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
