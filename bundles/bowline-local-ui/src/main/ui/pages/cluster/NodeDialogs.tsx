import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { askAgain } from '../../again';
import type { Problem } from '../../api';
import type { ClusterNode, LogPage } from '../../cluster';
import { call, get, problem } from '../../http';
import { Button } from '../../parts/Button';
import { Copy } from '../../parts/Copy';
import { Dialog } from '../../parts/Dialog';
import { ProblemNotice } from '../../parts/Notice';
import { NODES } from './actions';

interface Props {
  node: ClusterNode;
  onClose: () => void;
}

const KEPT = 1000; // lines
const PAUSE_MS = 1000;

/** The last lines of a node and, once a second, the new ones. */
function useLog(host: string): [string[] | null, Problem | null] {
  const [lines, setLines] = useState<string[] | null>(null);
  const [failed, setFailed] = useState<Problem | null>(null);
  useEffect(() => {
    let cursor = '';
    const path = () => `${NODES}/${host}/logs?lines=${KEPT}&after=${encodeURIComponent(cursor)}`;
    const take = (page: LogPage | { failed: Problem }) => {
      setFailed('failed' in page ? page.failed : null);
      if ('lines' in page) {
        cursor = page.cursor;
        setLines((before) => (before ?? []).concat(page.lines).slice(-KEPT));
      }
      return true;
    };
    return askAgain((more) => call<LogPage>('GET', path(), undefined, more), take, PAUSE_MS);
  }, [host]);
  return [lines, failed];
}

/** What the programs of a node write; it stays at the end unless the reader has scrolled up. */
export function NodeLogs({ node, onClose }: Props) {
  const [lines, failed] = useLog(node.host);
  const box = useRef<HTMLPreElement>(null);
  const atEnd = useRef(true);
  const text = lines?.join('\n') ?? '';
  useLayoutEffect(() => {
    if (box.current && atEnd.current) box.current.scrollTop = box.current.scrollHeight;
  }, [text]);
  const scrolled = () => {
    const log = box.current;
    if (log) atEnd.current = log.scrollHeight - log.scrollTop - log.clientHeight < 24;
  };
  return (
    <Dialog
      wide
      title={`Logs of ${node.name}`}
      onClose={onClose}
      actions={
        <>
          <Copy text={text} label="Copy the logs" />
          <Button onClick={onClose}>Close</Button>
        </>
      }
    >
      <ProblemNotice problem={failed} />
      <pre class="output log" ref={box} tabIndex={0} role="log" aria-label="Logs" onScroll={scrolled}>
        {lines?.length === 0 ? 'Nothing was written yet.' : text}
      </pre>
      <p class="hint">The last {KEPT} lines. New ones appear by themselves.</p>
    </Dialog>
  );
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
