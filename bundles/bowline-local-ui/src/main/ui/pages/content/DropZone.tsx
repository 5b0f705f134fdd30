import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Problem } from '../../api';
import { dropped } from '../../folders';
import { problem } from '../../http';
import { Icon } from '../../parts/Icon';
import { ProblemNotice } from '../../parts/Notice';
import { add } from '../../uploads';

/** Takes files and folders that are dropped anywhere in the window. */
export function DropZone({ closed, children }: { closed: string | null; children: ComponentChildren }) {
  const [over, setOver] = useState(false);
  const [failed, fail] = useState<Problem | null>(null);
  useEffect(() => {
    const carriesFiles = (event: DragEvent) => event.dataTransfer?.types.includes('Files');
    const drag = (event: DragEvent) => {
      if (!carriesFiles(event)) return;
      event.preventDefault();
      setOver(true);
    };
    const leave = (event: DragEvent) => {
      if (!event.relatedTarget) setOver(false);
    };
    const drop = (event: DragEvent) => {
      if (!carriesFiles(event)) return;
      event.preventDefault();
      setOver(false);
      fail(null);
      if (closed || !event.dataTransfer) return;
      dropped(event.dataTransfer).then(add, (error) => fail(problem(error)));
    };
    addEventListener('dragover', drag);
    addEventListener('dragleave', leave);
    addEventListener('drop', drop);
    return () => {
      removeEventListener('dragover', drag);
      removeEventListener('dragleave', leave);
      removeEventListener('drop', drop);
    };
  }, [closed]);
  return (
    <>
      <ProblemNotice problem={failed} />
      {children}
      {over && (
        <div class={closed ? 'drop closed' : 'drop'}>
          <Icon name={closed ? 'alert' : 'upload'} />
          {closed ? `This host takes no uploads. ${closed}` : 'Drop the files or folders to upload them'}
        </div>
      )}
    </>
  );
}
