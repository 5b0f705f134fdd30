import { useId } from 'preact/hooks';
import { because } from '../../parts/Button';
import { useStore } from '../../store';

/** Lets the user select a host that is not yet in the cluster. Ineligible hosts are listed with the reason. */
export function Successor({ by, onPick }: { by: string; onPick: (host: string) => void }) {
  const id = useId();
  const hosts = useStore().cluster?.hosts ?? [];
  const unfit = hosts.filter((host) => host.unfit);
  return (
    <>
      <span class="select">
        <label for={id}>Replace with</label>
        <select id={id} value={by} onChange={(event) => onPick(event.currentTarget.value)}>
          <option value="">Select a host</option>
          {hosts
            .filter((host) => !host.unfit)
            .map((host) => (
              <option key={host.host} value={host.host}>
                {host.name}
              </option>
            ))}
        </select>
      </span>
      {unfit.map((host) => (
        <p class="hint">
          {host.name}: {host.unfit && because(host.unfit)}
        </p>
      ))}
    </>
  );
}
