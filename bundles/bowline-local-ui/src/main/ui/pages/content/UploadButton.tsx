import { useRef } from 'preact/hooks';
import { picked } from '../../folders';
import { Button } from '../../parts/Button';
import { add } from '../../uploads';

interface Props {
  /** The button's label. */
  text: string;
  /** Why uploads are not possible on this host. */
  blocked: string | null;
  /** Whether the button selects a folder instead of files. */
  folder?: boolean;
}

export function UploadButton({ text, blocked, folder }: Props) {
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
        reason={blocked}
        reasonAs={folder ? 'tip' : 'note'}
        onClick={() => input.current?.click()}
      >
        {text}
      </Button>
    </>
  );
}
