import type { LinkPreview } from '../../api';
import { fingerprint, many, seconds } from '../../format';
import { Fact } from '../../parts/Fact';
import { Steps, checkRows } from '../../parts/Steps';

/** Previews the link, so that the user can spot a token from the wrong leader. Re-rendered every second. */
export function Preview({ preview, ends }: { preview: LinkPreview; ends: number }) {
  const left = (ends - performance.now()) / 1000;
  return (
    <div class="preview">
      <dl class="facts">
        <Fact name="Leader">
          <strong>{preview.leaderName}</strong> at {preview.leaderAddress}
        </Fact>
        <Fact name="Key fingerprint">
          <code>{fingerprint(preview.leader)}</code>
        </Fact>
        <Fact name="Group">{many(preview.members, 'host')}</Fact>
        <Fact name="Token">
          <span role="timer">
            {left > 0
              ? `${seconds(left)} left`
              : `expired ${seconds(-left)} ago. Copy the current token from the leader.`}
          </span>
        </Fact>
      </dl>
      <h3>Checks</h3>
      <Steps label="Checks" lined rows={checkRows(preview.checks)} />
      <Lines title="Added to the group from this host" lines={preview.brings} />
      <Lines title="Overridden by the group" lines={preview.givesWay} />
    </div>
  );
}

function Lines({ title, lines }: { title: string; lines: string[] }) {
  return (
    <>
      <h3>{title}</h3>
      {lines.length === 0 ? (
        <p class="hint">None</p>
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
