import { useRef } from 'preact/hooks';
import { picked } from '../../folders';
import { Button } from '../../parts/Button';
import { add } from '../../uploads';

interface Props {
  /** What is written on it. */
  text: string;
  /** Why this host takes no uploads. */
  closed: string | null;
  /** Whether a folder is chosen instead of files. */
  folder?: boolean;
}

export function UploadButton({ text, closed, folder }: Props) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        {...(folder && { webkitdirectory: true })}
        onChange={(event) => {
          add(Array.from(event.currentTarget.files ?? []).map(picked));
          event.currentTarget.value = '';
        }}
      />
      <Button
        kind={folder ? 'plain' : 'primary'}
        icon="upload"
        reason={closed}
        reasonAs={folder ? 'tip' : 'note'}
        onClick={() => input.current?.click()}
      >
        {text}
      </Button>
    </>
  );
}
