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

/** Sends a test to the receivers of alerts, and shows which of them took it. */
export function Alerts() {
  const [deliveries, show] = useState<AlertsDelivery[]>([]);
  const [busy, failed, send] = useAction(() => {
    show([]);
    return post<Items<AlertsDelivery>>('/alerts/test').then(({ items }) => show(items));
  });
  const button = (
    <Button icon="flag" busy={busy} reason={useRole('admin')} onClick={send}>
      Send a test
    </Button>
  );
  return (
    <Card
      title="Alerts"
      hint="A webhook or a command is told when something needs a person. Set them on the page Configuration."
      actions={button}
    >
      <ProblemNotice problem={failed} />
      {deliveries.map((delivery) => (
        <Notice key={delivery.receiver} kind={delivery.delivered ? 'good' : 'bad'}>
          <strong>
            The {delivery.receiver} {delivery.delivered ? 'took' : 'did not take'} the test
          </strong>
          {delivery.problem && <p>{sentence(delivery.problem)}</p>}
        </Notice>
      ))}
    </Card>
  );
}
