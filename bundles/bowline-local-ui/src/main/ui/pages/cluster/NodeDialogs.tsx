import { useEffect, useState } from 'preact/hooks';
import type { Problem } from '../../api';
import type { ClusterNode } from '../../cluster';
import { get, problem } from '../../http';
import { Button } from '../../parts/Button';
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
  const [found, setFound] = useState<[string, string][] | null>(null);
  const [failed, setFailed] = useState<Problem | null>(null);
  useEffect(() => {
    get<{ credentials: Record<string, string> }>(`${NODES}/${node.host}/credentials`).then(
      ({ credentials }) => setFound(Object.entries(credentials)),
      (error) => setFailed(problem(error)),
    );
  }, [node.host]);
  return (
    <Dialog
      wide
      title={`Credentials of ${node.name}`}
      onClose={onClose}
      actions={<Button onClick={onClose}>Close</Button>}
    >
      <ProblemNotice problem={failed} />
      {found?.length === 0 && <p>What this node runs has no credentials.</p>}
      {found?.map(([name, text]) => (
        <details class="mirror" key={name}>
          <summary>{name}</summary>
          <Copy text={text} label={`Copy ${name}`} />
          <pre class="output">{text}</pre>
        </details>
      ))}
    </Dialog>
  );
}
