import { useState } from 'preact/hooks';
import type { AlertsDelivery, ItemList } from 'rest';
import type { Problem } from '../../api';
import { sentence } from '../../format';
import { post, problem } from '../../http';
import { Button } from '../../parts/Button';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { useStore } from '../../store';

/** Sends a test to the receivers of alerts, and shows which of them took it. */
export function Alerts() {
  const { session } = useStore();
  const [busy, setBusy] = useState(false);
  const [deliveries, show] = useState<AlertsDelivery[]>([]);
  const [failed, fail] = useState<Problem | null>(null);
  const send = async () => {
    setBusy(true);
    show([]);
    fail(null);
    try {
      show((await post<ItemList<AlertsDelivery>>('/alerts/test')).items);
    } catch (error) {
      fail(problem(error));
    }
    setBusy(false);
  };
  return (
    <section class="card flush" aria-labelledby="alerts-title">
      <div class="card-head">
        <div>
          <h2 id="alerts-title">Alerts</h2>
          <p class="hint">
            A webhook or a command is told when something needs a person. Set them on the page
            Configuration.
          </p>
        </div>
        <Button
          icon="flag"
          busy={busy}
          reason={session?.role === 'admin' ? null : 'Only an admin may send a test.'}
          reasonAs="tip"
          onClick={() => void send()}
        >
          Send a test
        </Button>
      </div>
      {failed && (
        <div class="inset">
          <ProblemNotice problem={failed} />
        </div>
      )}
      {deliveries.map((delivery) => (
        <div class="inset" key={delivery.receiver}>
          <Notice kind={delivery.delivered ? 'good' : 'bad'}>
            <strong>
              The {delivery.receiver} {delivery.delivered ? 'took' : 'did not take'} the test
            </strong>
            {delivery.problem && <p>{sentence(delivery.problem)}</p>}
          </Notice>
        </div>
      ))}
    </section>
  );
}
