import { ago, bytes, Chip, sentence, type Tone } from 'bowline';
import type { VolumeStatus } from 'rest';

export type Volume = VolumeStatus;

/** The words of `volume:list`, which are the only ones for the state of a volume. */
const STATES: Record<Volume['state'], [Tone, string]> = {
  protected: ['good', 'Protected'],
  degraded: ['warn', 'Degraded'],
  unprotected: ['bad', 'Unprotected'],
  unavailable: ['bad', 'Unavailable'],
  unrecorded: ['warn', 'Unrecorded'],
  replaced: ['calm', 'Replaced'],
  unused: ['calm', 'Unused'],
  unknown: ['calm', 'Unknown'],
};

export const pageOf = (claim: string) => `/volumes?claim=${claim}`;

/** The REST path of a claim's namespace. */
export const pathOf = (claim: string) => `/volumes/${encodeURIComponent(claim.split('/')[0])}`;

export const isCurrent = (volume: Volume) => volume.state !== 'replaced' && volume.state !== 'unrecorded';

export const isInUse = (volume: Volume) => ['protected', 'degraded', 'unprotected'].includes(volume.state);

export const sizeOf = (volume: Volume) => (typeof volume.bytes === 'number' ? bytes(volume.bytes) : 'Unknown');

/** A state that is expected has a note, and is not shown as an alarm. */
export function State({ volume, stale }: { volume: Volume; stale: boolean }) {
  const [tone, text] = STATES[stale ? 'unknown' : volume.state];
  const why = (isCurrent(volume) && volume.activity) || volume.note;
  return (
    <>
      <Chip tone={volume.note && tone !== 'good' ? 'calm' : tone} text={text} />
      {why && <span class="cell-why">{sentence(why)}</span>}
    </>
  );
}

export function NewestCopy({ volume: { newest, state } }: { volume: Volume }) {
  if (!newest) return <>{state === 'unknown' ? 'Unknown' : 'None'}</>;
  return (
    <>
      {ago(newest.time)}
      <span class="cell-why">on {newest.copies.join(', ')}</span>
    </>
  );
}
