import {
  Button,
  Card,
  Notice,
  post,
  ProblemNotice,
  sentence,
  useAction,
  useRole,
  useState,
  type Items,
} from 'bowline';
import type { AlertsDelivery } from 'rest';

/** Sends a test alert to each receiver and shows the results. */
export function Alerts() {
  const [deliveries, show] = useState<AlertsDelivery[]>([]);
  const [busy, failed, send] = useAction(() => {
    show([]);
    return post<Items<AlertsDelivery>>('/alerts/test').then(({ items }) => show(items));
  });
  const button = (
    <Button icon="flag" busy={busy} reason={useRole('admin')} onClick={send}>
      Send test alert
    </Button>
  );
  return (
    <Card
      title="Alerts"
      hint="Alerts report problems to a webhook or a command. Set them up on the Configuration page."
      actions={button}
    >
      <ProblemNotice problem={failed} />
      {deliveries.map((delivery) => (
        <Notice key={delivery.receiver} kind={delivery.delivered ? 'good' : 'bad'}>
          <strong>
            The test alert {delivery.delivered ? 'was' : 'could not be'} delivered to the {delivery.receiver}
          </strong>
          {delivery.problem && <p>{sentence(delivery.problem)}</p>}
        </Notice>
      ))}
    </Card>
  );
}
