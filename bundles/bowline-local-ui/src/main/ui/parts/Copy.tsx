import { useRef, useState } from 'preact/hooks';
import { Button } from './Button';

interface Props {
  /** The text to copy, or a function that fetches it when the button is clicked. */
  text: string | (() => Promise<string>);
  kind?: 'plain' | 'primary';
  label?: string;
}

/** A button that copies text to the clipboard and briefly shows the result. */
export function Copy({ text, kind = 'plain', label }: Props) {
  const [done, setDone] = useState<'' | 'done' | 'failed'>('');
  const timer = useRef<ReturnType<typeof setTimeout>>();
  const copy = async () => {
    clearTimeout(timer.current);
    setDone((await toClipboard(text)) ? 'done' : 'failed');
    timer.current = setTimeout(() => setDone(''), 2500);
  };
  return (
    <span class="copy">
      <Button icon={done === 'done' ? 'check' : 'copy'} kind={kind} label={label} onClick={copy}>
        Copy
      </Button>
      <span class="said" role="status">
        {done === 'done' && 'Copied'}
        {done === 'failed' && 'Select the text and copy it manually'}
      </span>
    </span>
  );
}

async function toClipboard(text: Props['text']): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(typeof text === 'string' ? text : await text());
    return true;
  } catch {
    return false;
  }
}
