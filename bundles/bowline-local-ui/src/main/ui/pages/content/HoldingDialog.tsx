import type { ContentItem, HostRow } from '../../api';
import { bytes } from '../../format';
import { useAction } from '../../hooks';
import { post } from '../../http';
import { Button } from '../../parts/Button';
import { Dialog } from '../../parts/Dialog';
import { Fact } from '../../parts/Fact';
import { ProblemNotice } from '../../parts/Notice';
import { HoldingCell } from './HoldingCell';
import { useHoldings } from './search';

interface Props {
  item: ContentItem;
  host: HostRow;
  onClose: () => void;
}

/** Shows the details of one content item on one host. */
export function HoldingDialog({ item, host, onClose }: Props) {
  const holding = useHoldings().of(item.digest, host.id);
  return (
    <Dialog
      title={`${item.name} on ${host.name}`}
      onClose={onClose}
      actions={
        <>
          {holding?.state !== 'synced' && <RetryNow host={host} />}
          <Button onClick={onClose}>Close</Button>
        </>
      }
    >
      <dl class="facts">
        <Fact name="State">
          <HoldingCell holding={holding} />
        </Fact>
        <Fact name="Size">{bytes(item.size)}</Fact>
        <Fact name="Digest">
          <code>{item.digest}</code>
        </Fact>
      </dl>
    </Dialog>
  );
}

function RetryNow({ host }: { host: HostRow }) {
  const [busy, failed, retry] = useAction(() => post('/sync/retry'));
  return (
    <>
      <ProblemNotice problem={failed} />
      <Button
        icon="sync"
        busy={busy}
        reason={host.self ? null : `To retry, open the Local UI on ${host.name}.`}
        onClick={retry}
      >
        Retry now
      </Button>
    </>
  );
}
