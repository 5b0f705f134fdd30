import type { LinkPreview } from '../../api';
import { fingerprint, many, seconds } from '../../format';
import { Fact } from '../../parts/Fact';
import { Steps, checkRows } from '../../parts/Steps';

/** What Confirm would do: the guard against a foreign token. Its dialog shows it anew each second. */
export function Preview({ preview, ends }: { preview: LinkPreview; ends: number }) {
  const left = (ends - performance.now()) / 1000;
  return (
    <div class="preview">
      <dl class="facts">
        <Fact name="Leader">
          <strong>{preview.leaderName}</strong> at {preview.leaderAddress}
        </Fact>
        <Fact name="Its key">
          <code>{fingerprint(preview.leader)}</code>
        </Fact>
        <Fact name="Group">{many(preview.members, 'host')} now</Fact>
        <Fact name="Token">
          <span role="timer">
            {left > 0
              ? `${seconds(left)} left`
              : `expired ${seconds(-left)} ago. Use the token that the leader shows now.`}
          </span>
        </Fact>
      </dl>
      <h3>Checks</h3>
      <Steps label="Checks" lined rows={checkRows(preview.checks)} />
      <Lines title="This host brings into the group" lines={preview.brings} />
      <Lines title="Gives way to the group’s" lines={preview.givesWay} />
    </div>
  );
}

function Lines({ title, lines }: { title: string; lines: string[] }) {
  return (
    <>
      <h3>{title}</h3>
      {lines.length === 0 ? (
        <p class="hint">Nothing.</p>
      ) : (
        <ul class="lines">
          {lines.map((line) => (
            <li>{line}</li>
          ))}
        </ul>
      )}
    </>
  );
}
