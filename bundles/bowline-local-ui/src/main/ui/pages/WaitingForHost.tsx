import { sentence } from '../format';
import { Notice } from '../parts/Notice';
import { useStore } from '../store';
import { EntryPage } from './EntryPage';

export function WaitingForHost() {
  const { startupError } = useStore();
  return (
    <EntryPage title="Waiting for this host">
      <Notice kind="warn">
        <strong>{startupError?.title}</strong>
        <p>{sentence(startupError?.detail ?? '')}</p>
        <p class="fix">{startupError?.fix}</p>
        <p>Retrying every two seconds.</p>
      </Notice>
    </EntryPage>
  );
}
