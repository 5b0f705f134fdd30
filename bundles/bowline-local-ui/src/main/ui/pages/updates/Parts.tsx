import { useState } from 'preact/hooks';
import { many } from '../../format';
import { Chip, type Tone } from '../../parts/Chip';
import { Disclose } from '../../parts/Disclose';
import type { Grade, Part } from '../../updates';

interface StateStyle {
  tone: Tone;
  /** The effect of updating one part with this grade. */
  part: string;
}

const GRADES: Record<Grade, StateStyle> = {
  hot: {
    tone: 'good',
    part: 'Other modules keep running.',
  },
  warm: {
    tone: 'busy',
    part: 'Dependent modules restart automatically within seconds.',
  },
  cold: {
    tone: 'warn',
    part: 'The agent restarts, and rolls back if the new version fails.',
  },
};

function GradeChip({ grade }: { grade: Grade }) {
  return (
    <span title={GRADES[grade].part}>
      <Chip tone={GRADES[grade].tone} text={grade} />
    </span>
  );
}

export const shortFeature = (feature: string) => feature.replace(/^bowline-/, '');

/** Shows the old and new version of a part, or the part that it replaces. */
function Change({ part }: { part: Part }) {
  if (part.replaces) {
    return (
      <span class="change number">
        <b>{part.version}</b> replaces {shortFeature(part.replaces)}
      </span>
    );
  }
  return (
    <span class="change number">
      {part.now === part.version ? (
        <>{part.version} (unchanged)</>
      ) : (
        <>
          {part.now ?? 'new'} → <b>{part.version || 'removed'}</b>
        </>
      )}
    </span>
  );
}

const FEW = 3;

/** Lists the features of a release. A long list is collapsed to its first few entries. */
export function PartList({ parts, of }: { parts: Part[]; of: string }) {
  const [open, setOpen] = useState(false);
  const shown = open ? parts : parts.slice(0, FEW);
  return (
    <>
      <ul class="parts">
        {shown.map((part) => (
          <li key={part.feature}>
            <span title={part.feature}>{shortFeature(part.feature)}</span> <Change part={part} />{' '}
            <GradeChip grade={part.grade} />
          </li>
        ))}
      </ul>
      {parts.length > FEW && (
        <Disclose open={open} onToggle={setOpen} label={`All parts of ${of}`}>
          {open ? 'Show fewer' : `and ${many(parts.length - FEW, 'more', 'more')}`}
        </Disclose>
      )}
    </>
  );
}
